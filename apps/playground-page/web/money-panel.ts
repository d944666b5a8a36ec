import { type ChannelBalances, formatSatoshis } from "@leaderlab/cluster/state";
import type { Deed } from "../src/run-link.ts";
import {
  channelRows,
  clusterName,
  paymentStatus,
  paymentWords,
  sideOf,
  spokenName,
} from "../src/view/money-view.ts";
import { select } from "./break-form.ts";
import { make, type PageChild } from "./elements.ts";
import type { Player } from "./player.ts";

/** What the chosen channel holds, the last payment before the cursor and, with `onDeed`, payments to make. */
export function drawMoneyPanel(
  player: Player,
  onDeed: ((deed: Deed) => void) | undefined,
): PageChild {
  const { channels } = player.state;
  const channel =
    channels.find(({ channelPoint }) => channelPoint === player.chosenChannel) ?? channels[0];
  if (channel === undefined) return undefined;
  const choices = channels.map(
    ({ channelPoint, from, to }) => [channelPoint, `${from} – ${to}`] as const,
  );
  return make(
    "div",
    { class: "money", "data-key": "money" },
    select("Channel, in sat", choices, channel.channelPoint, ({ target }) =>
      player.chooseChannel((target as HTMLSelectElement).value),
    ),
    drawSum(channel),
    drawLastPayment(player),
    ...(onDeed === undefined ? [] : drawOffers(channels, channel, onDeed)),
  );
}

function drawSum(channel: ChannelBalances): PageChild {
  const { near, far, nearBalance, farBalance } = sideOf(channel);
  const { capacity, inFlight } = channel;
  const rows = [
    [`${spokenName(near)} has`, nearBalance],
    [`${far} has`, farBalance],
    ["on its way", inFlight],
    ["kept for closing it", capacity - nearBalance - farBalance - inFlight],
    ["together", capacity],
  ] as const;
  return make(
    "dl",
    { "data-part": "channel-sum" },
    ...rows.map(([words, amount]) =>
      make("div", {}, make("dt", {}, words), make("dd", {}, formatSatoshis(amount))),
    ),
  );
}

function drawLastPayment({ lanes, cursorMs }: Player): PageChild {
  const last = lanes.payments.findLast(({ fromMs }) => fromMs <= cursorMs);
  if (last === undefined) return make("p", { class: "quiet" }, "No payment yet.");
  const { route, feeMsat } = last;
  return make(
    "p",
    { "data-part": "last-payment" },
    make("strong", {}, `${paymentWords(last)}: ${paymentStatus(last, cursorMs)}. `),
    route.length === 0
      ? "No route is known."
      : `${route.join(" → ")}, fee ${formatSatoshis(feeMsat / 1000)} sat.`,
  );
}

/** Along the chosen channel's row: out to its far end, and in from its first peer. */
function drawOffers(
  channels: readonly ChannelBalances[],
  chosen: ChannelBalances,
  onDeed: (deed: Deed) => void,
): readonly PageChild[] {
  const [first, second] =
    channelRows(channels, 2).find((row) => row.some(({ channel }) => channel === chosen)) ?? [];
  if (first === undefined) return [];
  const payee = (second ?? first).far;
  const offer = (on: string, words: string, effect: string) =>
    make(
      "button",
      {
        type: "button",
        class: "offer",
        "data-deed": `pay ${on}`,
        onclick: () => onDeed({ verb: "pay", on }),
      },
      make("strong", {}, words),
      make("span", { class: "quiet" }, effect),
    );
  return [
    make("h3", {}, "Move money"),
    offer(`${clusterName}:${payee}:10000`, `Pay ${payee} 10,000 sat`, "from the cluster"),
    offer(`${first.far}:${clusterName}:5000`, `Let ${first.far} pay 5,000 sat`, "to the cluster"),
  ];
}
