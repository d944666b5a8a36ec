import { type Clock, poll } from "@leaderlab/clock";
import {
  type Channel,
  checkBlockCount,
  checkFaucetAmount,
  pointText,
  type ReorgOutcome,
  type ReplacementKind,
  type TxOutput,
} from "@leaderlab/ledger";
import { type CallableNode, ChannelNetwork, unavailable, unsupported } from "@leaderlab/lnd-sim";
import * as lnd from "@leaderlab/proto/lnd";
import pLimit from "p-limit";
import type { Btcd } from "../programs/btcd.ts";
import { startTimeoutMs } from "../programs/wait.ts";
import type { FeeServer } from "./fee-server.ts";
import { ignoreRpcError } from "./node-client.ts";
import type { NodeMirror } from "./node-mirror.ts";
import type { ObservedGraph } from "./observed-graph.ts";
import { RealChain } from "./real-chain.ts";

/** How long to wait for a wallet to see an unconfirmed transaction. Paying an external address always waits this long. */
const mempoolTimeoutMs = 1000;
/** How long a node gets to dial its peers by itself. lnd tries again only every five seconds. */
const redialMs = 500;
const reconnectTimeoutMs = 10_000;
const drainTimeoutMs = 5000;
const commitTimeoutMs = 2000;

const { ConnectPeer, GetChanInfo, GetInfo, GetTransactions } = lnd.lightning.methods;

export interface RealNetworkDeps {
  readonly btcd: Btcd;
  readonly fees: FeeServer;
  readonly graph: ObservedGraph;
  readonly clock: Clock;
  /** Aborts when the lab stops. */
  readonly signal: AbortSignal;
  /** Returns the nodes that are online. */
  listOnline(): readonly NodeMirror[];
  /** Whether a kept payment makes the peers silent, so that no channel can become active. */
  isSilent(): boolean;
}

/** The chain and channels of real nodes. Each change resolves once the nodes have caught up with it. */
export class RealNetwork extends ChannelNetwork {
  /** Called after blocks have been mined. */
  onMined = (_blocks: number, _transactions: number) => {};
  readonly #deps: RealNetworkDeps;
  readonly #chain: RealChain;
  /** Serializes the calls that modify the chain. */
  readonly #changes = pLimit(1);

  constructor(deps: RealNetworkDeps, nodes: () => readonly CallableNode[]) {
    super(deps.graph, nodes);
    this.#deps = deps;
    this.#chain = new RealChain(deps);
  }

  setFeeRate(satPerVbyte: number): void {
    this.#deps.fees.satPerVbyte = satPerVbyte;
  }

  protected async mineBlocks(
    blocks: number,
    script?: string,
    exclude: readonly string[] = [],
  ): Promise<void> {
    if (script !== undefined) throw unsupported("mine to an address", "Use fund instead.");
    const { btcd } = this.#deps;
    checkBlockCount(blocks);
    await this.#addBlocks(blocks, async () => {
      if (exclude.length > 0) return this.#chain.mineWithout(blocks, exclude);
      const { length: transactions } = await btcd.call<string[]>("getrawmempool");
      await btcd.mine(blocks);
      return transactions;
    });
  }

  protected async reorganize(depth: number, outcome: ReorgOutcome): Promise<void> {
    // The graph must have the channels that a node has just opened.
    await refreshAll(this.#deps);
    await this.#addBlocks(depth + 1, () => this.#chain.reorg(depth, outcome));
  }

  protected async replace(txid: string, how: ReplacementKind): Promise<string> {
    await refreshAll(this.#deps);
    const replacement = await this.#changes(() => this.#chain.replace(txid, how));
    // No wallet learns of a transaction that pays only the faucet.
    if (how === "bump") await this.#waitUntilSeen(replacement);
    return replacement;
  }

  /** Runs `mine`, which resolves with the number of transactions in its blocks, and waits for the nodes. */
  async #addBlocks(blocks: number, mine: () => Promise<number>): Promise<void> {
    const { btcd, graph, listOnline } = this.#deps;
    await this.#changes(async () => {
      const transactions = await mine();
      graph.chain.tip = await btcd.getTip();
      this.onMined(blocks, transactions);
    });
    const isSynced = async ({ client }: NodeMirror) => {
      const info = await client.call(GetInfo, {}).catch(ignoreRpcError);
      return !info || (info.synced_to_chain && info.block_height >= graph.chain.tip.height);
    };
    await Promise.all(
      listOnline().map((node) => this.#require(`${node.name} to sync`, () => isSynced(node))),
    );
    await refreshAll(this.#deps);
  }

  protected async send(outputs: readonly TxOutput[], confirmed: boolean): Promise<string> {
    for (const { amount } of outputs) checkFaucetAmount(amount);
    const txid = await this.#changes(() => this.#deps.btcd.faucet.pay(outputs));
    await (confirmed ? this.mineBlocks(1) : this.#waitUntilSeen(txid));
    return txid;
  }

  /** Waits until a wallet has an unconfirmed transaction, or gives up. */
  async #waitUntilSeen(txid: string): Promise<void> {
    const { clock, signal, graph, listOnline } = this.#deps;
    const hasSeen = async ({ client }: NodeMirror) => {
      const request = { start_height: graph.chain.tip.height, end_height: -1 };
      const reply = await client.call(GetTransactions, request).catch(ignoreRpcError);
      return reply?.transactions.some(({ tx_hash }) => tx_hash === txid) === true;
    };
    const isSeen = async () => (await Promise.all(listOnline().map(hasSeen))).includes(true);
    await poll(clock, isSeen, { timeoutMs: mempoolTimeoutMs, intervalMs: 10, signal });
    await refreshAll(this.#deps);
  }

  protected async confirm(blocks: number): Promise<void> {
    const { graph, isSilent, listOnline } = this.#deps;
    await refreshAll(this.#deps);
    const changing = graph.channels.filter(
      ({ status }) => status === "pending" || status === "closing",
    );
    await this.mineBlocks(blocks);
    const hasSettled = async (channel: Channel) => {
      const { status, isActive, terms } = channel;
      const sides = listOnline().filter(({ pubkey }) => channel.has(pubkey));
      if (status === "closed" || status === "closing")
        return sides.every(({ pubkey }) => graph.hasSeenClose(pubkey, pointText(terms.point)));
      if (sides.length < 2 || isSilent()) return true;
      return isActive && (await this.#isAnnounced(channel));
    };
    for (const channel of changing) {
      await this.#require(`the channel ${pointText(channel.terms.point)} to confirm`, async () => {
        await refreshAll(this.#deps);
        return hasSettled(channel);
      });
    }
  }

  protected async catchUp(): Promise<void> {
    await refreshAll(this.#deps);
  }

  protected getAddress(pubkey: string): string | undefined {
    return this.#deps
      .listOnline()
      .find((node) => node.pubkey === pubkey)
      ?.getPeerAddress();
  }

  /** Whether every node that can route over a channel knows both of its policies. */
  async #isAnnounced({ id, terms }: Channel): Promise<boolean> {
    const { graph, listOnline } = this.#deps;
    const audience = terms.isPrivate
      ? new Set([terms.funder, terms.fundee])
      : graph.listReachable(terms.funder);
    const edges = listOnline()
      .filter(({ pubkey }) => audience.has(pubkey))
      .map(({ client }) => client.call(GetChanInfo, { chan_id: id }).catch(ignoreRpcError));
    return (await Promise.all(edges)).every((edge) => edge?.node1_policy && edge.node2_policy);
  }

  async #require(event: string, isDone: () => Promise<boolean>): Promise<void> {
    const { clock, signal } = this.#deps;
    const options = { timeoutMs: startTimeoutMs, intervalMs: 10, maxIntervalMs: 50, signal };
    if (await poll(clock, isDone, options)) return;
    throw unavailable(`waited ${startTimeoutMs / 1000} s for ${event}; see the nodes' logs`);
  }
}

/** Refreshes every online node. Resolves with false if one does not respond. */
export async function refreshAll({
  listOnline,
}: Pick<RealNetworkDeps, "listOnline">): Promise<boolean> {
  return !(await Promise.all(listOnline().map((node) => node.refresh()))).includes(false);
}

/** Waits until no active channel has an HTLC of a payment that has ended, or gives up after 5 s. */
export async function drainHtlcs(deps: RealNetworkDeps): Promise<void> {
  const { graph, clock, signal, listOnline, isSilent } = deps;
  const isDrained = async () => {
    await refreshAll(deps);
    const payments = listOnline().flatMap(({ records }) => records.paymentsInFlight);
    const hashes = new Set(payments.map(({ hash }) => hash));
    const htlcs = graph.channels.flatMap(({ isActive, htlcs }) => (isActive ? htlcs : []));
    return isSilent() || htlcs.every(({ hash }) => hashes.has(hash));
  };
  await poll(clock, isDrained, { timeoutMs: drainTimeoutMs, intervalMs: 20, signal });
}

/**
 * Waits until each of a node's payments in flight has an HTLC on a channel, or gives up after 2 s.
 * If lnd stops between recording an attempt and committing its HTLC, the payment stays in flight.
 */
export async function waitForHtlcCommit(
  node: Pick<NodeMirror, "refresh" | "records" | "pubkey">,
  { graph, clock, signal }: Pick<RealNetworkDeps, "graph" | "clock" | "signal">,
): Promise<void> {
  const isCommitted = async () => {
    if (!(await node.refresh())) return true;
    const htlcs = graph.channelsOf(node.pubkey).flatMap((channel) => channel.htlcs);
    const hashes = new Set(htlcs.map(({ hash }) => hash));
    return node.records.paymentsInFlight.every(({ hash }) => hashes.has(hash));
  };
  await poll(clock, isCommitted, { timeoutMs: commitTimeoutMs, intervalMs: 20, signal });
}

/** Waits until a node's channels to the nodes that are online are active, or gives up after 10 s. */
export async function reconnect(node: NodeMirror, deps: RealNetworkDeps): Promise<void> {
  const { graph, clock, signal, listOnline, isSilent } = deps;
  let dialMs = clock.now() + redialMs;
  const isDone = async () => {
    const others = listOnline().filter((other) => other !== node);
    if (isSilent() || !(await node.refresh())) return true;
    const missing = others.filter(({ pubkey }) =>
      graph
        .channelsOf(pubkey)
        .some((each) => each.has(node.pubkey) && each.status === "open" && !each.isActive),
    );
    if (missing.length === 0 || clock.now() < dialMs) return missing.length === 0;
    dialMs = clock.now() + redialMs;
    for (const other of missing) {
      // The app's node gets no call that changes anything.
      const [from, to] = other.isPeer ? [other, node] : [node, other];
      const addr = { pubkey: to.pubkey, host: to.getPeerAddress() };
      void from.client.call(ConnectPeer, { addr }).catch(ignoreRpcError);
    }
    return false;
  };
  await poll(clock, isDone, { timeoutMs: reconnectTimeoutMs, intervalMs: 20, signal }).catch(
    () => {},
  );
}
