/** A channel at one moment. Names are those of peers, or `lnd` for the cluster; amounts are satoshis. */
export interface ChannelBalances {
  /** `TXID:INDEX` */
  readonly channelPoint: string;
  readonly status: "pending" | "open" | "closing" | "closed";
  /** The side that opened it. */
  readonly from: string;
  readonly to: string;
  /** What the other three amounts leave of it is kept for the closing transaction. */
  readonly capacity: number;
  readonly fromBalance: number;
  readonly toBalance: number;
  /** Locked in payments that are under way. */
  readonly inFlight: number;
}

/** What happens on the lab's chain and in its channels: see `watchLedger`. */
export type MoneyEvent =
  /** A payment is under way, and stays so while its payee holds it. */
  | {
      readonly kind: "paymentSent";
      /** Its hash. */
      readonly payment: string;
      readonly from: string;
      readonly to: string;
      readonly satoshis: number;
    }
  /** One attempt or one part of it takes a route: the nodes from the payer to the payee. */
  | {
      readonly kind: "paymentRouted";
      readonly payment: string;
      readonly route: readonly string[];
      readonly satoshis: number;
      readonly feeMsat: number;
    }
  | { readonly kind: "paymentEnded"; readonly payment: string; readonly isSettled: boolean }
  /** A channel can be used from now on. */
  | ({ readonly kind: "channelOpened" } & ChannelBalances)
  /** Any other change of its status or its balances. */
  | ({ readonly kind: "channelChanged" } & ChannelBalances)
  /** A channel begins to close. */
  | { readonly kind: "channelClosed"; readonly by: string; readonly isForced: boolean }
  /** `height` is that of the last one; `transactions` counts those that they confirm, without their rewards. */
  | {
      readonly kind: "blocksMined";
      readonly blocks: number;
      readonly height: number;
      readonly transactions: number;
    };

/** `1,000,000` */
export function formatSatoshis(amount: number): string {
  return amount.toLocaleString("en-US");
}

/** Such an event in words, and how much it matters. */
export function moneyWords(
  event: MoneyEvent,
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
      return [
        `${event.blocks === 1 ? "1 block" : `${event.blocks} blocks`} mined: height ${event.height}`,
        "dim",
      ];
  }
}

/** The channels that are not closed, after a change of one. */
export function nextChannels(
  channels: readonly ChannelBalances[],
  { channelPoint, status, from, to, capacity, fromBalance, toBalance, inFlight }: ChannelBalances,
): readonly ChannelBalances[] {
  if (status === "closed") return channels.filter((one) => one.channelPoint !== channelPoint);
  const channel = { channelPoint, status, from, to, capacity, fromBalance, toBalance, inFlight };
  const index = channels.findIndex((one) => one.channelPoint === channelPoint);
  return index < 0 ? [...channels, channel] : channels.with(index, channel);
}
