import type { HtlcAmount } from "../events.ts";
import type { CustomRecords, Route, RouteHop } from "../routes/route.ts";
import type { WireFailure } from "./htlc-refusal.ts";

/** A payment, or one part of it, that is sent over a route. */
export interface SentPayment {
  /** The payer's name for this attempt: the same one is sent only once. */
  readonly id: string;
  readonly from: string;
  readonly hash: string;
  readonly route: Route;
  /** The payment that this is a part of; default: it is the whole payment. */
  readonly whole?: { readonly hash: string; readonly amountMsat: bigint };
  /** For the first peer, outside the onion. */
  readonly wireRecords?: CustomRecords;
}

/** Names an HTLC that a node has received. Each side of a channel numbers its own, so the node is part of the name. */
export interface HtlcKey {
  /** The receiving node. Default: the side of the channel where such an HTLC is waiting. */
  readonly node?: string;
  readonly channelId: string;
  readonly htlcIndex: number;
}

/** An HTLC that waits for its payee's answer. */
export interface ArrivedHtlc extends Required<HtlcKey>, HtlcAmount {
  readonly status: "arrived";
  readonly wireRecords: CustomRecords;
}

/** An HTLC that waits for the interceptor of a forwarding node. */
export interface HeldForward extends Omit<ArrivedHtlc, "status"> {
  readonly status: "held";
  readonly hash: string;
  /** The node's part of the onion. */
  readonly hop: RouteHop;
  readonly nextChannel: string;
}

/** An attempt that has failed. */
export interface FailedHtlc {
  readonly status: "failed";
  readonly code: WireFailure;
  /** The position of the node that reported it; 0 is the payer. */
  readonly sourceIndex: number;
  /** The channel that this node was to use: see `directionOf`. */
  readonly direction: string;
}

/** An `ArrivedHtlc` of which only the key is required. */
export type Arrived = HtlcKey & Partial<ArrivedHtlc>;

/** A `FailedHtlc` of which only the position is required. */
export type Stopped = Pick<FailedHtlc, "direction" | "sourceIndex"> & Partial<FailedHtlc>;

/** How far an attempt has come. */
export type HtlcProgress =
  | HeldForward
  | ArrivedHtlc
  | FailedHtlc
  | { readonly status: "settled"; readonly preimage: string };

/** What an interceptor changes when it resumes an HTLC. */
export interface ForwardChanges {
  /** Counts in place of the incoming amount when the fee is checked. */
  readonly incomingMsat?: bigint | undefined;
  readonly outgoingMsat?: bigint | undefined;
  readonly wireRecords?: CustomRecords;
}

/** How a node forwards. */
export interface Forwarder {
  readonly rejectsForwards: boolean;
  /** Whether an HTLC may leave over the channel that it came from. */
  readonly allowsCircularRoutes: boolean;
  /** Decides about each HTLC before it is forwarded. */
  intercept(forward: HeldForward): "resume" | "hold" | WireFailure;
}
