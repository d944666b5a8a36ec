import { formatSatoshis } from "@leaderlab/lnd-cluster/state";
import {
  clusterName,
  displayName,
  locatePayment,
  type PaymentView,
} from "../../src/view/money-view.ts";
import { actsAsLeader } from "../../src/view/node-view.ts";
import { asButton } from "../ui/button.tsx";
import { classes } from "../ui/classes.ts";
import { Label } from "../ui/label.tsx";
import type { DrawnCluster } from "./client-path.tsx";
import { fitText } from "./fit-text.ts";
import { OutsideBox } from "./outside-box.tsx";
import {
  type PlacedChannel,
  type PlacedChannels,
  peerWidth,
  walletMargin,
} from "./place-channels.ts";

/** The channel that the diagram and the panel have selected, by its channel point. */
export interface ChannelChoice {
  readonly selected: string | undefined;
  readonly select: (channelPoint: string) => void;
}

export interface MoneyOptions {
  readonly atMs: number;
  readonly payments: readonly PaymentView[];
  /** How long a payment's animation takes per hop. */
  readonly hopMs: number;
  readonly channel: ChannelChoice | undefined;
}

interface ChannelsProps extends DrawnCluster {
  readonly placed: PlacedChannels;
  readonly options: MoneyOptions;
}

const maxMarkers = 20;

/** A cluster's peers, channels and payments. */
export function Channels(props: ChannelsProps) {
  const { state, placed } = props;
  const hiddenCount = state.channels.length - placed.bars.length;
  const heading = `peers, and channels with their balances in sat${hiddenCount > 0 ? ` (${hiddenCount} more in the list)` : ""}`;
  return (
    <g>
      {placed.isBesideNodes && <Wallet {...props} />}
      <Label x={8} y={placed.top - 12} class="quiet small" text={heading} />
      {placed.bars.map((bar) => (
        <ChannelBar key={bar.channel.channelPoint} {...props} bar={bar} />
      ))}
      {placed.peers.map(({ name, x, y }) => (
        <OutsideBox
          key={`${x} ${y}`}
          x={x}
          y={y}
          width={peerWidth}
          name={fitText(displayName(name, state).replace(/^the /, ""), 9)}
          caption={name === clusterName ? "yours" : "a peer"}
        />
      ))}
      <PaymentMarkers {...props} />
    </g>
  );
}

/** Channels belong to the shared wallet and not to a node, so a line connects them to the leader. */
function Wallet({ placed, nodes, layout }: ChannelsProps) {
  const { nodeX, nodeWidth, rows, rowHeight } = layout;
  const x = nodeX - walletMargin;
  const height = Math.max(placed.bottom, layout.height - 10) - 24;
  const ends = placed.bars.filter(({ near }) => near === clusterName);
  return (
    <g>
      <rect
        x={x}
        y={24}
        width={nodeWidth + walletMargin + 14}
        height={height}
        rx={12}
        class="wallet"
      />
      {nodes.filter(actsAsLeader).map((node) => {
        const endY = (rows[nodes.indexOf(node)] ?? 0) + rowHeight * 0.8;
        const d = ends.map(({ y }) => `M${x} ${y}h12V${endY}H${nodeX}`).join("");
        return <path key={node.name} d={d} class="wallet-line" data-wallet={node.name} />;
      })}
    </g>
  );
}

function ChannelBar({ bar, state, options }: ChannelsProps & { bar: PlacedChannel }) {
  const { channel, near, far, nearBalance, farBalance, left, right, y } = bar;
  const { channelPoint, status, inFlight } = channel;
  const width = right - left;
  const split = left + (width * farBalance) / Math.max(1, farBalance + nearBalance);
  const [nearAmount, farAmount] = [formatSatoshis(nearBalance), formatSatoshis(farBalance)];
  const inFlightText = inFlight > 0 ? `, ${formatSatoshis(inFlight)} on their way` : "";
  const label = `Channel with ${far}, ${status}: ${displayName(near, state)} has ${nearAmount} sat, ${far} ${farAmount}${inFlightText}`;
  const own = near === clusterName && "own";
  // Stagger two long amounts that would not fit side by side on a short bar.
  const amountsOverlap = (nearAmount.length + farAmount.length) * 7 + 14 > width;
  return (
    <g
      {...asButton(() => options.channel?.select(channelPoint))}
      class={`channel ${status}`}
      data-channel={`${near}:${far}`}
    >
      <title>{label}</title>
      <rect x={left} y={y - 30} width={width} height={60} class="target" />
      <rect x={left} y={y - 6} width={width} height={12} class="balance" />
      <rect x={split} y={y - 6} width={right - split} height={12} class={classes("balance", own)} />
      <path d={`M${split} ${y - 10}v20`} />
      <Label x={left + 5} y={y - (amountsOverlap ? 29 : 15)} class="small" text={farAmount} />
      <Label x={right - 5} y={y - 15} at="end" class={classes("small", own)} text={nearAmount} />
      {status !== "open" && (
        <Label x={left + 5} y={y + 24} class="small strong bad" text={status} />
      )}
    </g>
  );
}

function PaymentMarkers({ placed, state, options: { payments, atMs, hopMs } }: ChannelsProps) {
  const recent = payments.filter(
    ({ fromMs, toMs = atMs, route }) => fromMs <= atMs && toMs + route.length * hopMs >= atMs,
  );
  const labelledBars = new Set<PlacedChannel>();
  return recent.slice(-maxMarkers).map((payment) => {
    const position = locatePayment(payment, state.channels, atMs, hopMs);
    const ends = [position?.from, position?.to];
    const bar = placed.bars.find(({ near, far }) => ends.includes(near) && ends.includes(far));
    if (position === undefined || bar === undefined) return null;
    const direction = position.from === bar.far ? 1 : -1;
    const middle = (bar.left + bar.right) / 2;
    const x = middle + direction * (position.fraction - 0.5) * (bar.right - bar.left - 24);
    const label = !labelledBars.has(bar) && `${formatSatoshis(payment.satoshis)} sat`;
    labelledBars.add(bar);
    return (
      <g key={payment.payment} class="ring" data-payment={payment.payment}>
        <circle cx={x} cy={bar.y} r={11} />
        <path d={`M${x - 3 * direction} ${bar.y - 5}l${6 * direction} 5l${-6 * direction} 5`} />
        {label && <Label x={middle} y={bar.y + 29} at="middle" class="small strong" text={label} />}
      </g>
    );
  });
}
