import type { CustomRecords, Route, RouteHop } from "../routes/route.ts";
import type { WireFailure } from "./htlc-refusal.ts";

/** An HTLC's amount and expiry height, or zeros if there is no HTLC. */
export interface HtlcAmount {
  readonly amountMsat: bigint;
  readonly timeLock: number;
}

/** A payment attempt: a payment, or one part of it, sent over one route. */
export interface SentPayment {
  /** The payer's ID for this attempt. Sending the same ID again has no effect. */
  readonly id: string;
  readonly from: string;
  readonly hash: string;
  readonly route: Route;
  /** The hash and total amount of the whole payment, of which this attempt may be one part. */
  readonly whole?: { readonly hash: string; readonly amountMsat: bigint };
  /** Custom records for the first hop, sent outside the onion. */
  readonly wireRecords?: CustomRecords;
}

/** Reports that an attempt has started or ended. */
export interface AttemptChange extends SentPayment {
  readonly status: "sent" | "settled" | "failed";
}

/** A payment that a test keeps in flight. */
export interface StuckPayment {
  /** The payer's key, or an empty string for a payment from outside the lab. */
  readonly from: string;
  readonly to: string;
  readonly hash: string;
  readonly amountMsat: bigint;
  /** The payment request in lower case, or an empty string if there is none. */
  readonly request: string;
  /** Whether one of its HTLCs has reached the payee. */
  readonly hasArrived?: boolean;
  /** Whether only a timer of this process will release it. The next process then does so at once. */
  readonly isTemporary?: boolean;
  /** Once released, it is `delivered` to its payee, or `rejected` on the payee's behalf. */
  readonly state: "waiting" | "delivered" | "rejected";
}

/** A payment that is kept in the released stage until a test chooses its outcome. */
export interface KeptPayment {
  /** The payee's key. */
  readonly to: string;
  readonly hash: string;
  /** How much of it the payee collects. Unset until the test has chosen. */
  readonly outcome?: "all" | "part" | "none";
  /** Whether it is kept only for an injected fault. If the lab restarts first, it is collected in full. */
  readonly isTemporary?: boolean;
}

/**
 * Identifies an incoming HTLC. Each side of a channel numbers its HTLCs independently, so the key
 * includes the node.
 */
export interface HtlcKey {
  /** The receiving node. Defaults to whichever side has such an HTLC pending. */
  readonly node?: string;
  readonly channelId: string;
  readonly htlcIndex: number;
}

/** An HTLC that has reached the payee and is waiting to be settled or failed. */
export interface ArrivedHtlc extends Required<HtlcKey>, HtlcAmount {
  readonly status: "arrived";
  readonly wireRecords: CustomRecords;
}

/** An HTLC held by a forwarding node's interceptor. */
export interface HeldForward extends Omit<ArrivedHtlc, "status"> {
  readonly status: "held";
  readonly hash: string;
  /** The node's onion payload. */
  readonly hop: RouteHop;
  readonly nextChannel: string;
}

/**
 * An HTLC that its receiver has settled or failed, but whose channel is closed or offline. It is
 * resolved on chain, unless the two sides reconnect first. An HTLC that was offered after a force
 * close has no outcome, and fails when that close is final.
 */
export interface OnChainHtlc extends Required<HtlcKey> {
  readonly status: "onChain";
  /** The result to pass on after a reconnect. */
  readonly outcome?: FailedHtlc | { readonly status: "settled"; readonly preimage: string };
}

/** A failed attempt. */
export interface FailedHtlc {
  readonly status: "failed";
  readonly code: WireFailure;
  /** The position in the route of the node that reported the failure. The payer is 0. */
  readonly sourceIndex: number;
  /** The outgoing channel of that node, in the format of `directionOf`. */
  readonly direction: string;
  /** Whether that node's interceptor failed the HTLC, before it chose an outgoing channel. */
  readonly isIntercepted?: boolean;
}

/** The state of an attempt. */
export type HtlcProgress =
  | HeldForward
  | ArrivedHtlc
  | OnChainHtlc
  | FailedHtlc
  | { readonly status: "settled"; readonly preimage: string };

/** Modifications that an interceptor makes when it resumes an HTLC. */
export interface ForwardChanges {
  /** Overrides the incoming amount in the fee check. */
  readonly incomingMsat?: bigint | undefined;
  readonly outgoingMsat?: bigint | undefined;
  readonly wireRecords?: CustomRecords;
}

/** A node's forwarding behaviour. */
export interface Forwarder {
  readonly rejectsForwards: boolean;
  /** Whether an HTLC may be forwarded over the channel that it arrived on. */
  readonly allowsCircularRoutes: boolean;
  /** How many blocks away an outgoing HTLC's expiry may be. Default: 2016. */
  readonly maxExpiryBlocks?: number | undefined;
  /** Decides whether to forward, hold or fail an HTLC. */
  intercept(forward: HeldForward): "resume" | "hold" | WireFailure;
}
