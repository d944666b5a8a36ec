import type { Clock } from "@leaderlab/clock";
import type { HtlcState, InvoiceState } from "../states/invoice-states.ts";
import type { PollDetector } from "./grace-period.ts";

/** Whether an event concerns an invoice or an outgoing payment. */
export type ItemKind = "invoice" | "payment";

/** The app's clock, which pausing or speeding up the lab does not affect. */
export type AppClock = Pick<Clock, "unixNow" | "timeZone">;

/** Returns the key under which an item is kept. */
export const toKey = (kind: ItemKind, hash: string) => `${kind} ${hash}`;

/** A change that your app must act on, and that no stream, lookup or list has sent to it. */
export interface MissedEvent {
  /** A keysend is an `invoice`, and a `deposit` is on chain. */
  readonly kind: ItemKind | "deposit";
  /** For a deposit, its transaction ID. */
  readonly paymentHash: string;
  /** The state that was not sent. Only an invoice is `held` or `canceled`, only a payment is `failed`, and a deposit is `confirmed`. */
  readonly state: "held" | "settled" | "canceled" | "failed" | "confirmed";
  /** When the state changed, in Unix milliseconds on your app's clock, which `time` does not move. */
  readonly unixMs: number;
  /** Such as `Your app was never told that invoice "Order 1043" (18,000 sat) was paid.` */
  readonly message: string;
  /** What the lab saw of your app's streams before and after the change. */
  readonly cause: string;
}

/** A stream with which the app follows one invoice or payment, or all of them. */
export interface AppStream {
  readonly kind: ItemKind;
  /** The streaming RPC, such as `SubscribeInvoices`. */
  readonly method: string;
  readonly node: string;
  readonly openedUnixMs: number;
  /** The `settle_index` of a SubscribeInvoices request. */
  readonly settleIndex: number;
  end?: {
    readonly unixMs: number;
    /** `CANCELLED` means that the client canceled the call, or that its connection closed. */
    readonly code: string;
    readonly message: string;
  };
}

/** The fields of an invoice record that decide what the app must be told. */
export interface StoredInvoice {
  readonly hash: string;
  readonly memo: string;
  /** Empty if a keysend, an AMP payment or a payment to an offer has created the invoice. */
  readonly paymentRequest: string;
  /** Set if a payment to an offer has created it. */
  readonly offer?: object | null;
  readonly state: InvoiceState;
  readonly settleIndex: number;
  readonly settledSets?: Readonly<Record<string, number>>;
  readonly htlcs: readonly { readonly state: HtlcState; readonly amountMsat: string }[];
}

/** The same for a payment record. */
export interface StoredPayment {
  readonly hash: string;
  /** The payee's public key in hex. */
  readonly destination: string;
  readonly index: number;
  readonly status: "IN_FLIGHT" | "SUCCEEDED" | "FAILED";
  readonly valueMsat: string;
}

/** A state that the app must act on. */
export interface Change {
  readonly state: Exclude<MissedEvent["state"], "confirmed">;
  /** See `TrackedItem.sentProgress`. */
  readonly progress: number;
  readonly memo: string;
  readonly satoshis: number;
  /** The invoice's settle index, or 0. */
  readonly settleIndex: number;
  /**
   * For a paid invoice, the hash of the payment that settled it. If the app made that payment,
   * delivering its success also counts as delivering this change.
   */
  readonly paidBy?: string | undefined;
  /** The amount that was collected from an invoice that was canceled after its release. */
  readonly collectedSatoshis?: number;
  /** Whether it is the success of a payment to the payer's own wallet. */
  readonly isPaidToSelf?: boolean;
  /** Whether it concerns a payment to an offer. */
  readonly isOffer?: boolean;
}

/** A change, and what the app's streams were doing when it happened. */
export interface ObservedChange extends Change {
  readonly unixMs: number;
  readonly node: string;
  /** A stream that covered the item and was open. */
  readonly openStream?: AppStream | undefined;
  /** The latest stream for all items of this kind, open or not. */
  readonly globalStream?: AppStream | undefined;
  /** Set if it happened before the lab's restart, so that its streams are unknown. */
  readonly isRestored?: true;
  /** The first such stream after the change, apart from refused ones and interrupted replays. */
  nextGlobalStream?: AppStream;
  /** The latest stream before that one whose replay included the change, but did not deliver it. */
  interruptedReplay?: AppStream;
}

/** An invoice that the app created or that arrived with its payment, or a payment that the app started. */
export interface TrackedItem {
  readonly kind: ItemKind;
  readonly hash: string;
  /** Whether the node created the invoice, for a payment that came without one. */
  readonly isSpontaneous: boolean;
  /** A payment's index. A failed payment that is sent again keeps its hash, and gets a new index. */
  index: number;
  /** How many times a payment with this hash has been in flight. */
  attempts: number;
  /** Whether it is held or in flight, so that another change will follow. */
  isUnresolved: boolean;
  change: ObservedChange | undefined;
  /**
   * The latest state that was sent: 0 for none, 1 for held, and `finalProgress` or more for a final state. An AMP
   * invoice is never final, so each of its payments counts as 1 plus its settle index.
   */
  sentProgress: number;
  /** Set if `change` was overdue when a node stopped, so that a later failover does not hide it. */
  isOverdue: boolean;
  /** The latest stream for this item alone. */
  ownStream: AppStream | undefined;
  /** Created by the item's first lookup. */
  polls?: PollDetector;
}

/** Returns an item that has not changed yet. */
export function createItem(kind: ItemKind, hash: string, isSpontaneous = false): TrackedItem {
  const state = { index: 0, attempts: 0, isUnresolved: false, sentProgress: 0, isOverdue: false };
  return { kind, hash, isSpontaneous, ...state, change: undefined, ownStream: undefined };
}

/** The progress of a held invoice. */
export const heldProgress = 1;
/** The progress of a final state. */
export const finalProgress = Number.MAX_SAFE_INTEGER;
/**
 * The progress of an invoice that was canceled after its release. It outranks the others, because
 * an app that was told of a successful SettleInvoice must still learn of the loss.
 */
export const lostProgress = Number.POSITIVE_INFINITY;

/** Whether a stream has asked for a replay that includes a change. */
export const asksForReplay = ({ settleIndex }: AppStream, change: Change): boolean =>
  settleIndex > 0 && settleIndex < change.settleIndex;

/** Whether a call failed for a reason other than a cancellation, a lost connection or a shutdown. */
export const isRefusal = (code: string, message: string): boolean =>
  code !== "OK" && code !== "CANCELLED" && !message.endsWith("shutting down");
