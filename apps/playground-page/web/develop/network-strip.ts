import { type ChannelBalances, formatSatoshis } from "@leaderlab/cluster/state";
import type { NodeConnection } from "../../src/develop/connection.ts";
import { make } from "../dom/elements.ts";
import { describeState } from "./connect-panel.ts";
import type { LabModel } from "./lab-model.ts";

const maxChannels = 8;

/** Draws the app, its node and the open channels with their balances, from left to right. */
export function drawNetworkStrip(model: LabModel, node: NodeConnection): Element {
  const own = node.kind === "peer" ? node.name : "lnd";
  const transport = model.calls.at(-1)?.transport;
  const remaining = model.channels.filter(({ status }) => status === "open");
  const box = (name: string) => {
    const isStopped = model.peers.some((peer) => peer.name === name && peer.state === null);
    return make("span", { class: "box" }, name, isStopped && make("small", {}, "stopped"));
  };
  const segments: Element[] = [];
  // Each channel continues from the previous one's far end if it can.
  for (let previous = own; remaining.length > 0 && segments.length < maxChannels; ) {
    const touches = (name: string) =>
      remaining.findIndex(({ from, to }) => from === name || to === name);
    const index = [touches(previous), touches(own), 0].find((found) => found >= 0) ?? 0;
    const [channel] = remaining.splice(index, 1) as [ChannelBalances];
    const isReversed = channel.to === previous || (channel.to === own && channel.from !== previous);
    const [near, far] = isReversed ? [channel.to, channel.from] : [channel.from, channel.to];
    const balances = [channel.fromBalance, channel.toBalance];
    const [nearBalance = 0, farBalance = 0] = isReversed ? balances.reverse() : balances;
    const description = `Channel: ${near} has ${formatSatoshis(nearBalance)} sat, ${far} has ${formatSatoshis(farBalance)} sat`;
    const bar = make(
      "div",
      { class: "channel-bar", role: "img", "aria-label": description },
      make("small", {}, `${near} – ${far}, in sat`),
      make("progress", {
        max: nearBalance + farBalance || 1,
        value: nearBalance,
        "aria-hidden": "true",
      }),
      make("b", {}, formatSatoshis(nearBalance)),
      make("b", {}, formatSatoshis(farBalance)),
    );
    segments.push(make("div", { class: "segment" }, near !== previous && box(near), bar, box(far)));
    previous = far;
  }
  const style = node.state === "SERVER_ACTIVE" ? "box own serving" : "box own";
  return make(
    "div",
    { class: "strip" },
    make(
      "div",
      { class: "segment app" },
      make("span", { class: "box" }, "your app"),
      make(
        "span",
        { class: transport ? "arrow used" : "arrow" },
        transport && (transport === "rest" ? "REST" : "gRPC"),
      ),
      make("span", { class: style }, node.name, make("small", {}, describeState(node))),
    ),
    ...segments,
    remaining.length > 0 && make("p", { class: "quiet" }, `and ${remaining.length} more`),
  );
}
