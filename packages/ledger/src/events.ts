import type { ChainBlock } from "./chain/block.ts";
import type { ChainTransaction } from "./chain/chain.ts";
import type { Outpoint } from "./chain/transaction.ts";
import type { Channel } from "./channels/channel.ts";
import type { HtlcRefusal } from "./htlcs/htlc-refusal.ts";

/** What happens to a channel, in lnd's words. */
export type ChannelChange =
  | "PENDING_OPEN_CHANNEL"
  | "OPEN_CHANNEL"
  | "ACTIVE_CHANNEL"
  | "INACTIVE_CHANNEL"
  | "CHANNEL_UPDATE"
  | "CLOSED_CHANNEL"
  | "FULLY_RESOLVED_CHANNEL";

/** A payment on its way through a node. Ids of channels and HTLCs are 0 where there is none. */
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
    | { readonly kind: "final"; readonly isSettled: boolean };
}

/** What a lock is worth, and when it ends; zeros where there is none. */
export interface HtlcAmount {
  readonly amountMsat: bigint;
  readonly timeLock: number;
}

/** What a node learns. Everything is as it was when the event was sent: read it at once. */
export type LedgerEvent =
  | { readonly kind: "block"; readonly block: ChainBlock }
  /** A transaction was seen, or confirmed. */
  | { readonly kind: "transaction"; readonly transaction: ChainTransaction }
  | { readonly kind: "peer"; readonly identity: string; readonly isOnline: boolean }
  | { readonly kind: "channel"; readonly change: ChannelChange; readonly channel: Channel }
  | { readonly kind: "htlc"; readonly htlc: HtlcNotice }
  /** The channels of which there is a backup have changed. */
  | { readonly kind: "backup" }
  | { readonly kind: "graph"; readonly change: GraphChange }
  /** A peer has sent something that is not part of the protocol. */
  | {
      readonly kind: "message";
      readonly from: string;
      readonly type: number;
      readonly data: Uint8Array;
    };

/** What all nodes learn of the network. */
export type GraphChange =
  | { readonly kind: "node"; readonly identity: string }
  | { readonly kind: "policy"; readonly channel: Channel; readonly from: string }
  | {
      readonly kind: "closed";
      readonly point: Outpoint;
      readonly channel: Channel;
      readonly height: number;
    };
