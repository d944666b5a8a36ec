import { join } from "node:path";
import { poll } from "@leaderlab/clock";
import { freePort } from "../harness/free-port.ts";
import { awaitSync, type Chain, initialBlocks, openChannel, startChain } from "./chain.ts";
import { type ClusterDatabase, startClusterDatabase } from "./cluster-database.ts";
import { type Environment, listStoreFlags } from "./environment.ts";
import { LdkPeer } from "./ldk-peer.ts";
import type { Wallet } from "./lnd-client.ts";
import { LndPeer } from "./lnd-peer.ts";
import { RealLnd } from "./real-lnd.ts";
import { commonSettings } from "./used-node/common-settings.ts";
import { restoreChain } from "./used-node/snapshot.ts";
import { clock, waitFor } from "./wait-for.ts";

export interface ChannelClusterOptions {
  /** The watchdogs of the first leader and of the standby. */
  readonly scripts: readonly [string, string];
  /** Whether the cluster forwards LDK's payments from and to an lnd peer, instead of making its own. */
  readonly forwards?: boolean | undefined;
  /** The empty chain on which blocks are mined, and each node's backend. Default: one btcd for all. */
  readonly chains?: { readonly miner: Chain; readonly backends: readonly [Chain, Chain] };
}

const payersInEachDirection = 2;

/** Two real lnd nodes on a fenced Postgres, with a channel to LDK. No node uses etcd's third member. */
export class ChannelCluster {
  leader: RealLnd;
  standby: RealLnd;
  readonly ldk: LdkPeer;
  readonly database: ClusterDatabase;
  /** The other end of forwarded payments, which is also the cluster's watchtower. */
  lndPeer: LndPeer | undefined;
  readonly #chain: Chain;
  #ldkChannels = 0;
  /** The last block whose reward has been spent. A snapshot's own channel has spent the first. */
  #rewardHeight = 1;

  private constructor(
    [leader, standby]: readonly [RealLnd, RealLnd],
    ldk: LdkPeer,
    chain: Chain,
    database: ClusterDatabase,
  ) {
    this.leader = leader;
    this.standby = standby;
    this.ldk = ldk;
    this.#chain = chain;
    this.database = database;
  }

  static async start(
    environment: Environment,
    { scripts, forwards, chains }: ChannelClusterOptions,
  ): Promise<ChannelCluster> {
    const { folder, etcd, defer, setup } = environment;
    const chain = chains?.miner ?? defer(await startChain(folder));
    if (setup.snapshot) await restoreChain(chain, setup.snapshot);
    // lnd waits for a chain whose newest block is recent.
    await chain.call("generate", setup.snapshot ? 1 : initialBlocks);
    const database = await startClusterDatabase(environment);
    const createNode = (index: 0 | 1) => {
      const { lndFlags } = chains?.backends[index] ?? chain;
      const flags = [...lndFlags, `--db.postgres.dsn=${database.nodes[index]}`];
      flags.push(...listStoreFlags(setup));
      if (setup.snapshot) flags.push(...commonSettings);
      if (forwards) flags.push("--wtclient.active");
      const member = etcd.members[index];
      const [name, program] = [`lnd-${index + 1}`, setup.earlierLnd];
      return defer(new RealLnd({ name, folder, etcd, member, flags, program }));
    };
    const [leader, standby] = [createNode(0), createNode(1)];
    await leader.start(scripts[0]);
    await (setup.snapshot ? leader.awaitActive() : leader.createWallet());
    await awaitSync(chain, leader);
    const newestPayment = "/v1/payments?include_incomplete=true&reversed=true&max_payments=1";
    const offset = Number(await leader.read(newestPayment, "last_index_offset"));
    for (const node of [leader, standby]) node.paymentOffset = offset;
    await standby.start(scripts[1]);
    const ldk = defer(new LdkPeer(await freePort(), chain));
    const cluster = new ChannelCluster([leader, standby], ldk, chain, database);
    if (!forwards) return cluster;

    const peer = defer(await LndPeer.start(join(folder, "peer"), chain.lndFlags));
    await awaitSync(chain, peer);
    await peer.watchOver(leader);
    await cluster.#openChannelTo(await peer.read("/v1/getinfo", "identity_pubkey"), peer.address);
    await peer.routeThroughItsPeer();
    cluster.lndPeer = peer;
    return cluster;
  }

  /** Whether LDK has a channel with the cluster. */
  get hasChannel(): boolean {
    return this.#ldkChannels > this.ldk.closeReasons.length;
  }

  /** Makes `leader` the node that serves, and returns whether one does. */
  async findLeader(): Promise<boolean> {
    const { leader, standby } = this;
    if (await leader.isActive()) return true;
    if (!(await standby.isActive())) return false;
    [this.leader, this.standby] = [standby, leader];
    return true;
  }

  /** Tries one payment in each direction, and returns whether each has succeeded. */
  async tryPayments(): Promise<{ pays: boolean; "is paid": boolean }> {
    const results = await Promise.all(this.#listPayments(this.leader).map((pay) => pay()));
    return { pays: results[0] === true, "is paid": results[1] === true };
  }

  async openChannel(): Promise<void> {
    await this.#openChannelTo(await this.ldk.readKey(), this.ldk.address);
    this.#ldkChannels++;
    await this.payBothWays();
  }

  /** Waits until a payment has passed the leader in each direction, or LDK has closed the channel. */
  async payBothWays(): Promise<void> {
    for (const pay of this.#listPayments(this.leader))
      await waitFor("a payment", async () => !this.hasChannel || (await pay()));
  }

  /** Keeps paying in both directions while `work` runs. Returns how many payments succeeded. */
  async amidPayments(work: () => Promise<void>): Promise<number> {
    let [isDone, count] = [false, 0];
    const payers = Array.from({ length: payersInEachDirection }, () => [0, 1]).flat();
    const loops = payers.map(async (direction) => {
      while (!isDone) {
        const pay = this.#listPayments(this.leader)[direction];
        if (await pay?.().catch(() => false)) count++;
        else await clock.sleep(300);
      }
    });
    await work().finally(() => {
      isDone = true;
    });
    await Promise.all(loops);
    return count;
  }

  /** Gives payments 10 s to end, and returns how many are then in flight, from all rounds so far. */
  async countStuckPayments(): Promise<{ lnd: number; ldk: number; htlcs: number }> {
    const countHtlcs = async (): Promise<number> =>
      (await this.leader.read("/v1/channels", "channels")).flatMap(
        (channel: { pending_htlcs: object[] }) => channel.pending_htlcs,
      ).length;
    const limits = { timeoutMs: 10_000, intervalMs: 300 };
    await poll(clock, async () => (await countHtlcs()) === 0, limits);
    await clock.sleep(1000); // A payment ends a moment after its HTLC.
    return {
      lnd: await (this.lndPeer ?? this.leader).countInFlight(),
      ldk: await this.ldk.countInFlight(),
      htlcs: await countHtlcs(),
    };
  }

  #openChannelTo(pubkey: string, host: string): Promise<void> {
    const plan = { pubkey, host, rewardHeight: ++this.#rewardHeight };
    return openChannel(this.#chain, this.leader, {
      ...plan,
      mine: (count) => this.ldk.mine(count),
    });
  }

  #listPayments(leader: RealLnd): (() => Promise<boolean>)[] {
    const pay = async (payer: Wallet, payee: Wallet) => {
      const invoice = await payee.createInvoice();
      return invoice !== undefined && payer.pay(invoice);
    };
    const node = this.lndPeer ?? leader;
    return [() => pay(node, this.ldk), () => pay(this.ldk, node)];
  }
}
