import type * as lnd from "@leaderlab/proto/lnd";

/** What the counterparty needs from a lab whose nodes are real programs. */
export interface RealNodes {
  /** Reads the nodes' records and channels again. Resolves with false if one does not answer. */
  refresh(): Promise<boolean>;
  /** Like `refresh`, for the app's node alone. Resolves with false if it is offline, too. */
  refreshOwnNode(): Promise<boolean>;
  /** Returns the invoices of the peer with this name. */
  getPayee(name: string): RealPayee | undefined;
  /** Whether active channels lead from one public key to another, and can each carry the amount. */
  canRoute(from: string, to: string, amountMsat: bigint): boolean;
  /** Says what lnd or the app has used that leaderlab does not know, and that no verdict may ignore. */
  describeUnknowns(): string | undefined;
}

/** The invoices of a real peer. The lab takes part in their payments, so that it can make them wait. */
export interface RealPayee {
  /** Adds an invoice that settles when it is paid, and resolves with its payment request. */
  add(terms: lnd.invoicesrpc.AddHoldInvoiceRequestInput): Promise<string>;
  settle(preimage: Buffer): Promise<void>;
  cancel(hash: string): Promise<void>;
  /** Returns an invoice of the peer in the state that it has for the counterparty. */
  amend(invoice: lnd.Invoice): lnd.Invoice;
}
