/** Turns the lab's network into what the graph and the side panel show. */

import { formatSatoshis } from "@leaderlab/cluster-core/state";
import type { NetworkChannel, NetworkNode, NetworkStatus } from "@leaderlab/lnd-sim";
import { pluralize } from "@leaderlab/text";
import { describeInstance, isServing, type NodeConnection } from "./connection.ts";

/** A node is `unknown` while the lab is offline, and `removed` while its last channel closes. */
export type NodeStatus =
  | "ready"
  | "split brain"
  | "no database"
  | "no etcd"
  | "no key"
  | "failing"
  | "stopping"
  | "no bitcoind"
  | "frozen"
  | "starting"
  | "locked"
  | "no wallet"
  | "offline"
  | "stopped"
  | "removed"
  | "unknown";

export interface NodeView {
  readonly name: string;
  readonly status: NodeStatus;
  /** Whether it is the node that the app uses. */
  readonly isOwn: boolean;
  /** The line under its name in the graph, or an empty string. */
  readonly caption: string;
  /** Undefined for a removed peer. */
  readonly details: NetworkNode | undefined;
  /** The lnd processes that run it. A cluster has several. */
  readonly instances: readonly NodeConnection[];
  readonly channels: readonly ChannelView[];
}

export type ChannelState =
  "opening" | "active" | "inactive" | "closing" | "forceClosing" | "unknown";

export interface ChannelView extends NetworkChannel {
  readonly state: ChannelState;
  /** What the graph says above the bar, if anything. */
  readonly note: { readonly title: string; readonly detail?: string } | undefined;
  /** Its state in sentences, such as `Active, public. 1 payment in flight.` */
  readonly summary: string;
}

export interface NetworkView {
  readonly nodes: readonly NodeView[];
  readonly channels: readonly ChannelView[];
}

export interface NetworkViewOptions {
  /** The lab's processes, from `GET /api/connections`. */
  readonly connections: readonly NodeConnection[];
  /** The process or proxy that the app uses. */
  readonly appConnection: NodeConnection | undefined;
  /** Whether the lab has stopped responding, so that `network` is only the last known state. */
  readonly isOffline: boolean;
}

/** Returns each node once, with the app's node first, and each channel. */
export function viewNetwork(
  network: Pick<NetworkStatus, "nodes" | "channels">,
  { connections, appConnection, isOffline }: NetworkViewOptions,
): NetworkView {
  const channels = network.channels.map((channel) => viewChannel(channel, isOffline));
  const names = new Set([
    ...network.nodes.map(({ name }) => name),
    ...channels.flatMap(({ from, to }) => [from, to]),
  ]);
  const nodes = [...names].map((name): NodeView => {
    const details = network.nodes.find((node) => node.name === name);
    const runsIt = (process: NodeConnection) =>
      details?.isPeer === false
        ? process.kind !== "peer"
        : process.kind === "peer" && process.name === name;
    const instances = connections.filter((each) => runsIt(each) && each.kind !== "proxy");
    const own = channels.filter(({ from, to }) => from === name || to === name);
    const isOwn = appConnection !== undefined && runsIt(appConnection);
    const status = isOffline ? "unknown" : getNodeStatus(details, instances);
    const caption = status !== "ready" || isOwn ? status : own.length === 0 ? "no channel" : "";
    return { name, status, isOwn, caption, details, instances, channels: own };
  });
  return { nodes: nodes.sort((a, b) => Number(b.isOwn) - Number(a.isOwn)), channels };
}

/** Whether a node's chain backend is stopped. The node itself may be running or not. */
export function lacksBitcoind({ instances }: Pick<NodeView, "instances">): boolean {
  return instances.some((instance) => instance.lacksBitcoind);
}

function getNodeStatus(
  node: NetworkNode | undefined,
  instances: readonly NodeConnection[],
): NodeStatus {
  if (node === undefined) return "removed";
  const states = instances.map(({ state }) => state);
  const [serving, ...others] = instances.filter(isServing);
  if (others.length > 0) return "split brain";
  if (serving !== undefined) {
    if (!node.isOnline) return "offline";
    if (serving.lacksPostgres) return "no database";
    const role = describeInstance(serving);
    if (role === "no etcd" || role === "failing" || role === "no key" || role === "stopping")
      return role;
    return serving.lacksBitcoind ? "no bitcoind" : "ready";
  }
  if (states.includes("SERVER_ACTIVE")) return "frozen";
  if (states.includes("LOCKED")) return "locked";
  if (states.includes("NON_EXISTING")) return "no wallet";
  return states.some((state) => state !== null) ? "starting" : "stopped";
}

function viewChannel(channel: NetworkChannel, isOffline: boolean): ChannelView {
  const state = isOffline ? "unknown" : getChannelState(channel);
  const payments = channel.htlcs.reduce((total, { count }) => total + count, 0);
  const inFlight =
    payments > 0 && !isOffline ? ` ${pluralize(payments, "payment")} in flight.` : "";
  const summary = `${describeState(channel, state)}${inFlight}`;
  return { ...channel, state, note: getNote(channel, state), summary };
}

function getChannelState({ status, isActive, isForceClosed }: NetworkChannel): ChannelState {
  if (status === "pending") return "opening";
  if (status === "closing") return isForceClosed ? "forceClosing" : "closing";
  return isActive ? "active" : "inactive";
}

function describeState(channel: NetworkChannel, state: ChannelState): string {
  const { confirmations, blocksLeft, isPrivate } = channel;
  const visibility = isPrivate ? "private" : "public";
  const wait = blocksLeft > 0 ? `: needs ${pluralize(blocksLeft, "block")}` : "";
  const required = pluralize(confirmations + blocksLeft, "confirmation");
  return {
    opening: `Opening, ${visibility}: ${confirmations} of ${required}.`,
    active: `Active, ${visibility}.`,
    inactive: `Inactive, ${visibility}: the nodes are not connected.`,
    closing: `Closing${wait}.`,
    forceClosing: `Force-closing${wait}${wait && " for its next step"}.`,
    unknown: "State unknown.",
  }[state];
}

function getNote(channel: NetworkChannel, state: ChannelState): ChannelView["note"] {
  const { blocksLeft, inFlight, isPrivate } = channel;
  const blocks = pluralize(blocksLeft, "block");
  const waiting = (title: string, detail: string) => ({ title, ...(blocksLeft > 0 && { detail }) });
  const held = `${formatSatoshis(inFlight)} held`;
  if (state === "opening") return waiting("Opening", `needs ${blocks}`);
  if (state === "closing") return waiting("Closing", `needs ${blocks}`);
  if (state === "forceClosing") return waiting("Force-closing", blocks);
  if (state === "inactive") return { title: "Inactive", ...(inFlight > 0 && { detail: held }) };
  if (state === "active" && inFlight > 0) return { title: held };
  return isPrivate ? { title: "Private" } : undefined;
}

/** Describes a channel for a screen reader. */
export function describeChannel(channel: ChannelView): string {
  const { from, to, fromBalance, toBalance, summary } = channel;
  return `Channel: ${from} has ${formatSatoshis(fromBalance)} sat, ${to} has ${formatSatoshis(toBalance)} sat. ${summary}`;
}

/** Shortens text in the middle, because names such as `merchant-12` often differ at the end. */
export function abbreviate(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  const tail = Math.floor((maxLength - 1) / 2.5);
  return `${text.slice(0, Math.max(1, maxLength - 1 - tail))}…${text.slice(text.length - tail)}`;
}

const nameIdeas = "alice bob carol dave erin frank grace heidi ivan judy mike olivia".split(" ");

/** Suggests a name that no node has. */
export function suggestNodeName(taken: readonly string[]): string {
  const numbered = Array.from({ length: taken.length + 1 }, (_, index) => `peer-${index + 1}`);
  return [...nameIdeas, ...numbered].find((name) => !taken.includes(name)) ?? "";
}
