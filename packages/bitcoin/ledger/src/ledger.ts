import type { ChainBlock } from "./chain/block.ts";
import { Chain } from "./chain/chain.ts";
import { Faucet } from "./chain/faucet.ts";
import { FeeEstimator } from "./chain/fee-estimator.ts";
import { Leases } from "./chain/leases.ts";
import { LedgerError } from "./chain/ledger-error.ts";
import { NamedAccounts } from "./chain/named-accounts.ts";
import type { Transaction, TxOutput } from "./chain/transaction.ts";
import type { ChainTransaction } from "./chain/transaction-index.ts";
import type { Channel } from "./channels/channel.ts";
import { ChannelIndex } from "./channels/channel-index.ts";
import type { ChannelPolicy } from "./channels/policy.ts";
import { Sweeper } from "./contracts/sweeper.ts";
import { LedgerFunctions } from "./ledger-functions.ts";
import { type CloseRequest, Closings } from "./network/closings.ts";
import type { LedgerEvent } from "./network/events.ts";
import { Gossip, nextTimestamp } from "./network/gossip.ts";
import type { LedgerNode } from "./network/ledger-node.ts";
import { deactivateLink } from "./network/links.ts";
import { Miner } from "./network/miner.ts";
import { nodeTable } from "./network/node-table.ts";
import { Openings, type OpenOrder } from "./network/openings.ts";
import { findOutdatedChannels } from "./network/outdated-channels.ts";
import { Payments } from "./network/payments.ts";
import { Peers } from "./network/peers.ts";
import { Processes } from "./network/processes.ts";
import { ReleasedHtlcs } from "./network/released-htlcs.ts";
import { Replacements } from "./network/replacements.ts";
import { type BuildRouteRequest, buildRoute } from "./routes/build-route.ts";
import { type FoundRoute, findRoute, type RouteOrder } from "./routes/find-route.ts";
import { type RecordChange, type SavedRecord, StateRecords } from "./state/state-records.ts";
import { type StateTable, type StateTables, TrackedMap } from "./state/state-table.ts";

const blockSeconds = 600;
const noScripts: ReadonlySet<string> = new Set();

/**
 * A lab's chain and Lightning network, which simulated nodes read to serve their RPCs. It is
 * synchronous, does no I/O, and only changes when a node or a user calls it.
 */
export class Ledger extends LedgerFunctions {
  readonly chain: Chain;
  readonly payments: Payments;
  /** @internal */
  readonly released: ReleasedHtlcs;
  readonly peers = new Peers();
  /** Each node's view of the channel graph. */
  readonly gossip: Gossip;
  readonly leases: Leases;
  readonly sweeper: Sweeper;
  readonly miner: Miner;
  readonly replacements: Replacements;
  readonly fees = new FeeEstimator();
  readonly accounts: NamedAccounts = new NamedAccounts();
  /** Plain data that nodes save with the chain, keyed by their identity first. Do not mutate values. */
  readonly walletRecords: Map<string, unknown> & StateTable = new TrackedMap();
  readonly #unixNow: () => number;
  readonly #faucet: Faucet;
  readonly #openings: Openings;
  readonly #closings: Closings;
  readonly #processes: Processes;
  readonly #nodes = new Map<string, LedgerNode>();
  readonly #channels = new ChannelIndex();
  readonly #watched = new TrackedMap<Set<string>>();
  readonly #labels = new TrackedMap<string>();
  readonly #records: StateRecords;

  /** Called when a channel starts to close. */
  onClosing: (channel: Channel) => void = () => {};

  /** Called with every event for any node, whether or not it is online. */
  onEvent: (event: LedgerEvent) => void = () => {};

  /**
   * `unixNow` returns the lab's time in Unix milliseconds. `saved` restores a ledger from the
   * records that `takeChanges` returned. Its nodes are offline until they join again. Without
   * records, the chain starts with `initialBlocks` blocks.
   */
  constructor(unixNow: () => number, saved: readonly SavedRecord[] = [], initialBlocks = 100) {
    super();
    this.#unixNow = unixNow;
    this.chain = new Chain(unixNow);
    this.leases = new Leases(unixNow);
    this.#faucet = new Faucet(this.chain, (count) => this.mine(count));
    this.#processes = new Processes({
      peers: this.peers,
      channelsOf: (identity) => this.channelsOf(identity),
      emit: this.#emit,
      syncGossip: (a, b) => this.gossip.sync(a, b),
      resumeClose: (channel) => this.#closings.resume(channel),
    });
    const { getOnline, getRunning, isFrozen } = this.#processes;
    this.gossip = new Gossip({ channels: this, peers: this.peers, unixNow, getOnline });
    const deps = {
      unixNow,
      chain: this.chain,
      fees: this.fees,
      emit: this.#emit,
      emitAll: (event: LedgerEvent) => this.#emitAll(event),
      broadcast: (transaction: Transaction) => this.broadcast(transaction),
      getOnlineNode: getRunning,
    };
    this.payments = new Payments({
      ...deps,
      channels: this,
      height: () => this.chain.tip.height,
      isFrozen,
      getForwarder: (identity) => getOnline(identity)?.forwarder,
      isKept: (payee, hash) => this.released.kept.has(`${payee} ${hash}`),
      onDecided: (channel) => this.#closings.resolve(channel),
    });
    this.released = new ReleasedHtlcs({ ...deps, channels: this, payments: this.payments });
    this.#openings = new Openings({
      ...deps,
      channels: this.#channels,
      activate: (channel) => this.#processes.activate(channel),
    });
    this.sweeper = new Sweeper({ ...deps, setLabel: (...args) => this.setLabel(...args) });
    this.#closings = new Closings({
      ...deps,
      channels: this.#channels,
      sweeper: this.sweeper,
      payments: this.payments,
      getPayoutScript: (identity) => this.#nodes.get(identity)?.payoutScript ?? this.#faucet.script,
      setPolicy: (...args) => this.setPolicy(...args),
      onClosing: (channel) => this.onClosing(channel),
      hangUp: (by, peer) => this.#processes.hangUp(by, peer),
    });
    const mining = { ...deps, channels: this.#channels, faucet: this.#faucet };
    this.replacements = new Replacements(mining);
    const { sweeper, replacements } = this;
    this.miner = new Miner({ ...mining, sweeper, replacements, onBlock: this.#confirm });
    this.#records = new StateRecords(this.#listTables());
    if (saved.length > 0) this.#records.restore(saved);
    else if (initialBlocks !== 0) this.chain.mine(initialBlocks, this.#faucet.script, blockSeconds);
  }

  /** Returns the records of saved state that changed since the last call. At first that is all. */
  takeChanges(): readonly RecordChange[] {
    return this.#records.takeChanges();
  }

  /** All nodes that have ever joined. */
  get nodes(): readonly LedgerNode[] {
    return [...this.#nodes.values()];
  }

  nodeOf(identity: string): LedgerNode | undefined {
    return this.#nodes.get(identity);
  }

  isOnline(identity: string): boolean {
    return this.#processes.getOnline(identity) !== undefined;
  }

  get channels(): readonly Channel[] {
    return this.#channels.all;
  }

  channelsOf(identity: string): readonly Channel[] {
    return this.#channels.byNode(identity);
  }

  /** Returns the channels that a transaction opens or closes. */
  channelsIn(txid: string): readonly Channel[] {
    return this.#channels.byTransaction(txid);
  }

  channelAt(point: string): Channel | undefined {
    return this.#channels.byPoint(point);
  }

  channelOf(id: string): Channel | undefined {
    return this.#channels.byId(id);
  }

  /** Returns a node's label for a transaction, or an empty string. */
  labelOf(identity: string, txid: string): string {
    return this.#labels.get(`${identity} ${txid}`) ?? "";
  }

  setLabel(identity: string, txid: string, label: string): void {
    this.#labels.set(`${identity} ${txid}`, label);
  }

  /** Returns the watch-only scripts that a node has imported. */
  watchedBy(identity: string): ReadonlySet<string> {
    return this.#watched.get(identity) ?? noScripts;
  }

  watchScript(identity: string, script: string): void {
    this.#watched.set(identity, (this.#watched.get(identity) ?? new Set<string>()).add(script));
  }

  /** Broadcasts a node announcement. */
  announce(identity: string): void {
    this.#emitAll({ kind: "graph", change: { kind: "node", identity } });
  }

  /** Whether `node` is the process currently online under its key, and has not been replaced. */
  isConnected(node: LedgerNode): boolean {
    return this.#processes.getOnline(node.identity) === node;
  }

  /**
   * Brings a node online, replacing any process with the same key. Returns a function that takes it
   * offline.
   *
   * As with lnd's data loss protection, peers force close the channels for which the node's database
   * was rolled back. A replaced process can join again safely, because lnd reloads its channels from
   * the database for each connection.
   */
  join(node: LedgerNode): () => void {
    const { identity } = node;
    const isStarting = !this.#processes.all.has(node);
    this.#processes.add(node);
    this.#nodes.set(identity, node);
    this.announce(identity);
    if (!(isStarting && node.dialsLater)) this.#processes.reconnect(identity);
    const outdated = isStarting ? findOutdatedChannels(node, this.channelsOf(identity)) : [];
    for (const channel of outdated) this.closeOutdated(channel, identity);
    this.payments.resumeBlocked();
    return () => this.#processes.remove(node);
  }

  /** @internal Restores a node's missing connections, and passes on the results that were waiting. */
  reconnect(identity: string): void {
    this.#processes.reconnect(identity);
    this.payments.resumeBlocked();
  }

  /** @internal Makes the peer force close a channel for which `side` has stored an outdated state. */
  closeOutdated(channel: Channel, side: string): void {
    this.#closings.recover(channel, side);
  }

  /**
   * Connects two nodes, or returns false if they already are. Throws if either is offline. Unless
   * the connection is persistent or they have a channel, they do not reconnect after a restart.
   */
  connect(from: string, to: string, isPersistent = true): boolean {
    if (from === to) throw new LedgerError("samePeers");
    for (const id of [from, to]) {
      if (!this.isOnline(id)) throw new LedgerError("unknownNode", id);
    }
    if (!this.peers.connect(from, to, isPersistent)) return false;
    this.#processes.onConnected(from, to);
    this.payments.resumeBlocked();
    return true;
  }

  disconnect(from: string, to: string): void {
    this.peers.disconnect(from, to);
    this.#processes.hangUp(from, to);
  }

  /** Adds a transaction to the mempool and notifies all nodes. Throws if it is invalid. */
  broadcast(transaction: Transaction): ChainTransaction {
    const existing = this.chain.transaction(transaction.txid);
    if (existing !== undefined) return existing;
    const accepted = this.chain.broadcast(transaction);
    this.#emitAll({ kind: "transaction", transaction: accepted });
    return accepted;
  }

  /** Pays satoshis from the faucet to a script, and mines a block to confirm the payment. */
  fund(script: string, amount: bigint): ChainTransaction {
    const transaction = this.deposit(script, amount);
    this.mine(1);
    return transaction;
  }

  /** Like `fund`, but leaves the payment unconfirmed in the mempool. It may have further outputs. */
  deposit(script: string, amount: bigint, others: readonly TxOutput[] = []): ChainTransaction {
    const transaction = this.#faucet.pay([{ amount, script }, ...others]);
    this.#emitAll({ kind: "transaction", transaction });
    return transaction;
  }

  /**
   * Mines blocks. The rewards go to `script`, where they mature after 100 confirmations, or by
   * default to the faucet. Throws a LedgerError if `count` is out of range.
   */
  mine(count: number, script?: string): readonly ChainBlock[] {
    return [...this.miner.mineInSteps(count, script)];
  }

  /** Opens a channel, which becomes usable once its funding confirms. Throws a LedgerError. */
  openChannel(order: OpenOrder): Channel {
    return this.#openings.open(order);
  }

  /**
   * Closes a channel cooperatively or by force, and returns the closing transaction. If the sides
   * cannot agree on a fee, it throws a LedgerError, and they close at the estimate once they reconnect.
   */
  closeChannel(order: CloseRequest): Transaction {
    return this.#closings.close(order);
  }

  /** Makes a channel unusable, because its peer rejects the close that `by` keeps asking for. */
  stallClose(channel: Channel, by: string): void {
    channel.edit().hasStalledClose = true;
    deactivateLink(channel, by, this.#emit);
  }

  /** Makes one side forget a channel without closing it. The other side sees it as inactive. */
  abandonChannel(channel: Channel, by: string): void {
    deactivateLink(channel, by, this.#emit);
    channel.edit(channel.lostBy).add(by);
    channel.edit(channel.abandonedAt).set(by, this.chain.tip.height);
    this.#channels.removeFromNode(channel, by);
    this.#processes.getOnline(by)?.onEvent({ kind: "channel", change: "CLOSED_CHANNEL", channel });
    this.#emit(by, { kind: "backup" });
  }

  /** Makes the peer force close a channel that `side` lost. Returns false if it was not lost. */
  restoreChannel(channel: Channel, side: string): boolean {
    if (!channel.edit(channel.lostBy).delete(side)) return false;
    if (channel.edit(channel.abandonedAt).delete(side)) this.#channels.addToNode(channel, side);
    this.#closings.recover(channel, side);
    return true;
  }

  /** Delivers a custom message to a peer. Returns false if the two are not connected. */
  sendMessage(from: string, to: string, type: number, data: Uint8Array): boolean {
    if (!this.peers.has(from, to)) return false;
    this.#emit(to, { kind: "message", from, type, data });
    return true;
  }

  /** Records that a node has persisted a channel's state. */
  noteSaved(identity: string, channel: Channel, updates: number): void {
    channel.edit(channel.saved).set(identity, Math.max(updates, channel.saved.get(identity) ?? 0));
  }

  setPolicy(channel: Channel, from: string, policy: Omit<ChannelPolicy, "updatedAt">): void {
    const updatedAt = nextTimestamp(this.#unixNow(), channel.policies.get(from));
    channel.edit(channel.policies).set(from, { ...policy, updatedAt });
    this.#emitAll({ kind: "graph", change: { kind: "policy", channel, from } });
  }

  findRoute(order: RouteOrder): FoundRoute {
    return findRoute(this.gossip.viewOf(order.viewer ?? order.from), order);
  }

  buildRoute(order: BuildRouteRequest): ReturnType<typeof buildRoute> {
    return buildRoute(this.gossip.viewOf(order.viewer ?? order.from), order);
  }

  #listTables(): StateTables {
    return {
      ...this.chain.stateTables(),
      ...this.leases.stateTables(),
      ...this.peers.stateTables(),
      ...this.gossip.stateTables(),
      ...this.#channels.stateTables(),
      ...this.payments.stateTables(),
      keptPayments: this.released.kept,
      ...this.fees.stateTables(),
      nodes: nodeTable(this.#nodes),
      ...this.sweeper.stateTables(),
      ...this.accounts.stateTables(),
      watchedScripts: this.#watched,
      labels: this.#labels,
      wallets: this.walletRecords,
    };
  }

  /** Applies a new block to the channels. */
  readonly #confirm = (block: ChainBlock): void => {
    for (const channel of this.#channels.unsettled) {
      this.#openings.confirm(channel, block);
      this.#closings.confirm(channel, block);
      this.#channels.untrackIfSettled(channel);
    }
    this.#closings.closeExpired(block.height);
    this.sweeper.onBlock();
  };

  readonly #emit = (to: string, event: LedgerEvent): void => {
    if (event.kind === "channel" && event.channel.abandonedAt.has(to)) return;
    this.onEvent(event);
    if (event.kind === "graph") this.gossip.publish(event.change);
    else this.#processes.getOnline(to)?.onEvent(event);
  };

  #emitAll(event: LedgerEvent): void {
    this.onEvent(event);
    if (event.kind === "graph") this.gossip.publish(event.change);
    else for (const node of this.#processes.all) node.onEvent(event);
  }
}
