import { type ChannelBalances, formatSatoshis, type TimelineEvent } from "@leaderlab/cluster/state";

/** The cluster's name among its peers. */
export const clusterName = "lnd";

const isCluster = (name: string) => /^lnd(-\d+)?$/.test(name);

/** A name in a sentence. */
export const spokenName = (name: string): string => (name === clusterName ? "the cluster" : name);

/** A payment from its beginning to its end. */
export interface PaymentView {
  readonly payment: string;
  readonly from: string;
  readonly to: string;
  readonly satoshis: number;
  readonly fromMs: number;
  /** Undefined while it is under way. */
  toMs: number | undefined;
  isSettled: boolean;
  /** Of its last attempt; empty if it had none, and in old recordings. */
  route: readonly string[];
  feeMsat: number;
}

/** Adds what an event says about a payment. */
export function notePayment(payments: PaymentView[], event: TimelineEvent): void {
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
    const known = payments.findLast(
      ({ payment, toMs }) => payment === event.payment && toMs === undefined,
    );
    const changes =
      event.kind === "paymentEnded"
        ? { toMs: event.atMs, isSettled: event.isSettled }
        : { route: event.route, feeMsat: event.feeMsat };
    if (known !== undefined) Object.assign(known, changes);
  }
}

/** As on the cluster's statement: `+5,000 from bob`, `−10,000 to carol`. */
export function paymentWords({ from, to, satoshis }: PaymentView): string {
  const amount = formatSatoshis(satoshis);
  if (isCluster(from)) return `−${amount} to ${to}`;
  return isCluster(to) ? `+${amount} from ${from}` : `${amount} from ${from} to ${to}`;
}

/** How a payment stands at a moment. */
export function paymentStatus({ toMs, isSettled }: PaymentView, atMs: number) {
  if (toMs === undefined || toMs > atMs) return "on its way";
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

/** Seen from `near`, if that is one of its ends; else from the side that opened it. */
export function sideOf(channel: ChannelBalances, near = clusterName): ChannelSide {
  const { from, to, fromBalance, toBalance } = channel;
  return to === near
    ? { channel, near: to, far: from, nearBalance: toBalance, farBalance: fromBalance }
    : { channel, near: from, far: to, nearBalance: fromBalance, farBalance: toBalance };
}

const joins = ({ from, to }: ChannelBalances, name: string | undefined) =>
  from === name || to === name;

/** Each channel once, in rows that lead away from the cluster and have at most `length` channels. */
export function channelRows(
  channels: readonly ChannelBalances[],
  length: number,
): readonly (readonly ChannelSide[])[] {
  const own = channels.filter((channel) => joins(channel, clusterName));
  const others = new Set(channels.filter((channel) => !own.includes(channel)));
  const rowFrom = (first: ChannelSide, room: number): readonly ChannelSide[] => {
    others.delete(first.channel);
    const next = room > 1 && [...others].find((channel) => joins(channel, first.far));
    return next ? [first, ...rowFrom(sideOf(next, first.far), room - 1)] : [first];
  };
  const rows = own.map((channel) => rowFrom(sideOf(channel), length));
  for (const channel of others) rows.push(rowFrom(sideOf(channel), length));
  return rows;
}

/** Where a payment is drawn: `share` of the way from one node to the next. */
export interface PaymentPlace {
  readonly from: string;
  readonly to: string;
  readonly share: number;
}

/**
 * A payment takes no time that could be seen, so it is shown to travel for `hopMs` in each channel. While it is held,
 * it rests in the last channel that has money locked. Undefined when it is not to be seen.
 */
export function placePayment(
  payment: PaymentView,
  channels: readonly ChannelBalances[],
  atMs: number,
  hopMs: number,
): PaymentPlace | undefined {
  const status = paymentStatus(payment, atMs);
  if (status === "failed") return undefined;
  const hops = payment.route
    .slice(1)
    .map((to, index) => ({ from: payment.route[index] ?? "", to }));
  const locked = hops.findLastIndex(({ from, to }) =>
    channels.some((one) => one.inFlight > 0 && joins(one, from) && joins(one, to)),
  );
  const reach = status === "settled" ? hops.length : Math.max(0, locked) + 0.5;
  const travelled = Math.min(reach, (atMs - payment.fromMs) / hopMs);
  const hop = hops[Math.floor(travelled)];
  return hop && { ...hop, share: travelled % 1 };
}
