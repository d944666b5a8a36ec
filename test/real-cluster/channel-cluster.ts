import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { poll } from "@leaderlab/clock";
import { freePort } from "../harness/free-port.ts";
import { type Btcd, fund, startBtcd } from "../harness/real-btcd.ts";
import { startRealPostgres } from "../harness/real-postgres.ts";
import type { EtcdCluster } from "./etcd-cluster.ts";
import { createFencedDatabase } from "./fenced-database.ts";
import { LdkPeer } from "./ldk-peer.ts";
import type { Wallet } from "./lnd-client.ts";
import { LndPeer } from "./lnd-peer.ts";
import { programs } from "./programs.ts";
import { RealLnd } from "./real-lnd.ts";
import { clock, retry, waitFor } from "./wait-for.ts";

/** The resources for one incident. `defer` registers a resource for cleanup. */
export interface Environment {
  readonly folder: string;
  readonly etcd: EtcdCluster;
  defer<T extends AsyncDisposable>(resource: T): T;
}

export interface ChannelClusterOptions {
  /** The watchdogs of the first leader and of the standby. */
  readonly scripts: readonly [string, string];
  /** Whether the cluster forwards LDK's payments from and to an lnd peer, instead of making its own. */
  readonly forwards?: boolean | undefined;
}

const payersInEachDirection = 2;

/** Two real lnd nodes on a fenced Postgres, with a channel to LDK. No node uses etcd's third member. */
export class ChannelCluster {
  leader: RealLnd;
  standby: RealLnd;
  readonly ldk: LdkPeer;
  /** The other end of forwarded payments, which is also the cluster's watchtower. */
  lndPeer: LndPeer | undefined;
  readonly #btcd: Btcd;
  #ldkChannels = 0;
  #fundings = 0;

  private constructor(leader: RealLnd, standby: RealLnd, ldk: LdkPeer, btcd: Btcd) {
    this.leader = leader;
    this.standby = standby;
    this.ldk = ldk;
    this.#btcd = btcd;
  }

  static async start(
    { folder, etcd, defer }: Environment,
    { scripts, forwards }: ChannelClusterOptions,
  ): Promise<ChannelCluster> {
    const btcd = defer(await startBtcd(folder, programs.btcd));
    await retry("btcd", () => btcd.call("generate", 140));
    const { dsn } = defer(await startRealPostgres(folder));
    const database = await createFencedDatabase(dsn, "lnd");
    writeFileSync(join(folder, "wallet-password"), "password");
    const chainFlags = ["--bitcoin.node=btcd", ...btcd.lndFlags];
    const createNode = (index: 0 | 1) => {
      const flags = [...chainFlags, `--db.postgres.dsn=${database.nodes[index]}`];
      if (forwards) flags.push("--wtclient.active");
      const member = etcd.members[index];
      return defer(new RealLnd({ name: `lnd-${index + 1}`, folder, etcd, member, flags }));
    };
    const [leader, standby] = [createNode(0), createNode(1)];
    await leader.start(scripts[0]);
    await leader.createWallet();
    // Keep mining, because a new wallet's initial sync can stall otherwise.
    const awaitSync = (node: RealLnd | LndPeer) =>
      retry("a new wallet", async () => (await btcd.call("generate", 1)) && node.isActive());
    await awaitSync(leader);
    await standby.start(scripts[1]);
    const ldk = defer(new LdkPeer(await freePort(), btcd));
    const cluster = new ChannelCluster(leader, standby, ldk, btcd);
    if (!forwards) return cluster;

    const peer = defer(await LndPeer.start(join(folder, "peer"), chainFlags));
    await awaitSync(peer);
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

  async #openChannelTo(pubkey: string, host: string): Promise<void> {
    const { leader, ldk } = this;
    const address = await leader.read("/v1/newaddress?type=NESTED_PUBKEY_HASH", "address");
    await fund(this.#btcd, address, ++this.#fundings);
    await ldk.mine(1);
    const amounts = { local_funding_amount: 4_000_000, push_sat: 2_000_000 };
    const request = { node_pubkey_string: pubkey, private: true, ...amounts };
    await waitFor("a new channel", async () => {
      await leader.call("/v1/peers", { addr: { pubkey, host }, perm: true });
      return (await leader.call("/v1/channels", request, 60_000))?.funding_txid_bytes;
    });
    await waitFor("its funding", async () => (await this.#btcd.call("getrawmempool")).length > 0);
    await ldk.mine(6);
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
