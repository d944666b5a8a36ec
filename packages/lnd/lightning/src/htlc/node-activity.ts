import { type InvoiceState, invoiceStates } from "../states/invoice-states.ts";
import type { FailureReason, PaymentStatus } from "./payment-record.ts";
import { RecentRecords } from "./recent-records.ts";

/** What people want to know about an invoice. Keys and hashes are in hex. */
export interface InvoiceSummary {
  readonly hash: string;
  readonly index: number;
  readonly request: string;
  readonly memo: string;
  readonly valueMsat: number;
  /** The total of its HTLCs that have arrived, or still can. */
  readonly paidMsat: number;
  readonly createdUnixMs: number;
  readonly expiresUnixMs: number;
  /** An invoice stays `OPEN` here after it has expired, until its node next reads it. */
  readonly state: InvoiceState;
  /** Whether its preimage has left the node. */
  readonly isReleased: boolean;
}

/** What people want to know about a payment. */
export interface PaymentSummary {
  readonly hash: string;
  /** Increases with each payment and each retry. */
  readonly index: number;
  /** lnd's `payment_index`. On SQLite, real lnd can reuse the index of a deleted payment. */
  readonly reportedIndex: number;
  readonly request: string;
  readonly destination: string;
  /** The nodes that forwarded its latest attempt. */
  readonly via: readonly string[];
  readonly valueMsat: number;
  readonly feeMsat: number;
  readonly createdUnixMs: number;
  readonly status: PaymentStatus;
  readonly failureReason: FailureReason;
}

/** A wallet's balance in satoshis. */
export interface WalletBalance {
  readonly confirmed: number;
  readonly unconfirmed: number;
}

/** A transaction that pays a wallet, and spends none of its coins. */
export interface Deposit {
  readonly txid: string;
  readonly satoshis: number;
  readonly confirmations: number;
  /** The time of its block, or else of its broadcast, in Unix milliseconds. */
  readonly unixMs: number;
}

/**
 * A node's recent invoices and payments, across its restarts. Reading them takes no RPC and no
 * database access, so it neither shows in the node's traffic nor triggers an injected fault.
 */
export class NodeActivity {
  readonly invoices = new RecentRecords<InvoiceSummary>(
    ({ state }) => invoiceStates[state].isUnresolved,
  );
  readonly payments = new RecentRecords<PaymentSummary>(({ status }) => status === "IN_FLIGHT");
  /** The indexes of the payments that have succeeded, one per write. Unlike `payments`, it drops none. */
  readonly succeededPayments: number[] = [];
  /** Reads the balance from the node's latest process. */
  getBalance: (() => WalletBalance) | undefined;
  /** Reads the value of the coins that are not leased, less the unconfirmed deposits, which their senders can take back. */
  getCoinSatoshis: (() => number) | undefined;
  /** Reads a real node's side of its channels, with the HTLCs that it has offered. */
  getChannelMsat: (() => number) | undefined;
  /** Lists the latest deposits to the addresses that this process knows, newest first. */
  listDeposits: (() => readonly Deposit[]) | undefined;
}
