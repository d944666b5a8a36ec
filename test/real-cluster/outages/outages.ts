/** Failures of what a cluster depends on: Postgres, and each node's bitcoind. */
import type { ChannelCluster } from "../channel-cluster.ts";
import { query } from "../fenced-database.ts";
import type { RealBitcoind } from "../real-bitcoind.ts";
import type { RealLnd } from "../real-lnd.ts";
import { clock, waitFor } from "../wait-for.ts";

/** A node, and what only that node depends on. */
export interface Host {
  readonly node: RealLnd;
  readonly bitcoind: RealBitcoind;
  readonly login: string;
}

/** `leader` and `standby` are the roles at the start of the round. */
export interface OutageContext {
  readonly cluster: ChannelCluster;
  readonly leader: Host;
  readonly standby: Host;
}

export interface Outage {
  /** Whether payments pass in both directions when the outage begins. */
  readonly isAmidPayments?: true;
  /** How long the cluster gets to heal by itself. Default: 120. */
  readonly patienceSeconds?: number;
  inject(context: OutageContext): Promise<unknown>;
  /** What the manual tells an operator to do. It runs only if the cluster has not healed. */
  remedy?(context: OutageContext): Promise<unknown>;
  /** Repairs the broken part at the end of the round. */
  repair?(context: OutageContext): Promise<unknown>;
}

async function startService(node: RealLnd): Promise<void> {
  await node.launch();
  node.supervise();
}

/** Does what `systemctl restart lnd` does. */
const restartService = ({ node }: Host) => node.stop().then(() => startService(node));

const allowLogin = ({ database }: ChannelCluster, { login }: Host, isAllowed: boolean) =>
  query(database.admin, `ALTER ROLE ${login} ${isAllowed ? "LOGIN" : "NOLOGIN"}`);

/** Mines blocks, and waits until the leader has them. */
async function advanceChain({ ldk, leader }: ChannelCluster, blocks: number): Promise<void> {
  const readHeight = () => leader.read("/v1/getinfo", "block_height");
  const target = (await readHeight()) + blocks;
  await ldk.mine(blocks);
  await waitFor("new blocks", async () => (await readHeight()) >= target);
}

const leaderLosesBitcoind: Outage = {
  inject: ({ leader }) => leader.bitcoind.stop(),
  remedy: ({ leader }) => restartService(leader),
  repair: ({ leader }) => leader.bitcoind.launch(),
};

export const outages: Readonly<Record<string, Outage>> = {
  "postgres-restarted": {
    isAmidPayments: true,
    inject: ({ cluster }) => cluster.database.server.restart(),
    remedy: ({ leader }) => restartService(leader),
  },
  "postgres-crashed": {
    isAmidPayments: true,
    async inject({ cluster }) {
      await cluster.database.server.stop("SIGQUIT");
      await cluster.database.server.start();
    },
    remedy: ({ leader }) => restartService(leader),
  },
  "postgres-restarted-without-nodes": {
    isAmidPayments: true,
    async inject({ cluster, leader, standby }) {
      await standby.node.stop();
      await leader.node.stop();
      await cluster.database.server.restart();
      for (const { node } of [leader, standby]) await startService(node);
    },
  },
  "postgres-misses-block": {
    async inject({ cluster: { database, ldk } }) {
      await database.server.stop();
      await ldk.mine(1);
      await clock.sleep(4000);
      await database.server.start();
      await ldk.mine(2);
    },
    remedy: ({ leader }) => restartService(leader),
  },
  "leader-loses-login": {
    async inject({ cluster, leader }) {
      await allowLogin(cluster, leader, false);
      // Only idle sessions are ended, because lnd exits if it loses one in the middle of a read.
      const endIdle = `SELECT CASE state WHEN 'idle' THEN pg_terminate_backend(pid) END
        FROM pg_stat_activity WHERE usename = '${leader.login}'`;
      const { admin } = cluster.database;
      await waitFor("its sessions to end", async () => (await query(admin, endIdle)).length === 0);
    },
    remedy: ({ leader }) => restartService(leader),
    repair: ({ cluster, leader }) => allowLogin(cluster, leader, true),
  },
  "leader-loses-bitcoind": { ...leaderLosesBitcoind, patienceSeconds: 600 },
  "leader-loses-bitcoind-restarted": { ...leaderLosesBitcoind, patienceSeconds: 0 },
  "successor-lacks-login": {
    async inject({ cluster, leader, standby }) {
      await allowLogin(cluster, standby, false);
      await restartService(leader);
    },
    repair: ({ cluster, standby }) => allowLogin(cluster, standby, true),
  },
  "successor-lacks-bitcoind": {
    async inject({ leader, standby }) {
      await standby.bitcoind.stop();
      await restartService(leader);
    },
    repair: ({ standby }) => standby.bitcoind.launch(),
  },
  "successor-behind": {
    async inject({ cluster, leader, standby }) {
      await standby.bitcoind.call("setnetworkactive", false);
      await advanceChain(cluster, 3);
      await restartService(leader);
    },
    remedy: ({ standby }) => restartService(standby),
    repair: ({ standby }) => standby.bitcoind.call("setnetworkactive", true),
  },
};
