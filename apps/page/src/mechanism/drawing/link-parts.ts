import { formatDuration } from "../../view/format-time.ts";
import type { KeepAliveView } from "../mechanism-view.ts";
import {
  type DrawingInput,
  formatOffset,
  fractionLeft,
  hasElection,
  type Part,
} from "./drawing-input.ts";
import { isRenewing } from "./etcd-parts.ts";
import { findKeepAlive, type Packet } from "./live-parts.ts";
import type { NodeFacts } from "./node-parts.ts";

/** A keep-alive on a link. */
export interface KeepAliveMark extends KeepAliveView {
  readonly time: string;
}

/** A node's link to etcd, with what travels on it. */
export interface LinkView extends Part {
  /** The last few keep-alives. Its state is that of the latest. */
  readonly keepAlives: (Part & { readonly marks: readonly KeepAliveMark[] }) | undefined;
  /** The keep-alive to animate on this link. */
  readonly packet: Packet | undefined;
  readonly backoff: Part | undefined;
  readonly watch: Part | undefined;
}

const maxMarks = 3;

/** Describes a node's link to etcd. */
export function viewLink(facts: NodeFacts, input: DrawingInput): LinkView {
  const state = getLinkState(facts, input);
  const { isGuessing } = input;
  const keepAlives = isGuessing ? undefined : viewKeepAlives(facts, input);
  return {
    shows: `${facts.node.name}.link`,
    states: [state],
    text: describeLink(state, facts, input),
    isProblem: state === "partitioned",
    keepAlives,
    packet: keepAlives?.marks.at(-1) ?? findKeepAlive(facts, input),
    backoff: isGuessing ? undefined : viewBackoff(facts, input),
    watch: isGuessing ? undefined : viewWatch(facts, input),
  };
}

function describeLink(state: string, { view }: NodeFacts, input: DrawingInput): string {
  if (state === "partitioned") return state;
  if (state === "disconnected") return "no connection";
  if (!input.shown.has("renewal") || input.isGuessing || view.queuePosition !== 1) return "";
  return isRenewing(view, input) ? "renews its lease" : "not renewing";
}

function getLinkState({ view, participant }: NodeFacts, input: DrawingInput): string {
  const { state } = input;
  if (view.isPartitioned) return "partitioned";
  if (view.appearance === "dead" || !hasElection(input)) return "none";
  const member = state.members.find(({ name }) => name === view.member);
  const isListening = member?.isRunning ?? state.isEtcdRunning;
  const isConnected = (participant?.connection?.state ?? "connected") === "connected";
  return isListening && isConnected ? "connected" : "disconnected";
}

function viewKeepAlives({ node, participant }: NodeFacts, input: DrawingInput) {
  const marks = (participant?.keepAlives ?? [])
    .slice(-maxMarks)
    .map((keepAlive) => ({ ...keepAlive, time: formatOffset(keepAlive.sentMs, input) }));
  const latest = marks.at(-1);
  if (latest === undefined || !input.shown.has("keepAlive")) return undefined;
  return {
    shows: `${node.name}.keepAlive`,
    states: [latest.state],
    text: marks.map(({ time, state }) => `${time} ${state}`).join(", "),
    marks,
  };
}

function viewBackoff({ node, participant }: NodeFacts, input: DrawingInput): Part | undefined {
  const backoff = participant?.connection?.backoff;
  if (backoff === undefined || !input.shown.has("backoff")) return undefined;
  return {
    shows: `${node.name}.backoff`,
    states: ["waiting"],
    text: `gRPC backoff: retries in ${formatDuration(backoff.leftMs)}`,
    fraction: fractionLeft(backoff),
  };
}

function viewWatch({ node, view, participant }: NodeFacts, input: DrawingInput): Part | undefined {
  const watch = participant?.watches.findLast(({ target }) => target !== undefined);
  if (watch === undefined || view.appearance === "dead" || !input.shown.has("watch"))
    return undefined;
  const verb = watch.state === "fired" ? "was woken by" : "watches";
  return {
    shows: `${node.name}.watch`,
    states: [watch.state],
    text: `${verb} ${watch.target}'s key`,
  };
}
