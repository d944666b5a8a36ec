import assert from "node:assert/strict";
import { join } from "node:path";
import { awaitSync, type Chain, initialBlocks, openChannel, startChain } from "../chain.ts";
import { type ClusterDatabase, startClusterDatabase } from "../cluster-database.ts";
import { type Environment, listStoreFlags } from "../environment.ts";
import { query } from "../fenced-database.ts";
import { LndPeer } from "../lnd-peer.ts";
import { waitFor } from "../wait-for.ts";
import { Host } from "./host.ts";

/** Hosts that share a certificate and a fenced Postgres, and have a channel to an lnd peer. */
export class HostCluster {
  readonly hosts: Host[] = [];
  readonly database: ClusterDatabase;
  readonly peer: LndPeer;
  readonly #environment: Environment;
  readonly #chain: Chain;

  private constructor(
    environment: Environment,
    chain: Chain,
    database: ClusterDatabase,
    peer: LndPeer,
  ) {
    this.#environment = environment;
    this.#chain = chain;
    this.database = database;
    this.peer = peer;
  }

  /** Starts a leader and a standby. The leader generates the certificate, with `firstFlags`. */
  static async start(environment: Environment, firstFlags: readonly string[] = []) {
    const { folder, defer, setup } = environment;
    assert.equal(setup.snapshot, undefined, "This incident starts with a new node.");
    const chain = defer(await startChain(folder));
    await chain.call("generate", initialBlocks);
    const database = await startClusterDatabase(environment);
    const peer = defer(await LndPeer.start(join(folder, "peer"), chain.lndFlags));
    const cluster = new HostCluster(environment, chain, database, peer);
    const [first, second] = [cluster.createHost(1), cluster.createHost(2)];
    first.flags.push(...firstFlags);
    await first.start();
    await first.createWallet();
    for (const node of [first, peer]) await awaitSync(chain, node);
    second.copyCertificateFrom(first);
    await second.start();
    const pubkey = await peer.read("/v1/getinfo", "identity_pubkey");
    await openChannel(chain, first, { pubkey, host: peer.address, rewardHeight: 1 });
    await cluster.payBothWays();
    return { cluster, first, second };
  }

  /** Adds the host lnd-NUMBER to `hosts`, without starting it. The hosts use etcd's members in turn. */
  createHost(number: number): Host {
    const { folder, etcd, defer, setup } = this.#environment;
    const dsn = this.database.nodes[0]?.replace("lnd_1@", `lnd_${number}@`);
    const flags = [...this.#chain.lndFlags, `--db.postgres.dsn=${dsn}`];
    flags.push(...listStoreFlags(setup));
    const member = etcd.members[(number - 1) % etcd.members.length] ?? assert.fail();
    const host = defer(new Host({ name: `lnd-${number}`, folder, etcd, member, flags }));
    this.hosts.push(host);
    return host;
  }

  awaitLeader(): Promise<Host> {
    return waitFor("a leader", async () => {
      for (const host of this.hosts) if (await host.isActive()) return host;
      return undefined;
    });
  }

  /** Waits until the leader has paid and been paid, and returns it. */
  async payBothWays(): Promise<Host> {
    const leader = await this.awaitLeader();
    for (const [payer, payee] of [
      [leader, this.peer],
      [this.peer, leader],
    ] as const)
      await waitFor("a payment", async () => payer.pay((await payee.createInvoice()) ?? ""));
    return leader;
  }

  /** Restarts the standbys and then the leader, each after `prepare`. Returns the new leader. */
  async restartAll(prepare?: (host: Host) => unknown): Promise<Host> {
    const leader = await this.awaitLeader();
    for (const host of [...this.hosts.filter((one) => one !== leader), leader]) {
      await prepare?.(host);
      await host.restart();
    }
    return this.payBothWays();
  }

  /** Returns each login's `problem` in the fence's status. */
  async readProblems(): Promise<Record<string, unknown>> {
    const rows = await query(this.database.admin, "TABLE lnd_fence.status");
    return Object.fromEntries(rows.map(({ login, problem }) => [login, problem]));
  }
}
