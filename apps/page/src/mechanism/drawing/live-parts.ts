import { findLastRequest } from "@leaderlab/cluster-core/state";
import { isSilent } from "../../view/node-view.ts";
import type { KeepAliveView } from "../mechanism-view.ts";
import type { DrawingInput } from "./drawing-input.ts";
import type { NodeFacts } from "./node-parts.ts";

/** A keep-alive or a request, animated once as a dot on its link. */
export type Packet = KeepAliveView;

/** How long a packet is drawn, in real milliseconds. It outlasts the packet's animation. */
const packetMs = 800;

function isRecent(sentMs: number, { live, atMs }: DrawingInput): boolean {
  return live !== undefined && atMs - sentMs < packetMs * live.speed;
}

/** Returns the keep-alive that a live lab has just reported for a node, if any. */
export function findKeepAlive({ node, view }: NodeFacts, input: DrawingInput): Packet | undefined {
  const deadline = input.live?.monitor.findDeadline(node.lease ?? "", input.atMs);
  if (!deadline?.isRenewal || isSilent(view, input.state)) return undefined;
  const sentMs = deadline.firstSeenMs;
  return isRecent(sentMs, input) ? { sentMs, state: "answered" } : undefined;
}

/** Returns the request to a node that a live lab has just reported, if any. */
export function findRequest(name: string, input: DrawingInput): Packet | undefined {
  const { live, state, events } = input;
  if (live === undefined) return undefined;
  const isOwn = (target: string | null) =>
    target === name || (target === "proxy" && state.proxyTarget === name);
  const event = events.findLast(
    (each) => (each.kind === "invoiceAdded" || each.kind === "invoiceFailed") && isOwn(each.target),
  );
  if (event === undefined || !isRecent(event.atMs, input)) return undefined;
  const hasSucceeded = event.kind === "invoiceAdded";
  // Ignore a request from before the proxy switched nodes, or before the node was frozen.
  if (findLastRequest(name, input) !== (hasSucceeded ? "succeeded" : "failed")) return undefined;
  return { sentMs: event.atMs, state: hasSucceeded ? "answered" : "lost" };
}
