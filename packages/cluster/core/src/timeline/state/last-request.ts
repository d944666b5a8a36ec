import type { TimelineEvent } from "../timeline-event.ts";
import type { ClusterState } from "./cluster-state.ts";
import { countFirst } from "./count-first.ts";
import type { Outage } from "./service-meter.ts";

/** A state, and the events that led to it. */
interface History {
  readonly events: readonly TimelineEvent[];
  readonly state: ClusterState & { readonly outage?: Outage | undefined };
}

/** How many of the latest events are searched for a node's last request, on every frame. */
const maxSearchedEvents = 1000;

/**
 * Returns how a node's latest invoice request ended, unless its state has changed since. A node that
 * is down fails them all.
 */
export function findLastRequest(
  name: string,
  { events, state }: History,
): "succeeded" | "failed" | undefined {
  const node = state.nodes.find((candidate) => candidate.name === name);
  if (node?.state === null) return "failed";
  const isProxyTarget = state.proxyTarget === name;
  const lastChange = events.findLast((event) => {
    if (event.kind === "proxyTurned") return isProxyTarget;
    return (event.kind === "state" || event.kind === "paused") && event.node === name;
  });
  const sinceMs = lastChange?.atMs ?? 0;
  const isOwn = ({ target, atMs, hungMs = 0 }: Outage["first"]) =>
    (target === name || (target === "proxy" && isProxyTarget)) && atMs - hungMs >= sinceMs;
  // An outage also knows of a request that still hangs, whose event is yet to come.
  const first = state.outage?.first;
  if (first !== undefined && first.seq > state.seq && isOwn(first)) return "failed";
  const last = events.findLast(
    (event) => (event.kind === "invoiceAdded" || event.kind === "invoiceFailed") && isOwn(event),
  );
  if (last === undefined) return undefined;
  return last.kind === "invoiceAdded" ? "succeeded" : "failed";
}

/** Returns the serving nodes whose own latest request failed. `events` may go beyond `state`. */
export function listFailingNodes({ events, state }: History): readonly string[] {
  if (state.outage === undefined) return [];
  const end = countFirst(events, ({ seq }) => seq <= state.seq);
  const history = { state, events: events.slice(Math.max(0, end - maxSearchedEvents), end) };
  return state.nodes
    .filter((node) => node.state === "SERVER_ACTIVE")
    .map(({ name }) => name)
    .filter((name) => findLastRequest(name, history) === "failed");
}
