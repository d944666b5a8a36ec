/** The side panel's details of a node and of a channel. */
import { formatSatoshis } from "@leaderlab/cluster/state";
import { describeInstance, describeVersion } from "../../../src/develop/connection.ts";
import {
  abbreviate,
  type ChannelView,
  type NodeView,
  plural,
} from "../../../src/develop/network-view.ts";
import { make, type PageChild } from "../../dom/elements.ts";
import { button, copyButton } from "../controls.ts";
import { closeChannel, mine, startNode, stopNode } from "../lab-commands.ts";
import type { PanelContext } from "./panel-context.ts";

type Fact = readonly [name: string, value: PageChild, action?: PageChild];

const sat = (amount: number) => `${formatSatoshis(amount)} sat`;

/** Draws the panel's heading, which receives the focus when the contents change. */
export function drawHeading(title: string, summary: string): Element {
  return make(
    "header",
    {},
    make("h2", { tabindex: -1 }, title),
    make("p", { class: "quiet" }, summary),
  );
}

export function drawNodeDetails(node: NodeView, context: PanelContext): readonly PageChild[] {
  const { name, status, details, channels } = node;
  const role = node.isOwn ? "Your app’s node" : details?.isPeer === false ? "Your node" : "A peer";
  const state = status === "unknown" ? "state unknown" : status;
  return [
    drawHeading(name, `${role}. ${state.charAt(0).toUpperCase()}${state.slice(1)}.`),
    drawFacts(listNodeFacts(node, context)),
    details !== undefined && drawNodeActions(node, context),
    channels.length > 0 && make("h3", {}, "Its channels"),
    ...channels.map((channel) => drawChannelCard(channel, node, context)),
  ];
}

function listNodeFacts(node: NodeView, { hasChain, showForm }: PanelContext) {
  const { name, details, instances } = node;
  if (details === undefined) return [];
  const { pubkey, onChain, canSend, canReceive, peers } = details;
  const facts: Fact[] = [];
  if (pubkey !== null) facts.push(toIdFact("Pubkey", "Copy pubkey", pubkey));
  const versions = new Set(instances.map(({ version }) => describeVersion(version)));
  facts.push(["Version", `${[...versions].join(" and ")}, simulated`]);
  // What follows changes by the second, so old values would mislead.
  if (node.status === "unknown") return facts;
  if (instances.length > 1) facts.push(["Instances", drawLines(instances.map(describeInstance))]);
  if (!hasChain) return facts;
  const balances = onChain === null ? ["Unknown while offline"] : [sat(onChain.confirmed)];
  if (onChain?.unconfirmed) balances.push(`${sat(onChain.unconfirmed)} unconfirmed`);
  const fund = button("Fund", () => showForm({ form: "fund", name }), { class: "text-button" });
  facts.push(
    ["On-chain", drawLines(balances), fund],
    ["Can send", sat(canSend)],
    ["Can receive", sat(canReceive)],
    ["Peers", peers.join(", ") || "None"],
  );
  return facts;
}

function drawNodeActions(node: NodeView, context: PanelContext): Element {
  const { name, status, details } = node;
  const { hasChain, showForm, run } = context;
  const isStopped = status === "stopped";
  return make(
    "div",
    { class: "row actions" },
    hasChain && button("Open channel", () => showForm({ form: "openChannel", from: name })),
    button(isStopped ? "Start" : "Stop", () => run(() => (isStopped ? startNode : stopNode)(node))),
    details?.isPeer === true && button("Remove", () => showForm({ form: "removeNode", name })),
  );
}

function drawChannelCard(channel: ChannelView, node: NodeView, context: PanelContext): Element {
  const { channelPoint, from, to, capacity, summary } = channel;
  const peer = from === node.name ? to : from;
  const title = `With ${peer}`;
  // Only their balances tell parallel channels apart.
  const isParallel = node.channels.filter((each) => [each.from, each.to].includes(peer)).length > 1;
  const balance = from === node.name ? channel.fromBalance : channel.toBalance;
  const select = () => context.select({ kind: "channel", id: channelPoint });
  return make(
    "div",
    { class: "channel-card", role: "group", "aria-label": title, "data-key": channelPoint },
    make(
      "div",
      {},
      button(title, select, { class: "text-button" }),
      make("span", {}, sat(capacity)),
    ),
    make("p", { class: "quiet" }, summary, isParallel && ` ${node.name} has ${sat(balance)}.`),
    drawChannelActions(channel, context, node.status === "ready" ? node.name : undefined),
  );
}

export function drawChannelDetails(channel: ChannelView, context: PanelContext) {
  const { channelPoint, id, from, to, capacity, fromBalance, toBalance, htlcs } = channel;
  const nodeLink = (name: string) =>
    button(name, () => context.select({ kind: "node", id: name }), { class: "text-button" });
  const inFlight = htlcs.map(({ from, satoshis }) => `${sat(satoshis)} from ${from}`);
  const fees = capacity - fromBalance - toBalance - channel.inFlight;
  const feeFacts: Fact[] = channel.status === "closing" ? [] : [["Kept for fees", sat(fees)]];
  const facts: Fact[] = [
    ["Capacity", sat(capacity)],
    [`${from} has`, sat(fromBalance)],
    [`${to} has`, sat(toBalance)],
    ["In flight", inFlight.length > 0 ? drawLines(inFlight) : "Nothing"],
    ...feeFacts,
    ["Opened by", nodeLink(from)],
    toIdFact("Point", "Copy channel point", channelPoint),
  ];
  if (id !== null) facts.push(toIdFact("ID", "Copy channel ID", id));
  return [
    drawHeading(`${from} – ${to}`, channel.summary),
    drawFacts(facts),
    drawChannelActions(channel, context),
  ];
}

/** Draws what can be done with a channel. `by` is the side that would close it. */
function drawChannelActions(channel: ChannelView, { run }: PanelContext, by?: string): Element {
  const { status, blocksLeft } = channel;
  const close = (caption: string, isForced: boolean) =>
    button(caption, () => run(() => closeChannel(channel, isForced, by)), { "data-key": caption });
  return make(
    "div",
    { class: "row" },
    blocksLeft > 0 &&
      button(`Mine ${plural(blocksLeft, "block")}`, () => run(() => mine(blocksLeft))),
    status === "open" && close("Close", false),
    status !== "closing" && close("Force close", true),
  );
}

function toIdFact(name: string, copyLabel: string, id: string): Fact {
  const value = make("code", { title: id }, abbreviate(id, 18));
  return [name, value, copyButton("Copy", copyLabel, id, "text-button")];
}

function drawLines(lines: readonly string[]): Element {
  return make("div", {}, ...lines.map((line) => make("div", {}, line)));
}

function drawFacts(facts: readonly Fact[]): Element {
  return make(
    "dl",
    { class: "properties" },
    ...facts.flatMap(([name, value, action]) => [
      make("dt", {}, name),
      make("dd", {}, value, action),
    ]),
  );
}
