import { type ChannelBalances, type ClusterState, formatSatoshis } from "@leaderlab/cluster/state";
import type { Action } from "../../src/run-link.ts";
import { findShortfall } from "../../src/top-up.ts";
import {
  channelRows,
  clusterName,
  describePayment,
  displayName,
  paymentStatus,
  viewChannel,
} from "../../src/view/money-view.ts";
import { make, type PageChild } from "../dom/elements.ts";
import type { Player } from "../player/player.ts";
import { select } from "./fault-form.ts";

/**
 * Draws the selected channel's balances, the last payment before the cursor and, with `onAction`,
 * buttons to make payments.
 */
export function drawMoneyPanel(
  player: Player,
  onAction: ((action: Action) => void) | undefined,
  isLive: boolean,
): PageChild {
  const { state } = player;
  const { channels } = state;
  const channel =
    channels.find(({ channelPoint }) => channelPoint === player.selectedChannel) ?? channels[0];
  if (channel === undefined) return undefined;
  const choices = channels.map(
    ({ channelPoint, from, to }) =>
      [channelPoint, `${displayName(from, state)} – ${displayName(to, state)}`] as const,
  );
  return make(
    "div",
    { class: "money", "data-key": "money" },
    select("Channel, in sat", choices, channel.channelPoint, ({ target }) =>
      player.selectChannel((target as HTMLSelectElement).value),
    ),
    ...(onAction === undefined ? [] : drawAvailableActions(state, channel, onAction, isLive)),
    drawLastPayment(player),
    drawBalances(channel, state),
  );
}

function drawBalances(channel: ChannelBalances, state: ClusterState): PageChild {
  const { near, far, nearBalance, farBalance } = viewChannel(channel);
  const { capacity, inFlight } = channel;
  const rows = [
    [`${displayName(near, state)} has`, nearBalance],
    [`${far} has`, farBalance],
    ["in flight", inFlight],
    ["commitment fee", capacity - nearBalance - farBalance - inFlight],
    ["capacity", capacity],
  ] as const;
  return make(
    "dl",
    { "data-part": "channel-sum" },
    ...rows.map(([caption, amount]) =>
      make("div", {}, make("dt", {}, caption), make("dd", {}, formatSatoshis(amount))),
    ),
  );
}

function drawLastPayment({ lanes, cursorMs, state }: Player): PageChild {
  const lastPayment = lanes.payments.findLast(({ fromMs }) => fromMs <= cursorMs);
  if (lastPayment === undefined) return make("p", { class: "quiet" }, "No payment yet.");
  const { route, feeMsat } = lastPayment;
  return make(
    "p",
    { "data-part": "last-payment" },
    make(
      "strong",
      {},
      `${describePayment(lastPayment)}: ${paymentStatus(lastPayment, cursorMs)}. `,
    ),
    route.length === 0
      ? "No route is known."
      : `${route.map((name) => displayName(name, state).replace(/^the /, "")).join(" → ")}, fee ${formatSatoshis(feeMsat / 1000)} sat.`,
  );
}

/**
 * Draws two buttons: one pays the last peer in the selected channel's row, and the other receives a
 * payment from the first peer in that row.
 */
function drawAvailableActions(
  state: ClusterState,
  selectedChannel: ChannelBalances,
  onAction: (action: Action) => void,
  isLive: boolean,
): readonly PageChild[] {
  const { channels } = state;
  const cluster = displayName(clusterName, state);
  const [first, second] =
    channelRows(channels, 2).find((row) =>
      row.some(({ channel }) => channel === selectedChannel),
    ) ?? [];
  if (first === undefined) return [];
  const payee = (second ?? first).far;
  const payButton = (on: string, caption: string, effect: string) =>
    make(
      "button",
      {
        type: "button",
        class: "offer",
        "data-deed": `pay ${on}`,
        onclick: () => onAction({ verb: "pay", on }),
      },
      make("strong", {}, caption),
      make("span", { class: "quiet" }, effect),
    );
  const shortfall = findShortfall(channels, { from: first.far, to: clusterName, satoshis: 5000 });
  const amount = `${formatSatoshis(shortfall)} sat`;
  // A live lab tops up the payer. A simulation only runs the steps that are in its link.
  const remedy = isLive
    ? `after sending ${first.far} ${amount}`
    : `fails: ${first.far} lacks ${amount}`;
  return [
    payButton(`${clusterName}:${payee}:10000`, `Pay ${payee} 10,000 sat`, `from ${cluster}`),
    payButton(
      `${first.far}:${clusterName}:5000`,
      `Let ${first.far} pay 5,000 sat`,
      shortfall === 0 ? `to ${cluster}` : remedy,
    ),
  ];
}
