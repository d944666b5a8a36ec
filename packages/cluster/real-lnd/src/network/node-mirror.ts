import type { Clock } from "@leaderlab/clock";
import { type Deposit, invoiceStates, type LightningNetwork } from "@leaderlab/lnd-lightning";
import * as lnd from "@leaderlab/proto/lnd";
import type { NodeSession } from "../node/relayed-process.ts";
import { RealRunError } from "../programs/real-run-error.ts";
import { coalesce } from "./coalesce.ts";
import { ignoreRpcError, NodeClient } from "./node-client.ts";
import { NodeRecords, type RecordListener } from "./node-records.ts";
import type { ObservedGraph } from "./observed-graph.ts";

/** How many open invoices have a stream of their own. Changes of older ones show at the next refresh. */
const maxFollowed = 200;
const pageSize = 1000;
const maxDeposits = 100;
/** How long a refresh waits for further events. */
const refreshDelayMs = 250;

const { lightning: rpc, router, invoices } = lnd;

export interface NodeMirrorOptions extends RecordListener {
  readonly name: string;
  readonly isPeer: boolean;
  readonly clock: Clock;
  readonly lightning: LightningNetwork;
  readonly graph: ObservedGraph;
  getPeerAddress(): string;
}

/** Keeps the lab's copy of a real node's records, funds and channels up to date. */
export class NodeMirror {
  readonly name: string;
  readonly isPeer: boolean;
  readonly client: NodeClient;
  readonly records: NodeRecords;
  readonly getPeerAddress: () => string;
  /** Empty until the node has served. */
  pubkey = "";
  /** Amends an invoice as lnd reports it. */
  amend = (invoice: lnd.Invoice) => invoice;
  /** The held invoices that have a field which leaderlab does not know, and which may change their meaning. */
  readonly unclearInvoices = new Set<string>();
  /** Reads the node's state again. Resolves with false if it is offline, or does not answer. */
  readonly refresh = coalesce(() =>
    this.#read()
      .then(() => true, ignoreRpcError)
      .then(Boolean),
  );
  /** Fetches the payments created since the last refresh. */
  readonly refreshPayments = coalesce(() => this.#readPayments().catch(ignoreRpcError));
  readonly #options: NodeMirrorOptions;
  readonly #followed = new Map<string, AbortController>();
  /** The latest AMP invoices. Each event lists only one payment's HTLCs, so a refresh looks them up. */
  readonly #ampInvoices = new Set<string>();
  readonly #listed = { invoices: "0", payments: "0" };
  /** The balance of the node's channels, less `records.netMsat`. */
  #baseMsat = 0;
  #channelPoints = "";
  #isRefreshDue = false;
  /** The height and balances at which the deposits were listed. Undefined if a transaction has arrived since. */
  #depositsKey: string | undefined;
  /** What unconfirmed deposits have added to the wallet's balance. */
  #pendingSatoshis = 0;

  constructor(options: NodeMirrorOptions) {
    this.name = options.name;
    this.isPeer = options.isPeer;
    this.getPeerAddress = options.getPeerAddress;
    this.client = new NodeClient(options.clock);
    this.#options = options;
    this.records = new NodeRecords(options.name, {
      onUnknown: options.onUnknown,
      onInvoice: (invoice) => {
        if (invoiceStates[invoice.state].isFinal) this.#unfollow(invoice.hash);
        else this.follow(invoice.hash);
        if (invoice.state !== "ACCEPTED") this.unclearInvoices.delete(invoice.hash);
        if (invoice.state !== "OPEN") this.#scheduleRefresh();
        options.onInvoice(invoice);
      },
      onPayment: (payment) => {
        this.#scheduleRefresh();
        options.onPayment(payment);
      },
    });
    // A payment counts as soon as lnd reports it, which is before the channel's balance shows it.
    this.records.activity.getChannelMsat = () => this.#baseMsat + this.records.netMsat;
  }

  /** Subscribes to a serving process's events. Rejects if lnd lacks a required service. */
  async attach(session: NodeSession): Promise<void> {
    const { client, records } = this;
    const { lightning, graph } = this.#options;
    client.session = session;
    if (this.pubkey === "") await this.#identify();
    records.deliveries = lightning.deliveries?.open(this.pubkey);
    records.deliveries?.noteServing(session.signal);
    session.signal.addEventListener("abort", () => graph.noteOffline(this.pubkey));
    void client.follow(rpc.methods.SubscribeInvoices, {}, (invoice) => {
      this.noteInvoice(invoice);
      if (invoice.is_amp) this.#scheduleRefresh();
    });
    void client.follow(router.methods.TrackPayments, {}, (each) => records.notePayment(each));
    void client.follow(rpc.methods.SubscribeChannelEvents, {}, () => this.#scheduleRefresh());
    void client.follow(rpc.methods.SubscribeTransactions, {}, () => {
      this.#depositsKey = undefined;
      this.#scheduleRefresh();
    });
    const followed = [...this.#followed.keys()];
    this.#followed.clear();
    for (const hash of followed) this.follow(hash);
    await this.refresh();
  }

  noteInvoice(invoice: lnd.Invoice): void {
    if (invoice.is_amp) this.#ampInvoices.add(invoice.r_hash.toString("hex"));
    if (this.#ampInvoices.size > maxFollowed)
      this.#ampInvoices.delete(this.#ampInvoices.values().next().value ?? "");
    this.records.noteInvoice(this.amend(invoice));
  }

  /** Reports each change of an invoice at once. lnd's stream of all invoices leaves some out. */
  follow(hash: string): void {
    if (this.#followed.has(hash)) return;
    const controller = new AbortController();
    this.#followed.set(hash, controller);
    if (this.#followed.size > maxFollowed) this.#unfollow(this.#followed.keys().next().value ?? "");
    if (this.client.session?.signal.aborted !== false) return;
    const request = { r_hash: Buffer.from(hash, "hex") };
    const listener = (invoice: lnd.Invoice) => this.noteInvoice(invoice);
    void this.client.follow(
      invoices.methods.SubscribeSingleInvoice,
      request,
      listener,
      controller.signal,
    );
  }

  /** Reads an invoice. Resolves with undefined if the node is offline, or has no such invoice. */
  async lookUp(hash: string): Promise<lnd.Invoice | undefined> {
    const { LookupInvoice } = rpc.methods;
    let receivedBytes = 0;
    const decodeResponse = (bytes: Buffer) => {
      receivedBytes = bytes.length;
      return LookupInvoice.decodeResponse(bytes);
    };
    const method: typeof LookupInvoice = { ...LookupInvoice, decodeResponse };
    const invoice = await this.client
      .call(method, { r_hash: Buffer.from(hash, "hex") })
      .catch(ignoreRpcError);
    if (invoice === undefined) return undefined;
    this.noteInvoice(invoice);
    const isHeld = invoice.state === "ACCEPTED" && !invoice.preimage_released;
    // Decoding drops unknown fields, so the invoice then encodes to fewer bytes.
    const hasUnknownField =
      isHeld && LookupInvoice.encodeResponse(invoice as lnd.InvoiceInput).length < receivedBytes;
    if (hasUnknownField) this.unclearInvoices.add(hash);
    else this.unclearInvoices.delete(hash);
    return this.amend(invoice);
  }

  #unfollow(hash: string): void {
    this.#followed.get(hash)?.abort();
    this.#followed.delete(hash);
  }

  #scheduleRefresh(): void {
    if (this.#isRefreshDue) return;
    this.#isRefreshDue = true;
    this.#options.clock.setTimer(refreshDelayMs, () => {
      this.#isRefreshDue = false;
      void this.refresh();
    });
  }

  async #identify(): Promise<void> {
    const { client } = this;
    const query = { payment_hash: Buffer.alloc(32) };
    const error = await client
      .call(invoices.methods.LookupInvoiceV2, query)
      .catch((error) => error);
    if (error?.code === "UNIMPLEMENTED") {
      throw new RealRunError(
        "this lnd has no Invoices service. Use a release build, or build it with the tag invoicesrpc",
      );
    }
    this.pubkey = (await client.call(rpc.methods.GetInfo, {})).identity_pubkey;
    this.#options.lightning.activity?.set(this.pubkey, this.records.activity);
  }

  async #read(): Promise<void> {
    const { client, records } = this;
    const netMsat = records.netMsat;
    const [{ channels }, pending, balance, wallet, { peers }] = await Promise.all([
      client.call(rpc.methods.ListChannels, {}),
      client.call(rpc.methods.PendingChannels, {}),
      client.call(rpc.methods.ChannelBalance, {}),
      client.call(rpc.methods.WalletBalance, {}),
      client.call(rpc.methods.ListPeers, {}),
    ]);
    const incoming = channels.flatMap(({ pending_htlcs }) =>
      pending_htlcs.flatMap((htlc) => (htlc.incoming ? htlc.hash_lock.toString("hex") : [])),
    );
    const hashes = new Set([
      ...incoming,
      ...this.#ampInvoices,
      ...records.unresolvedInvoices.map(({ hash }) => hash),
    ]);
    await Promise.all([
      this.#readInvoices(),
      this.#readPayments(),
      this.#readDeposits(wallet),
      ...records.paymentsInFlight.map(({ reportedIndex }) =>
        this.#listPayments(String(reportedIndex - 1), 1),
      ),
      ...[...hashes].map((hash) => this.lookUp(hash)),
    ]);
    const confirmed = Number(wallet.confirmed_balance);
    const unconfirmed = Number(wallet.unconfirmed_balance);
    const coinSatoshis = confirmed + unconfirmed - this.#pendingSatoshis;
    records.activity.getBalance = () => ({ confirmed, unconfirmed });
    records.activity.getCoinSatoshis = () => coinSatoshis;
    this.#measureChannels(
      balance,
      [...channels, ...pending.pending_open_channels.flatMap(({ channel }) => channel ?? [])],
      netMsat,
    );
    const report = { channels, pending, peers: peers.map(({ pub_key }) => pub_key) };
    if (client.isOnline) this.#options.graph.update(this.pubkey, report);
  }

  /**
   * Takes the balance that lnd reports, which also has forwarding fees. While a payment is under way,
   * the balance and the records disagree, so the last measurement stays unless a channel has changed.
   */
  #measureChannels(
    balance: lnd.ChannelBalanceResponse,
    channels: readonly { channel_point: string }[],
    netBeforeMsat: number,
  ): void {
    const { records } = this;
    const toMsat = (amount: lnd.Amount | null) => Number(amount?.msat ?? 0);
    const outgoingMsat = toMsat(balance.unsettled_remote_balance);
    const isQuiet =
      outgoingMsat + toMsat(balance.unsettled_local_balance) === 0 &&
      records.netMsat === netBeforeMsat &&
      records.unresolvedInvoices.length + records.paymentsInFlight.length === 0;
    const points = channels.map(({ channel_point }) => channel_point).join();
    if (!isQuiet && points === this.#channelPoints) return;
    this.#channelPoints = points;
    const ownMsat = toMsat(balance.local_balance) + toMsat(balance.pending_open_local_balance);
    this.#baseMsat = ownMsat + outgoingMsat - netBeforeMsat;
  }

  async #readInvoices(): Promise<void> {
    for (let count = pageSize; count === pageSize;) {
      const request = { index_offset: this.#listed.invoices, num_max_invoices: pageSize };
      const page = await this.client.call(rpc.methods.ListInvoices, request);
      for (const invoice of page.invoices) this.noteInvoice(invoice);
      count = page.invoices.length;
      if (count > 0) this.#listed.invoices = page.last_index_offset;
    }
  }

  async #readPayments(): Promise<void> {
    for (let count = pageSize; count === pageSize;) {
      const page = await this.#listPayments(this.#listed.payments, pageSize);
      count = page.payments.length;
      // The last one is read again, because on SQLite its retry has the same index.
      if (count > 0) this.#listed.payments = String(Number(page.last_index_offset) - 1);
    }
  }

  async #listPayments(offset: string, count: number): Promise<lnd.ListPaymentsResponse> {
    const request = { index_offset: offset, max_payments: count, include_incomplete: true };
    const page = await this.client.call(rpc.methods.ListPayments, request);
    for (const payment of page.payments) this.records.notePayment(payment);
    return page;
  }

  async #readDeposits(wallet: lnd.WalletBalanceResponse): Promise<void> {
    const { height } = this.#options.graph.chain.tip;
    const log = this.records.deliveries?.deposits;
    const key = `${height} ${wallet.confirmed_balance} ${wallet.unconfirmed_balance}`;
    // The app may have seen a block before the lab has.
    if (this.#depositsKey === key && !log?.addresses.size) return;
    const { transactions } = await this.client.call(rpc.methods.GetTransactions, {
      end_height: -1,
    });
    const received = transactions.filter(
      ({ previous_outpoints }) => !previous_outpoints.some((each) => each.is_our_output),
    );
    const mined = transactions.find(({ num_confirmations }) => num_confirmations > 0);
    const walletHeight = mined ? mined.block_height + mined.num_confirmations - 1 : height;
    log?.noteChain(walletHeight, received.filter(isConfirmedDeposit).map(toConfirmedDeposit));
    const deposits = received
      .map(toDeposit)
      .sort((a, b) => a.confirmations - b.confirmations || b.unixMs - a.unixMs)
      .slice(0, maxDeposits);
    this.#pendingSatoshis = await this.#sumPending(received, transactions);
    this.#depositsKey = key;
    this.records.activity.listDeposits = () => deposits;
  }

  /** Since 0.22, the wallet lists a deposit that has a rival, but leaves its outputs out of the balance. */
  async #sumPending(deposits: readonly lnd.Transaction[], all: readonly lnd.Transaction[]) {
    const pending = deposits.filter((each) => each.num_confirmations === 0 && !isFromChannel(each));
    if (pending.length === 0) return 0;
    const { utxos } = await this.client.call(rpc.methods.ListUnspent, { max_confs: 2 ** 31 - 1 });
    const counted = new Set([
      ...utxos.map(({ outpoint }) => `${outpoint?.txid_str}:${outpoint?.output_index}`),
      ...all.flatMap(({ previous_outpoints }) =>
        previous_outpoints.flatMap(({ outpoint, is_our_output }) =>
          is_our_output ? outpoint : [],
        ),
      ),
    ]);
    return pending
      .flatMap(({ tx_hash, output_details }) =>
        output_details.filter(({ output_index }) => counted.has(`${tx_hash}:${output_index}`)),
      )
      .reduce((total, { amount }) => total + Number(amount), 0);
  }
}

/** Whether lnd has labeled a transaction as a close or a sweep. */
function isFromChannel({ label }: lnd.Transaction): boolean {
  return /^0:(closechannel|sweep)/.test(label);
}

/** Leaves out block rewards, closes and sweeps. */
function isConfirmedDeposit(transaction: lnd.Transaction) {
  const { num_confirmations, previous_outpoints } = transaction;
  const isReward = previous_outpoints.some(({ outpoint }) => /^0{64}:/.test(outpoint));
  return num_confirmations > 0 && !isReward && !isFromChannel(transaction);
}

function toConfirmedDeposit({
  tx_hash,
  block_height,
  raw_tx_hex,
  output_details,
}: lnd.Transaction) {
  const outputs = output_details.map(({ address, amount }) => ({
    address,
    satoshis: Number(amount),
  }));
  return { txid: tx_hash, height: block_height, raw: Buffer.from(raw_tx_hex, "hex"), outputs };
}

function toDeposit({ tx_hash, amount, num_confirmations, time_stamp }: lnd.Transaction): Deposit {
  return {
    txid: tx_hash,
    satoshis: Number(amount),
    confirmations: num_confirmations,
    unixMs: 1000 * Number(time_stamp),
  };
}
