import { pluralize } from "@leaderlab/text";
/**
 * A channel's state at one moment. `from` and `to` are peer names, or `lnd` for the cluster.
 * Amounts are in satoshis.
 */
export interface ChannelBalances {
  /** The funding outpoint, as `TXID:INDEX`. */
  readonly channelPoint: string;
  readonly status: "pending" | "open" | "closing" | "closed";
  /** The side that opened it. */
  readonly from: string;
  readonly to: string;
  /**
   * The channel's size. The part not covered by the three amounts below is reserved for the closing
   * fee.
   */
  readonly capacity: number;
  readonly fromBalance: number;
  readonly toBalance: number;
  /** The amount locked in in-flight payments. */
  readonly inFlight: number;
}

/** Chain, channel and payment events. See `watchLedger`. */
export type LedgerTimelineEvent =
  /** A payment started. It stays in flight while the payee holds it. */
  | {
      readonly kind: "paymentSent";
      /** The payment hash. */
      readonly payment: string;
      readonly from: string;
      readonly to: string;
      readonly satoshis: number;
    }
  /** One attempt or part of a payment took this route, listed from payer to payee. */
  | {
      readonly kind: "paymentRouted";
      readonly payment: string;
      readonly route: readonly string[];
      readonly satoshis: number;
      readonly feeMsat: number;
    }
  | { readonly kind: "paymentEnded"; readonly payment: string; readonly isSettled: boolean }
  /** A channel became usable. */
  | ({ readonly kind: "channelOpened" } & ChannelBalances)
  /** A channel's status or balances changed in any other way. */
  | ({ readonly kind: "channelChanged" } & ChannelBalances)
  /** A channel began to close. */
  | { readonly kind: "channelClosed"; readonly by: string; readonly isForced: boolean }
  /**
   * Blocks were mined. `height` is that of the last block, and `transactions` excludes coinbase
   * transactions.
   */
  | {
      readonly kind: "blocksMined";
      readonly blocks: number;
      readonly height: number;
      readonly transactions: number;
    };

/** Formats an amount with thousands separators, such as `1,000,000`. */
export function formatSatoshis(amount: number): string {
  return amount.toLocaleString("en-US");
}

/** Returns the description and tone of a chain, channel or payment event. */
export function describeLedgerEvent(
  event: LedgerTimelineEvent,
): readonly [words: string, tone?: "good" | "bad" | "dim"] {
  switch (event.kind) {
    case "paymentSent":
      return [`${event.from} pays ${event.to} ${event.satoshis} sat`];
    case "paymentRouted":
      return [
        `route ${event.route.join(" → ")}: ${event.satoshis} sat, fee ${event.feeMsat / 1000} sat`,
      ];
    case "paymentEnded":
      return event.isSettled ? ["a payment is settled", "good"] : ["a payment failed", "bad"];
    case "channelOpened":
      return [`channel ${event.from} – ${event.to} is open: ${event.capacity} sat`, "good"];
    case "channelChanged": {
      const { from, to, status, fromBalance, toBalance, inFlight } = event;
      if (status !== "open") return [`channel ${from} – ${to} is ${status}`, "dim"];
      const locked = inFlight > 0 ? `, ${inFlight} in flight` : "";
      return [`channel balances: ${from} ${fromBalance} sat, ${to} ${toBalance}${locked}`, "dim"];
    }
    case "channelClosed":
      return [`${event.by} closes a channel${event.isForced ? " by force" : ""}`, "bad"];
    case "blocksMined":
      return [`${pluralize(event.blocks, "block")} mined: height ${event.height}`, "dim"];
  }
}

/** Applies a channel's new state to the list, removing it if it has closed. */
export function nextChannels(
  channels: readonly ChannelBalances[],
  { channelPoint, status, from, to, capacity, fromBalance, toBalance, inFlight }: ChannelBalances,
): readonly ChannelBalances[] {
  if (status === "closed")
    return channels.filter((existing) => existing.channelPoint !== channelPoint);
  const channel = { channelPoint, status, from, to, capacity, fromBalance, toBalance, inFlight };
  const index = channels.findIndex((existing) => existing.channelPoint === channelPoint);
  return index < 0 ? [...channels, channel] : channels.with(index, channel);
}
