import {
  type ChannelBalances,
  formatSatoshis,
  type TimelineEvent,
} from "@leaderlab/cluster-core/state";

/** The name under which peers know the cluster. */
export const clusterName = "lnd";

const isCluster = (name: string) => /^lnd(-\d+)?$/.test(name);

/** The cluster's nodes, without its peers. */
interface NamedNodes {
  readonly nodes: readonly { readonly name: string }[];
}

/** Returns the name to show for a channel's end. A cluster of one node goes by that node's name. */
export function displayName(name: string, { nodes }: NamedNodes): string {
  if (name !== clusterName) return name;
  const [first, second] = nodes;
  return first !== undefined && second === undefined ? first.name : name;
}

/** The life cycle of a payment, as displayed. */
export interface PaymentView {
  readonly payment: string;
  readonly from: string;
  readonly to: string;
  readonly satoshis: number;
  readonly fromMs: number;
  /** Undefined while the payment is in flight. */
  toMs: number | undefined;
  isSettled: boolean;
  /** The route of its last attempt. Empty if there was none, and in old recordings. */
  route: readonly string[];
  feeMsat: number;
}

/** Updates `payments` from an event. */
export function applyPaymentEvent(payments: PaymentView[], event: TimelineEvent): void {
  if (event.kind === "paymentSent") {
    const { payment, from, to, satoshis, atMs: fromMs } = event;
    payments.push({
      payment,
      from,
      to,
      satoshis,
      fromMs,
      toMs: undefined,
      isSettled: false,
      route: [],
      feeMsat: 0,
    });
  } else if (event.kind === "paymentRouted" || event.kind === "paymentEnded") {
    const existing = payments.findLast(
      ({ payment, toMs }) => payment === event.payment && toMs === undefined,
    );
    const changes =
      event.kind === "paymentEnded"
        ? { toMs: event.atMs, isSettled: event.isSettled }
        : { route: event.route, feeMsat: event.feeMsat };
    if (existing !== undefined) Object.assign(existing, changes);
  }
}

/** Whether an attempt failed although its invoice has been paid, as a safe retry does. */
export function isAlreadyPaid(
  attempt: Pick<PaymentView, "payment" | "isSettled">,
  earlier: readonly Pick<PaymentView, "payment" | "isSettled">[],
): boolean {
  const { payment, isSettled } = attempt;
  return !isSettled && earlier.some((each) => each.isSettled && each.payment === payment);
}

/** Describes a payment from the cluster's point of view: `+5,000 from bob`, `−10,000 to carol`. */
export function describePayment({ from, to, satoshis }: PaymentView): string {
  const amount = formatSatoshis(satoshis);
  if (isCluster(from) && isCluster(to)) return `${amount} to itself`;
  if (isCluster(from)) return `−${amount} to ${to}`;
  return isCluster(to) ? `+${amount} from ${from}` : `${amount} from ${from} to ${to}`;
}

/** Returns a payment's status at a point in time. */
export function paymentStatus({ toMs, isSettled }: PaymentView, atMs: number) {
  if (toMs === undefined || toMs > atMs) return "in flight";
  return isSettled ? "settled" : "failed";
}

/** A channel as seen from one of its ends. */
export interface ChannelSide {
  readonly channel: ChannelBalances;
  readonly near: string;
  readonly far: string;
  readonly nearBalance: number;
  readonly farBalance: number;
}

/** Views a channel from `near`, or from its funder if `near` is not one of its ends. */
export function viewChannel(channel: ChannelBalances, near = clusterName): ChannelSide {
  const { from, to, fromBalance, toBalance } = channel;
  return to === near
    ? { channel, near: to, far: from, nearBalance: toBalance, farBalance: fromBalance }
    : { channel, near: from, far: to, nearBalance: fromBalance, farBalance: toBalance };
}

const connectsTo = ({ from, to }: ChannelBalances, name: string | undefined) =>
  from === name || to === name;

/** Arranges the channels in rows of at most `length`. Each row is a path away from the cluster. */
export function channelRows(
  channels: readonly ChannelBalances[],
  length: number,
): readonly (readonly ChannelSide[])[] {
  const clusterChannels = channels.filter((channel) => connectsTo(channel, clusterName));
  const others = new Set(channels.filter((channel) => !clusterChannels.includes(channel)));
  const rowFrom = (first: ChannelSide, maxLength: number): readonly ChannelSide[] => {
    others.delete(first.channel);
    const next = maxLength > 1 && [...others].find((channel) => connectsTo(channel, first.far));
    return next ? [first, ...rowFrom(viewChannel(next, first.far), maxLength - 1)] : [first];
  };
  const rows = clusterChannels.map((channel) => rowFrom(viewChannel(channel), length));
  for (const channel of others) rows.push(rowFrom(viewChannel(channel), length));
  return rows;
}

const maxVisibleChannels = 4;

/** Limits the channels to draw, preferring the selected one and those with a payment in flight. */
export function selectVisibleChannels(
  channels: readonly ChannelBalances[],
  selected: string | undefined,
): readonly ChannelSide[] {
  const rank = ({ channel }: ChannelSide) =>
    channel.channelPoint === selected ? 2 : Math.sign(channel.inFlight);
  const sides = channelRows(channels, 2).flat();
  const visible = sides.toSorted((a, b) => rank(b) - rank(a)).slice(0, maxVisibleChannels);
  return sides.filter((side) => visible.includes(side));
}

/** Where a payment is drawn. `fraction` is how far along the hop it is, from 0 to 1. */
export interface PaymentPosition {
  readonly from: string;
  readonly to: string;
  readonly fraction: number;
}

/**
 * Returns where to draw a payment, or undefined if it is not visible. Real hops are too fast to
 * see, so each is animated over `hopMs`. A held payment stays in the last channel with funds in
 * flight.
 */
export function locatePayment(
  payment: PaymentView,
  channels: readonly ChannelBalances[],
  atMs: number,
  hopMs: number,
): PaymentPosition | undefined {
  const status = paymentStatus(payment, atMs);
  if (status === "failed") return undefined;
  const hops = payment.route
    .slice(1)
    .map((to, index) => ({ from: payment.route[index] ?? "", to }));
  const inFlightHopIndex = hops.findLastIndex(({ from, to }) =>
    channels.some(
      (channel) => channel.inFlight > 0 && connectsTo(channel, from) && connectsTo(channel, to),
    ),
  );
  const middleOfHeldHop = Math.max(0, inFlightHopIndex) + 0.5;
  const maxProgress = status === "settled" ? hops.length : middleOfHeldHop;
  const progress = Math.min(maxProgress, (atMs - payment.fromMs) / hopMs);
  const hop = hops[Math.floor(progress)];
  return hop && { ...hop, fraction: progress % 1 };
}
