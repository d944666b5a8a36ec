import type { MissedEvent } from "@leaderlab/lnd-lightning";
import type { WithDurations } from "@leaderlab/options";
import type { LabCall } from "../logged-call.ts";
import type { EventVerdict } from "../status/judge-events.ts";

/** Options of `Counterparty.pay`. */
export interface PayOptions {
  /** The node that pays. Default: the peer that is best placed to reach the payee. */
  readonly from?: string | undefined;
  /** The amount to pay. Required unless the invoice, the offer or the LNURL fixes it. */
  readonly satoshis?: number | undefined;
  /** The amount in millisatoshis, in place of `satoshis`. */
  readonly amountMsat?: number | undefined;
  /** The TLV records of a keysend, by type, such as `{ 696969: "alice" }`. Text is sent as UTF-8. */
  readonly customRecords?: Readonly<Record<number | string, string | Uint8Array>> | undefined;
  /** How many items to buy, if an offer has a `quantity_max`. Default 1. */
  readonly quantity?: number | undefined;
  /** The payer's note to an offer. lnd keeps its first 64 bytes. */
  readonly note?: string | undefined;
  /**
   * Waits until your node serves, and pays at once. After a failover, the payment then arrives
   * before most apps have subscribed again. Default false.
   */
  readonly wait?: boolean | undefined;
  /**
   * With false, the invoice stays released until `collectPayment`: the payer has the preimage, but
   * the payee has not got the money. A hold invoice gets there when your app settles it. The payment
   * is sent in two parts, of three quarters and one quarter. It needs lnd 0.22. Default true.
   */
  readonly collect?: boolean | undefined;
}

/** A payment that has reached its payee. */
export interface Payment {
  /**
   * `held` means that a hold invoice has accepted the payment, or that it is stuck. `released` means
   * that the payer has the preimage, and the payee has yet to collect the money.
   */
  readonly status: "settled" | "held" | "released";
  readonly paymentHash: string;
  /** The preimage in hex, or null while the payment is held. */
  readonly preimage: string | null;
  readonly satoshis: number;
  /** The routing fee, or null while the payment is held. */
  readonly feeMsat: number | null;
  readonly memo: string;
  /** The node that paid, or null if the lab has no other node and the payment came from outside. */
  readonly from: string | null;
  /** The payee, or null if it runs outside this lab. */
  readonly to: string | null;
}

/** What happens when an invoice from `Counterparty.createInvoice` is paid. */
export type InvoiceOutcome = "settle" | "hold" | "fail";

/** Options of `Counterparty.createInvoice`. */
export interface InvoiceOptions {
  /** The amount. Default: none, so that the payer chooses it. */
  readonly satoshis?: number | undefined;
  /** The amount in millisatoshis, in place of `satoshis`. */
  readonly amountMsat?: number | undefined;
  /**
   * What the last hop charges for each part of the payment. The invoice is then that of a private
   * wallet behind the payee, with a route hint. Default 0.
   */
  readonly routingFeeSat?: number | undefined;
  /** The routing fee in millisatoshis, in place of `routingFeeSat`. */
  readonly routingFeeMsat?: number | undefined;
  readonly memo?: string | undefined;
  /** A SHA-256 hash in hex, which the invoice carries in place of its memo. */
  readonly descriptionHash?: string | undefined;
  /**
   * With `hold`, the payment stays in flight until `settleInvoice` or `cancelInvoice`. With `fail`,
   * the payee rejects it (`FAILURE_REASON_INCORRECT_PAYMENT_DETAILS`). Default `settle`.
   */
  readonly outcome?: InvoiceOutcome | undefined;
  /** The node that creates the invoice. Default: the first running peer. */
  readonly payee?: string | undefined;
  /** Default: lnd's, which is 24 hours. */
  readonly expirySeconds?: number | undefined;
}

/** An invoice and its current state. */
export interface Invoice {
  /** The BOLT 11 payment request. It is empty for a keysend, which has none. */
  readonly invoice: string;
  readonly paymentHash: string;
  /** The amount, or null if the payer chooses it. */
  readonly satoshis: number | null;
  readonly memo: string;
  /** The SHA-256 hash in hex that it carries in place of a memo, or null. */
  readonly descriptionHash: string | null;
  /** The node that created the invoice, or null if it is not one of the lab's running nodes. */
  readonly payee: string | null;
  /** The state at the payee. It is `unknown` if the payee cannot be asked or has no such invoice. */
  readonly state: "open" | "held" | "released" | "settled" | "canceled" | "expired" | "unknown";
}

/** A final invoice whose payment was kept released. */
export interface CollectedInvoice extends Invoice {
  /** The sum of its settled HTLCs, which is what your app should book. */
  readonly collectedSatoshis: number;
}

/** Whether a peer is running. */
export interface PeerStatus {
  readonly name: string;
  readonly isRunning: boolean;
}

/** Options of `Counterparty.calls`. */
export interface CallFilter {
  /** Only calls of this method, such as `AddInvoice` or `Lightning.AddInvoice`, in any case. */
  readonly method?: string | undefined;
  /** Only calls to this node. */
  readonly node?: string | undefined;
  /**
   * Only calls that failed, or whose payment did. `limit` then drops the most repeated ones first.
   * Default false.
   */
  readonly failed?: boolean | undefined;
  /** The maximum number of calls; the latest are returned. Default 100. */
  readonly limit?: number | undefined;
}

/**
 * Acts as everyone but your app: its customers, its suppliers and the miners. A lab and each
 * of its parts has one, and the HTTP API, the command line and the Python
 * and Go clients offer the same operations with the same results.
 *
 * An invoice may be a `lightning:` or `bitcoin:` URI, in upper case, or surrounded by whitespace.
 * Methods reject with a `CounterpartyError` that says what to do.
 *
 * @example
 * await using lab = await startLab();
 * const { preimage } = await lab.counterparty.pay(await shop.checkout());
 */
export interface Counterparty {
  /**
   * Pays an invoice from a peer. Resolves when the invoice is settled or
   * held, and rejects with a `PaymentError` whose `reason` says why the payment failed.
   *
   * @param target An invoice, a BOLT 12 offer, an LNURL or a Lightning address. Or, for a keysend,
   * a node's name or public key.
   * @example
   * await counterparty.pay("shop@localhost:3000", { satoshis: 1000 });
   * await counterparty.pay("lnd", { satoshis: 21, customRecords: { 696969: "alice" } });
   */
  pay(target: string, options?: PayOptions): Promise<Payment>;
  /**
   * Ends a payment that `pay` with `collect: false` has kept released, and resolves when its invoice
   * is final. What the payee does not collect goes back to its peer, and the channel stays open.
   *
   * @param invoice The invoice, or the payment's hash.
   * @param outcome With `all`, the default, the invoice is settled. With `part`, the smaller HTLC is
   * lost, and with `none` both are. Either cancels the invoice.
   * @example
   * await counterparty.pay(invoice, { collect: false });
   * const { collectedSatoshis } = await counterparty.collectPayment(invoice, "part");
   */
  collectPayment(invoice: string, outcome?: "all" | "part" | "none"): Promise<CollectedInvoice>;
  /**
   * Redeems an LNURL for a withdrawal: creates an invoice, by default for the largest amount, and
   * hands it to your app. Resolves when your app has paid it, or with the outcome `fail`, accepted
   * it. Rejects with a `PaymentError` if your app refuses, breaks the protocol or does not pay.
   */
  redeem(lnurl: string, options?: WithDurations<InvoiceOptions>): Promise<Invoice>;
  /** Creates an invoice for your app to pay. A lab without peers first starts one, named alice. */
  createInvoice(options?: WithDurations<InvoiceOptions>): Promise<Invoice>;
  /** Decodes an invoice, and asks its payee for its state. */
  lookupInvoice(invoice: string): Promise<Invoice>;
  /**
   * Settles an invoice that was created with the outcome `hold`, once its payment has arrived, or
   * lets a stuck payment through. For a stuck payment or a held keysend, `invoice` may be its hash.
   */
  settleInvoice(invoice: string): Promise<Invoice>;
  /**
   * Cancels an open or held invoice. A held or stuck payment fails. Given the hash of a stuck
   * payment, it fails only that payment, and the invoice can be paid again.
   */
  cancelInvoice(invoice: string): Promise<Invoice>;
  /** Makes an open invoice expire at its payee now, without moving any clock. */
  expireInvoice(invoice: string): Promise<Invoice>;
  /**
   * Makes the lab's next payment fail, whichever node sends it.
   *
   * @param reason One of lnd's failure reasons, with or without its prefix, such as `timeout` or
   * `insufficient_balance`. Default `no_route`.
   * With `stuck`, the payment stays in flight until `settleInvoice` or `cancelInvoice` releases it,
   * and the returned code is `IN_FLIGHT`.
   */
  failNextPayment(reason?: string): Promise<{ readonly code: string }>;
  /**
   * Mines blocks, one by default, and resolves with the last. `address` gets the rewards. The
   * transactions in `exclude` stay unconfirmed, and so do their descendants.
   */
  mine(
    blocks?: number,
    options?: {
      readonly address?: string | undefined;
      readonly exclude?: readonly string[] | undefined;
    },
  ): Promise<{ readonly height: number; readonly hash: string }>;
  /**
   * Sends at least 1,000 satoshis to a node or an address, and mines a block unless `confirmed` is
   * false. The same transaction also pays `outputs`, which may repeat an address. If a cluster is
   * starting or failing over, it waits for the leader.
   */
  fund(
    to: string,
    satoshis: number,
    options?: {
      readonly confirmed?: boolean | undefined;
      readonly outputs?: readonly { readonly to: string; readonly satoshis: number }[] | undefined;
    },
  ): Promise<{ readonly txid: string }>;
  /**
   * Replaces an unconfirmed transaction that `fund` or a wallet of the lab's bitcoind sent, and
   * resolves with the new txid. It mines nothing, and evicts whatever spends the old outputs.
   *
   * @param how With `bump`, the default, it pays the same outputs with a higher fee. With `redirect`,
   * the coins go back to the sender.
   * @example
   * const { txid } = await counterparty.fund(address, 50_000, { confirmed: false });
   * await counterparty.replaceTransaction(txid, "redirect");
   */
  replaceTransaction(txid: string, how?: "bump" | "redirect"): Promise<{ readonly txid: string }>;
  /**
   * Replaces the last `depth` blocks by `depth + 1` others, and resolves with the new tip. What was
   * unconfirmed stays so. It rejects if those blocks have a channel's funding, close or sweep.
   *
   * @param depth From 1, the default, to 99.
   * @param outcome What becomes of their transactions. With `reconfirm`, the default, they are in the
   * first new block that may have them. With `unconfirm`, they return to the mempool. With `drop`,
   * their senders double-spend them, and those that `replaceTransaction` cannot sign, such as your
   * node's own, return to the mempool.
   * @example
   * await counterparty.fund(address, 50_000);
   * await counterparty.reorg(1, "drop");
   */
  reorg(
    depth?: number,
    outcome?: "reconfirm" | "unconfirm" | "drop",
  ): Promise<{ readonly height: number; readonly hash: string }>;
  /** Sets the fee rate that the chain estimates from now on. */
  setFeeRate(satPerVbyte: number): Promise<{ readonly satPerVbyte: number }>;
  /** Takes a peer offline, which makes its channels inactive. Does nothing if it is stopped. */
  stopPeer(name: string): Promise<PeerStatus>;
  /** Starts a stopped peer on the same ports, and resolves when it is serving. */
  startPeer(name: string): Promise<PeerStatus>;
  /** Returns the RPC calls that the lab's nodes received from your app, oldest first. */
  calls(filter?: CallFilter): Promise<readonly LabCall[]>;
  /**
   * Returns the changes of your app's invoices, payments and deposits that no stream, lookup or list has sent
   * to it, oldest first. It waits for a leader, and gives your app at least five seconds to catch up.
   * It checks your node (the first one of a network), and not its peers.
   * The list is also empty if no app ever connected, so end a test with `assertNoMissedEvents`.
   */
  missedEvents(): Promise<readonly MissedEvent[]>;
  /**
   * Waits like `missedEvents`, and rejects if your app missed a change, or if there was none to
   * judge. Resolves with a summary of what it judged. It cannot see your app's own books.
   *
   * @example
   * await counterparty.pay(await shop.checkout());
   * await counterparty.assertNoMissedEvents();
   */
  assertNoMissedEvents(): Promise<string>;
  /** @internal Returns the verdict behind `assertNoMissedEvents`, for the HTTP API. */
  eventVerdict(): Promise<EventVerdict>;
}
