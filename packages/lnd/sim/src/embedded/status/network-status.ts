import type { Deposit, MissedEvent } from "@leaderlab/lnd-lightning";
import type { Invoice } from "../counterparty/counterparty.ts";

/** A Lightning node. A cluster counts as one node, named `lnd`. */
export interface NetworkNode {
  readonly name: string;
  /** The public key in hex, or null if the node has not served yet. */
  readonly pubkey: string | null;
  /** False for the cluster. */
  readonly isPeer: boolean;
  readonly isOnline: boolean;
  /** The wallet's balance, or null while the node is offline or the lab has no chain. */
  readonly onChain: { readonly confirmed: number; readonly unconfirmed: number } | null;
  /** What the node can send over its active channels, after reserves and fees. */
  readonly canSend: number;
  readonly canReceive: number;
  /** The names of the nodes that it is connected to. */
  readonly peers: readonly string[];
}

/** A channel that is not fully closed. */
export interface NetworkChannel {
  /** The funding outpoint, as `TXID:INDEX`. */
  readonly channelPoint: string;
  /** The short channel ID in decimal, or null until the funding confirms. */
  readonly id: string | null;
  /** A force-closed channel is `closing` until its funds have been swept. */
  readonly status: "pending" | "open" | "closing";
  /** The side that opened it. A peer that was removed keeps its name here. */
  readonly from: string;
  readonly to: string;
  readonly capacity: number;
  /** A share is 0 once the close has paid it into that side's wallet. */
  readonly fromBalance: number;
  readonly toBalance: number;
  /** The amount that is locked in HTLCs. */
  readonly inFlight: number;
  /** The HTLCs that each side has offered. A side without any is left out. */
  readonly htlcs: readonly {
    readonly from: string;
    readonly count: number;
    readonly satoshis: number;
  }[];
  /** Whether it is open and both sides are connected. */
  readonly isActive: boolean;
  readonly isPrivate: boolean;
  readonly isForceClosed: boolean;
  /** The confirmations of the closing transaction if there is one, otherwise of the funding. */
  readonly confirmations: number;
  /** How many blocks it needs to open, or to take the next step of its close. 0 if it is open. */
  readonly blocksLeft: number;
}

/** An invoice of one of the lab's nodes. It is `held` while a payment to it is stuck, too. */
export interface NetworkInvoice extends Omit<Invoice, "descriptionHash"> {
  readonly payee: string;
  readonly state: Exclude<Invoice["state"], "unknown">;
  /** When it was created, in Unix milliseconds on the lab's clock. */
  readonly unixMs: number;
  readonly expiresUnixMs: number;
  /** The amount that has been paid, or is held or released. */
  readonly paidSatoshis: number;
  /** The node that paid it or is paying it, if the lab still knows. */
  readonly payer: string | null;
  /** Whether the lab can settle it now. It cannot if only your app has the preimage. */
  readonly canSettle: boolean;
  /** Whether it stays released until `collectPayment`. */
  readonly canCollect: boolean;
  /** Whether its preimage has left the node. If it is canceled all the same, money was lost. */
  readonly isReleased: boolean;
}

/** A payment that one of the lab's nodes has sent. */
export interface NetworkPayment {
  /** The BOLT 11 payment request. It is empty for a keysend or a payment by hash. */
  readonly invoice: string;
  readonly paymentHash: string;
  /** When it started, in Unix milliseconds on the lab's clock. */
  readonly unixMs: number;
  /** `held` is in flight too: a hold invoice has accepted the payment, or it is stuck. */
  readonly status: "inFlight" | "held" | "settled" | "failed";
  /** Why it failed, such as `FAILURE_REASON_NO_ROUTE`. */
  readonly code: string | null;
  readonly satoshis: number;
  /** The routing fee, or null unless the payment has settled. */
  readonly feeMsat: number | null;
  readonly from: string;
  /** The payee, or null if it is not one of the lab's nodes. */
  readonly to: string | null;
  /** The nodes that forwarded its latest attempt, in order. */
  readonly via: readonly string[];
}

/** What `GET /api/network` returns. Amounts are in satoshis unless their name says otherwise. */
export interface NetworkStatus {
  /** The cluster, then the peers. */
  readonly nodes: readonly NetworkNode[];
  /** Oldest first, at most the latest 500. */
  readonly channels: readonly NetworkChannel[];
  /** Newest first: the chosen node's latest 100, the other nodes' latest 20, and held or released ones. */
  readonly invoices: readonly NetworkInvoice[];
  /** Newest first: the chosen node's latest 100, and those in flight. */
  readonly payments: readonly NetworkPayment[];
  /** Newest first: the latest 100 on-chain payments to the chosen node. */
  readonly deposits?: readonly Deposit[];
  /** What the chosen node's app should know by now, and was never sent. Oldest first. */
  readonly missedEvents: readonly MissedEvent[];
  /** How many other changes were sent to that app, and how many it still has time to catch up on. */
  readonly eventCounts: {
    readonly sent: number;
    readonly pending: number;
    /** How many of its invoices and payments are held, released or in flight. */
    readonly unresolved: number;
    /** How many keysend, AMP and offer payments were not sent, and are not judged because the app may ignore them. */
    readonly spontaneous: number;
    /** How many confirmed on-chain deposits were not sent, and are not judged. */
    readonly deposits: number;
    /** How many other paid invoices and final payments are not known as the app's, and not judged. */
    readonly foreign: number;
    /** How many of its invoices and payments were not followed, because the log was full. */
    readonly untracked: number;
  };
  /** The code with which the next payment will fail, or `IN_FLIGHT` if it will get stuck. */
  readonly nextFailure: string | null;
  /** Whether nodes can pay each other any amount without a channel. */
  readonly allowsDirectPayments: boolean;
  /** True if the nodes are real programs. */
  readonly isReal?: boolean;
}
