import type { ChainBlock } from "../chain/block.ts";
import type { RemovedTransaction } from "../chain/removed-transactions.ts";
import type { Outpoint } from "../chain/transaction.ts";
import type { ChainTransaction } from "../chain/transaction-index.ts";
import type { Channel } from "../channels/channel.ts";
import type { HtlcAmount } from "../htlcs/htlc-progress.ts";
import type { HtlcRefusal } from "../htlcs/htlc-refusal.ts";

/** Channel event types, with lnd's names. */
export type ChannelChange =
  | "PENDING_OPEN_CHANNEL"
  | "OPEN_CHANNEL"
  | "ACTIVE_CHANNEL"
  | "INACTIVE_CHANNEL"
  | "CHANNEL_UPDATE"
  | "CLOSED_CHANNEL"
  | "FULLY_RESOLVED_CHANNEL";

/** An HTLC event at one node. Channel IDs and indexes are 0 where they do not apply. */
export interface HtlcNotice {
  readonly incomingChannel: string;
  readonly outgoingChannel: string;
  readonly incomingIndex: number;
  readonly outgoingIndex: number;
  readonly type: "SEND" | "RECEIVE" | "FORWARD" | "UNKNOWN";
  readonly change:
    | {
        readonly kind: "forward";
        readonly incoming: HtlcAmount;
        readonly outgoing: HtlcAmount;
      }
    | { readonly kind: "settle"; readonly preimage: string }
    | { readonly kind: "forwardFail" }
    | {
        readonly kind: "linkFail";
        readonly incoming: HtlcAmount;
        readonly outgoing?: HtlcAmount;
        readonly refusal: HtlcRefusal;
      }
    | { readonly kind: "final"; readonly isSettled: boolean; readonly isOnChain?: boolean };
}

/** An event delivered to a node. It refers to mutable ledger objects, so read it synchronously. */
export type LedgerEvent =
  | { readonly kind: "block"; readonly block: ChainBlock }
  /**
   * The tip became a stale block. Its transactions are back in the mempool, and get no `transaction`
   * event for that. Its coinbase gets a `transactionRemoved` event next.
   */
  | { readonly kind: "blockDisconnected"; readonly block: ChainBlock }
  /** A transaction can no longer confirm. This precedes the events of the one that replaces it. */
  | { readonly kind: "transactionRemoved"; readonly transaction: RemovedTransaction }
  /** A transaction entered the mempool or confirmed. */
  | { readonly kind: "transaction"; readonly transaction: ChainTransaction }
  | { readonly kind: "peer"; readonly identity: string; readonly isOnline: boolean }
  | { readonly kind: "channel"; readonly change: ChannelChange; readonly channel: Channel }
  | { readonly kind: "htlc"; readonly htlc: HtlcNotice }
  /** The set of channels in the node's backup changed. */
  | { readonly kind: "backup" }
  | { readonly kind: "graph"; readonly change: GraphChange }
  /** A peer sent a custom message. */
  | {
      readonly kind: "message";
      readonly from: string;
      readonly type: number;
      readonly data: Uint8Array;
    };

/** A change to the channel graph, as spread by gossip. */
export type GraphChange =
  | { readonly kind: "node"; readonly identity: string }
  | { readonly kind: "policy"; readonly channel: Channel; readonly from: string }
  | {
      readonly kind: "closed";
      readonly point: Outpoint;
      readonly channel: Channel;
      readonly height: number;
    };
