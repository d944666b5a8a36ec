import { type ChainBlock, encodeBlock } from "./chain/block.ts";
import { Chain, type ChainTransaction } from "./chain/chain.ts";
import { createPsbt, finalizePsbt, fundPsbt, readPsbt, signPsbt } from "./chain/psbt.ts";
import { type SpendOrder, selectCoins, spend, spendInSteps } from "./chain/spend.ts";
import {
  findUnsignedInput,
  pointText,
  readTransaction,
  type Transaction,
  type TxOutput,
} from "./chain/transaction.ts";
import type { Channel } from "./channels/channel.ts";
import { ChannelIndex } from "./channels/channel-index.ts";
import { type CommitmentType, commitmentFormats, defaultLimits } from "./channels/channel-terms.ts";
import { channelKeys } from "./channels/channel-transactions.ts";
import { type CloseOrder, Closings } from "./channels/closings.ts";
import { Openings, type OpenOrder } from "./channels/openings.ts";
import { OutdatedChannels } from "./channels/outdated-channels.ts";
import type { LedgerEvent } from "./events.ts";
import { Faucet } from "./faucet.ts";
import { Leases } from "./leases.ts";
import { LedgerError } from "./ledger-error.ts";
import type { LedgerNode } from "./ledger-node.ts";
import { Payments } from "./payments.ts";
import { Peers } from "./peers.ts";
import { buildRoute, type FixedRouteOrder } from "./routes/build-route.ts";
import { type FoundRoute, findRoute, type RouteOrder } from "./routes/find-route.ts";
import type { ChannelPolicy } from "./routes/policy.ts";

const firstBlocks = 100;
const blockSeconds = 600;

/**
 * A lab's chain and Lightning network: blocks, coins, peers, channels, payments. Synchronous and without I/O: all that
 * nodes answer is a view of it, and everything happens when a node or a user asks for it.
 *
 *     nodes ──► open, pay, close ──► channels ──► transactions ──► chain ◄── mine, fund ◄── users
 *       ▲                                │                           │
 *       └───────────── events ◄──────────┴───────────────────────────┘
 */
export class Ledger {
  readonly chain: Chain;
  readonly payments: Payments;
  readonly peers = new Peers();
  readonly leases: Leases;
  readonly #unixNow: () => number;
  readonly #faucet: Faucet;
  readonly #openings: Openings;
  readonly #closings: Closings;
  readonly #online = new Map<string, LedgerNode>();
  readonly #known = new Map<string, LedgerNode>();
  readonly #channels = new ChannelIndex();
  readonly #watched = new Map<string, Set<string>>();
  readonly #labels = new Map<string, string>();
  readonly #outdated = new OutdatedChannels();

  /** Called with each channel that begins to close. */
  onClosing: (channel: Channel) => void = () => {};

  /** Called with each event for any node, online or not. */
  onEvent: (event: LedgerEvent) => void = () => {};

  /** `unixNow` is the lab's time in Unix milliseconds. */
  constructor(unixNow: () => number) {
    this.#unixNow = unixNow;
    this.chain = new Chain(unixNow);
    this.leases = new Leases(unixNow);
    this.#faucet = new Faucet(this.chain);
    const emit = (to: string, event: LedgerEvent) => this.#emit(to, event);
    this.payments = new Payments({
      unixNow,
      emit,
      channels: this,
      height: () => this.chain.tip.height,
      forwarderOf: (identity) => this.#online.get(identity)?.forwarder,
    });
    this.#openings = new Openings({
      chain: this.chain,
      channels: this.#channels,
      peers: this.peers,
      unixNow,
      emit,
      emitAll: (event) => this.#emitAll(event),
      broadcast: (transaction) => this.broadcast(transaction),
      activate: (channel) => this.#activate(channel),
    });
    this.#closings = new Closings({
      emit,
      payments: this.payments,
      broadcast: (transaction) => this.broadcast(transaction),
      setLabel: (identity, txid, label) => this.setLabel(identity, txid, label),
      payoutOf: (identity) => this.#known.get(identity)?.payoutScript ?? this.#faucet.script,
      emitAll: (event) => this.#emitAll(event),
    });
    this.chain.mine(firstBlocks, this.#faucet.script, blockSeconds);
  }

  /** Everyone who was ever on the network. */
  get nodes(): readonly LedgerNode[] {
    return [...this.#known.values()];
  }

  nodeOf(identity: string): LedgerNode | undefined {
    return this.#known.get(identity);
  }

  isOnline(identity: string): boolean {
    return this.#online.has(identity);
  }

  get channels(): readonly Channel[] {
    return this.#channels.all;
  }

  channelsOf(identity: string): readonly Channel[] {
    return this.#channels.of(identity);
  }

  /** The channels that a transaction opens or closes. */
  channelsIn(txid: string): readonly Channel[] {
    return this.#channels.in(txid);
  }

  channelAt(point: string): Channel | undefined {
    return this.#channels.at(point);
  }

  channelOf(id: string): Channel | undefined {
    return this.#channels.withId(id);
  }

  /** Builds and signs a transaction from a wallet's coins. Throws a LedgerError when they do not suffice. */
  spend(order: SpendOrder): Transaction {
    return spend(order);
  }

  /** The same in steps, for a caller that does something else between two. */
  readonly spendInSteps = spendInSteps;

  // For nodes, which import only types from this package: it is loaded when a lab has a chain.
  readonly selectCoins = selectCoins;
  readonly findUnsignedInput = findUnsignedInput;
  readonly defaultLimits = defaultLimits;
  readonly commitmentFormats = commitmentFormats;

  /** Reads a transaction's bytes. Throws an Error when they are none. */
  read(raw: Uint8Array): Transaction {
    return readTransaction(raw);
  }

  /** Partially signed transactions. */
  readonly psbt = {
    create: createPsbt,
    fund: fundPsbt,
    read: readPsbt,
    sign: signPsbt,
    finalize: finalizePsbt,
  };

  /** A block's bytes. */
  encode(block: ChainBlock): Uint8Array {
    return encodeBlock(block);
  }

  /** What a node has written to a transaction; empty for nothing. */
  labelOf(identity: string, txid: string): string {
    return this.#labels.get(`${identity} ${txid}`) ?? "";
  }

  setLabel(identity: string, txid: string, label: string): void {
    this.#labels.set(`${identity} ${txid}`, label);
  }

  /** The scripts that a node has imported into its wallet. */
  watchedBy(identity: string): Set<string> {
    const scripts = this.#watched.get(identity) ?? new Set<string>();
    this.#watched.set(identity, scripts);
    return scripts;
  }

  /** Sends a node's announcement to all nodes. */
  announce(identity: string): void {
    this.#emitAll({ kind: "graph", change: { kind: "node", identity } });
  }

  /** Whether this process has the connections to its peers, and not another one with the same key. */
  isConnected(node: LedgerNode): boolean {
    return this.#online.get(node.identity) === node;
  }

  /**
   * Brings a node onto the network, in place of one with the same key; the returned function takes it off again. Peers
   * close the channels of which it has an old copy, as lnd does after a loss of data: because another process has used
   * them meanwhile, or because its database was put back to an earlier state.
   */
  join(node: LedgerNode): () => void {
    const { identity } = node;
    const replaced = this.#online.get(identity);
    if (replaced !== undefined) {
      this.#outdated.noteReplaced(replaced, this.channelsOf(identity));
      this.#leave(identity);
    }
    const isNew = !this.#known.has(identity);
    this.#online.set(identity, node);
    this.#known.set(identity, node);
    if (isNew) this.announce(identity);
    for (const peer of this.peers.comeBack(identity, (one) => this.#online.has(one))) {
      this.#meet(identity, peer);
    }
    this.#closeOutdated(node);
    return () => {
      if (this.#online.get(identity) === node) this.#leave(identity);
    };
  }

  /** Connects two nodes; returns false when they are connected. Throws a LedgerError when one is not there. */
  connect(from: string, to: string): boolean {
    if (from === to) throw new LedgerError("samePeers");
    for (const one of [from, to]) {
      if (!this.#online.has(one)) throw new LedgerError("unknownNode", one);
    }
    if (!this.peers.connect(from, to)) return false;
    this.#meet(from, to);
    return true;
  }

  disconnect(from: string, to: string): void {
    this.peers.disconnect(from, to);
    this.#part(from, to);
    this.#emit(from, { kind: "peer", identity: to, isOnline: false });
  }

  /** Takes a transaction, and tells everyone. Throws a LedgerError. */
  broadcast(transaction: Transaction): ChainTransaction {
    const known = this.chain.transaction(transaction.txid);
    if (known !== undefined) return known;
    const seen = this.chain.broadcast(transaction);
    this.#emitAll({ kind: "transaction", transaction: seen });
    return seen;
  }

  /** Pays satoshis from the faucet to a script, and finds a block with them. */
  fund(script: string, amount: bigint): ChainTransaction {
    const paid = this.#faucet.pay(script, amount);
    this.#emitAll({ kind: "transaction", transaction: paid });
    this.mine(1);
    return paid;
  }

  /** Finds blocks. Throws a LedgerError for a number that is not possible. */
  mine(count: number): readonly ChainBlock[] {
    return [...this.mineInSteps(count)];
  }

  /** The same, with a step for each block. */
  *mineInSteps(count: number): Generator<ChainBlock, void> {
    this.chain.check(count);
    for (let found = 0; found < count; found += 1) {
      const [block] = this.chain.mine(1, this.#faucet.script);
      this.#confirm(block as ChainBlock);
      yield block as ChainBlock;
    }
  }

  /** The output that funds a channel. */
  fundingOf(pendingId: string, capacity: bigint, commitment: CommitmentType = "ANCHORS"): TxOutput {
    return { amount: capacity, script: channelKeys({ pendingId, commitment }).fundingScript };
  }

  /** Opens a channel: it can be used when its funding is confirmed. Throws a LedgerError. */
  openChannel(order: OpenOrder): Channel {
    return this.#openings.open(order);
  }

  /** Closes a channel, together with its other side or alone; returns the closing transaction. */
  closeChannel(order: CloseOrder): Transaction {
    const { point } = order.channel.terms;
    if (!this.chain.outputOf(point)) throw new LedgerError("missingInput", pointText(point));
    const transaction = this.#closings.close(order);
    this.#channels.noteClosing(order.channel, transaction.txid);
    this.onClosing(order.channel);
    return transaction;
  }

  /** One side forgets a channel without closing it; the other side keeps it, inactive. */
  abandonChannel(channel: Channel, by: string): void {
    this.#deactivate(channel, by);
    channel.lostBy.add(by);
    channel.abandonedAt.set(by, this.chain.tip.height);
    this.#channels.hide(channel, by);
    this.#online.get(by)?.onEvent({ kind: "channel", change: "CLOSED_CHANNEL", channel });
    this.#emit(by, { kind: "backup" });
  }

  /** Makes the peer force close a channel that a side has lost; returns false when it has not lost it. */
  restoreChannel(channel: Channel, side: string): boolean {
    if (!channel.lostBy.delete(side)) return false;
    if (channel.abandonedAt.delete(side)) this.#channels.show(channel, side);
    if (channel.closing === undefined && this.chain.transaction(channel.terms.point.txid)) {
      this.closeChannel({ channel, by: channel.peerOf(side), isForced: true, satPerVbyte: 1n });
    }
    return true;
  }

  /** Brings a message from one peer to another; returns false when they are not connected. */
  sendMessage(from: string, to: string, type: number, data: Uint8Array): boolean {
    if (!this.peers.has(from, to)) return false;
    this.#emit(to, { kind: "message", from, type, data });
    return true;
  }

  /** A node has a channel's state in its database. */
  noteSaved(identity: string, channel: Channel, updates: number): void {
    channel.saved.set(identity, Math.max(updates, channel.saved.get(identity) ?? 0));
  }

  setPolicy(channel: Channel, from: string, policy: Omit<ChannelPolicy, "updatedAt">): void {
    channel.policies.set(from, { ...policy, updatedAt: Math.floor(this.#unixNow() / 1000) });
    this.#emitAll({ kind: "graph", change: { kind: "policy", channel, from } });
  }

  findRoute(order: RouteOrder): FoundRoute {
    return findRoute(this, order);
  }

  buildRoute(order: FixedRouteOrder): ReturnType<typeof buildRoute> {
    return buildRoute(this, order);
  }

  #closeOutdated(node: LedgerNode): void {
    for (const channel of this.#outdated.find(node, this.channelsOf(node.identity))) {
      if (!this.chain.outputOf(channel.terms.point)) continue;
      const by = channel.peerOf(node.identity);
      this.closeChannel({ channel, by, isForced: true, satPerVbyte: 1n });
    }
  }

  #leave(identity: string): void {
    for (const peer of this.peers.leave(identity)) this.#part(identity, peer);
    this.#online.delete(identity);
  }

  /** Two nodes are connected: each learns of the other, and their channels can be used. */
  #meet(from: string, to: string): void {
    this.#emit(to, { kind: "peer", identity: from, isOnline: true });
    this.#emit(from, { kind: "peer", identity: to, isOnline: true });
    for (const channel of this.channelsOf(from)) {
      if (channel.has(to) && channel.status === "open") this.#activate(channel);
    }
  }

  #part(gone: string, peer: string): void {
    this.#emit(peer, { kind: "peer", identity: gone, isOnline: false });
    for (const channel of this.channelsOf(gone)) {
      if (channel.has(peer)) this.#deactivate(channel, gone);
    }
  }

  #deactivate(channel: Channel, by: string): void {
    if (!channel.isActive) return;
    channel.isActive = false;
    for (const side of [by, channel.peerOf(by)]) {
      this.#emit(side, { kind: "channel", change: "INACTIVE_CHANNEL", channel });
    }
  }

  #activate(channel: Channel): void {
    if (channel.abandonedAt.size > 0) return;
    channel.isActive = true;
    for (const side of [channel.terms.fundee, channel.terms.funder]) {
      this.#emit(side, { kind: "channel", change: "ACTIVE_CHANNEL", channel });
    }
  }

  /** What a new block changes. */
  #confirm(block: ChainBlock): void {
    this.#emitAll({ kind: "block", block });
    for (const { txid } of block.transactions) {
      const transaction = this.chain.transaction(txid) as ChainTransaction;
      this.#emitAll({ kind: "transaction", transaction });
    }
    for (const channel of this.#channels.unsettled) {
      this.#openings.confirm(channel, block);
      this.#closings.confirm(channel, block);
      this.#channels.noteBlock(channel);
    }
  }

  #emit(to: string, event: LedgerEvent): void {
    if (event.kind === "channel" && event.channel.abandonedAt.has(to)) return;
    this.onEvent(event);
    this.#online.get(to)?.onEvent(event);
  }

  #emitAll(event: LedgerEvent): void {
    this.onEvent(event);
    for (const node of this.#online.values()) node.onEvent(event);
  }
}
