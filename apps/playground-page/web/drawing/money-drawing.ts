import { type ChannelBalances, type ClusterState, formatSatoshis } from "@leaderlab/cluster/state";
import type { ClusterLayout } from "../../src/view/cluster-layout.ts";
import {
  type ChannelSide,
  channelRows,
  clusterName,
  displayName,
  locatePayment,
  type PaymentView,
} from "../../src/view/money-view.ts";
import { actsAsLeader, type NodeView } from "../../src/view/node-view.ts";
import { buttonAttributes } from "../dom/button-attributes.ts";
import { make, type PageChild } from "../dom/elements.ts";
import { boxHeight, drawBox } from "./draw-box.ts";
import { fitText } from "./fit-text.ts";

/** Options for `drawMoney`. */
export interface MoneyOptions {
  readonly atMs: number;
  readonly isNarrow: boolean;
  readonly payments: readonly PaymentView[];
  /** How long a payment's animation takes per hop. */
  readonly hopMs: number;
  /** The channel point of the channel selected in the panel. */
  readonly selectedChannel: string | undefined;
  onChannel(channelPoint: string): void;
}

/** A positioned channel bar. Its near end is on the right. */
interface PlacedChannel extends ChannelSide {
  readonly left: number;
  readonly right: number;
  readonly y: number;
}

const peerWidth = 82;
const rowPitch = 84;
const maxRows = 3;
const maxMarkers = 20;
/** How far the wallet's background extends to the left of the nodes. */
const walletMargin = 50;

/**
 * Draws peers, channels and payments, to the left of the nodes if there is room and below them
 * otherwise.
 */
export function drawMoney(
  state: ClusterState,
  nodes: readonly NodeView[],
  layout: ClusterLayout,
  options: MoneyOptions,
) {
  const { channels } = state;
  const isBesideNodes = !options.isNarrow && layout.members === undefined;
  const rows = chooseRows(channelRows(channels, options.isNarrow ? 1 : 2), options.selectedChannel);
  const top = isBesideNodes
    ? Math.max(160, layout.height - 36 - rows.length * rowPitch)
    : layout.height + 30;
  const edge = isBesideNodes ? layout.nodeX - walletMargin : Math.min(760, layout.width - 2);
  const boxes: PageChild[] = [];
  const placedChannels = rows.flatMap((row, index) => {
    const y = top + index * rowPitch + boxHeight / 2;
    const near = row[0]?.near ?? "";
    const end =
      isBesideNodes && near === clusterName ? edge : edge - peerWidth - (isBesideNodes ? 8 : 0);
    if (end < edge) boxes.push(drawPeer(near, end, y, state));
    const pitch = (end - 8) / row.length;
    return row.map((side, hop) => {
      const right = end - hop * pitch;
      boxes.push(drawPeer(side.far, right - pitch, y, state));
      return { ...side, left: right - pitch + peerWidth, right, y };
    });
  });
  const bottom = top + rows.length * rowPitch - 10;
  const hiddenCount = channels.length - placedChannels.length;
  const heading = `peers, and channels with their balances in sat${hiddenCount > 0 ? ` (${hiddenCount} more in the list)` : ""}`;
  const element = make(
    "g",
    { "data-key": "money" },
    isBesideNodes &&
      drawWallet(placedChannels, nodes, layout, Math.max(bottom, layout.height - 10)),
    make("text", { x: 8, y: top - 12, class: "quiet small" }, heading),
    ...placedChannels.map((channel) => drawChannel(channel, state, options)),
    ...boxes,
    ...drawPaymentMarkers(placedChannels, channels, options),
  );
  return { element, bottom };
}

/** Limits the rows, preferring the selected channel and those with a payment in flight. */
function chooseRows(
  rows: readonly (readonly ChannelSide[])[],
  selectedChannel: string | undefined,
) {
  const weight = (row: readonly ChannelSide[]) =>
    Math.max(
      ...row.map(({ channel }) =>
        channel.channelPoint === selectedChannel ? 2 : Math.sign(channel.inFlight),
      ),
    );
  const visibleRows = rows.toSorted((a, b) => weight(b) - weight(a)).slice(0, maxRows);
  return rows.filter((row) => visibleRows.includes(row));
}

function drawPeer(name: string, x: number, middle: number, state: ClusterState): PageChild {
  return drawBox({ x, y: middle - boxHeight / 2 }, peerWidth, [
    fitText(displayName(name, state).replace(/^the /, ""), 9),
    name === clusterName ? "yours" : "a peer",
  ]);
}

/**
 * Draws the wallet. Channels belong to the shared wallet and not to a node, so a line connects them
 * to the current leader.
 */
function drawWallet(
  placedChannels: readonly PlacedChannel[],
  nodes: readonly NodeView[],
  layout: ClusterLayout,
  bottom: number,
): PageChild {
  const { nodeX, nodeWidth, rows, rowHeight } = layout;
  const x = nodeX - walletMargin;
  const ends = placedChannels.filter(({ near }) => near === clusterName);
  const lines = nodes.flatMap((node, index) => {
    const d = ends
      .map(({ y }) => `M${x} ${y}h12V${(rows[index] ?? 0) + rowHeight * 0.8}H${nodeX}`)
      .join("");
    return (
      actsAsLeader(node) && make("path", { d, class: "wallet-line", "data-wallet": node.name })
    );
  });
  const background = {
    x,
    y: 24,
    width: nodeWidth + walletMargin + 14,
    height: bottom - 24,
    rx: 12,
  };
  return make("g", {}, make("rect", { ...background, class: "wallet" }), ...lines);
}

function drawChannel(
  placedChannel: PlacedChannel,
  state: ClusterState,
  { onChannel }: MoneyOptions,
): PageChild {
  const { channel, near, far, nearBalance, farBalance, left, right, y } = placedChannel;
  const { channelPoint, status, inFlight } = channel;
  const width = right - left;
  const split = left + (width * farBalance) / Math.max(1, farBalance + nearBalance);
  const [nearAmount, farAmount] = [formatSatoshis(nearBalance), formatSatoshis(farBalance)];
  const inFlightText = inFlight > 0 ? `, ${formatSatoshis(inFlight)} on their way` : "";
  const label = `Channel with ${far}, ${status}: ${displayName(near, state)} has ${nearAmount} sat, ${far} ${farAmount}${inFlightText}`;
  const ownClass = near === clusterName ? " own" : "";
  // Stagger two long amounts that would not fit side by side on a short bar.
  const amountsOverlap = (nearAmount.length + farAmount.length) * 7 + 14 > width;
  return make(
    "g",
    {
      ...buttonAttributes(() => onChannel(channelPoint)),
      class: `channel ${status}`,
      "data-channel": `${near}:${far}`,
    },
    make("title", {}, label),
    make("rect", { x: left, y: y - 30, width, height: 60, class: "target" }),
    make("rect", { x: left, y: y - 6, width, height: 12, class: "balance" }),
    make("rect", {
      x: split,
      y: y - 6,
      width: right - split,
      height: 12,
      class: `balance${ownClass}`,
    }),
    make("path", { d: `M${split} ${y - 10}v20` }),
    make("text", { x: left + 5, y: y - (amountsOverlap ? 29 : 15), class: "small" }, farAmount),
    make(
      "text",
      { x: right - 5, y: y - 15, "text-anchor": "end", class: `small${ownClass}` },
      nearAmount,
    ),
    status !== "open" &&
      make("text", { x: left + 5, y: y + 24, class: "small strong bad" }, status),
  );
}

function drawPaymentMarkers(
  placedChannels: readonly PlacedChannel[],
  channels: readonly ChannelBalances[],
  options: MoneyOptions,
): readonly PageChild[] {
  const { payments, atMs, hopMs } = options;
  const recentPayments = payments.filter(
    ({ fromMs, toMs = atMs, route }) => fromMs <= atMs && toMs + route.length * hopMs >= atMs,
  );
  const labelledBars = new Set<PlacedChannel>();
  return recentPayments.slice(-maxMarkers).map((payment) => {
    const position = locatePayment(payment, channels, atMs, hopMs);
    const ends = [position?.from, position?.to];
    const bar = placedChannels.find(({ near, far }) => ends.includes(near) && ends.includes(far));
    if (position === undefined || bar === undefined) return undefined;
    const direction = position.from === bar.far ? 1 : -1;
    const middle = (bar.left + bar.right) / 2;
    const x = middle + direction * (position.fraction - 0.5) * (bar.right - bar.left - 24);
    const hasLabel = !labelledBars.has(bar);
    labelledBars.add(bar);
    return make(
      "g",
      { class: "ring", "data-payment": payment.payment },
      make("circle", { cx: x, cy: bar.y, r: 11 }),
      make("path", {
        d: `M${x - 3 * direction} ${bar.y - 5}l${6 * direction} 5l${-6 * direction} 5`,
      }),
      hasLabel &&
        make(
          "text",
          { x: middle, y: bar.y + 29, "text-anchor": "middle", class: "small strong" },
          `${formatSatoshis(payment.satoshis)} sat`,
        ),
    );
  });
}
