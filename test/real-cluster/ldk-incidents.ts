import type { ChannelCluster } from "./channel-cluster.ts";
import type { EtcdCluster } from "./etcd-cluster.ts";
import type { RealLnd } from "./real-lnd.ts";
import { holdReleasedInvoice } from "./released-invoice.ts";

export interface LdkIncident {
  /** Whether the cluster forwards the payments, and has a watchtower. */
  readonly forwards?: boolean;
  /** Whether both nodes start with the earlier release's files, and restart with the current ones. */
  readonly upgrades?: boolean;
  /** Runs once, before the first round. */
  prepare?(etcd: EtcdCluster): Promise<void>;
  /** Runs at the start of each round. */
  precede?(cluster: ChannelCluster, etcd: EtcdCluster): Promise<void>;
  /** Makes the leader lose its leadership. */
  inject(leader: RealLnd, etcd: EtcdCluster): unknown;
  /** Runs at the start of each round, and returns the function that adds its findings at the end. */
  observe?(cluster: ChannelCluster): Promise<() => Promise<object>>;
}

const revoke = async (node: RealLnd, etcd: EtcdCluster) =>
  etcd.say("lease", "revoke", (await node.process.awaitKey()).lease);
const stop = (node: RealLnd) => process.kill(node.process.pid, "SIGTERM");
const signalLnd = (node: RealLnd, signal: NodeJS.Signals) =>
  process.kill(node.process.findChildren().lnd, signal);

/** Faults to inject while payments pass between the leader and an LDK peer. */
export const ldkIncidents: Readonly<Record<string, LdkIncident>> = {
  "ldk-crashed": { inject: (leader) => signalLnd(leader, "SIGKILL") },
  "ldk-crashed-after-release": {
    observe: holdReleasedInvoice,
    inject: (leader) => signalLnd(leader, "SIGKILL"),
  },
  "ldk-stopped": { inject: stop },
  "ldk-rolling-restart": {
    async precede({ standby }) {
      await standby.process.kill("SIGTERM");
      await standby.start(standby.process.script);
    },
    inject: stop,
  },
  "ldk-machine-lost": { inject: (leader) => leader.process.killAll() },
  "ldk-own-member-down": { inject: ({ member }) => member.inject("down") },
  "ldk-revoked": { inject: revoke },
  "ldk-revoked-member-cut-off": {
    async prepare(etcd) {
      await etcd.members[2].inject("cut off");
      await etcd.awaitQuorum();
    },
    inject: revoke,
  },
  "ldk-upgraded": {
    upgrades: true,
    async precede({ standby }, etcd) {
      if (standby.processes.length > 1) return;
      const { lease } = await standby.process.awaitKey();
      await standby.process.kill("SIGTERM");
      await standby.start();
      await etcd.say("lease", "revoke", lease);
    },
    // The first round ends the upgrade, and later ones show that the handover works.
    inject: (leader, etcd) => (leader.processes.length === 1 ? revoke : stop)(leader, etcd),
  },
  "forwarder-stopped": { forwards: true, inject: stop },
  "forwarder-disconnected": {
    forwards: true,
    async inject(leader) {
      for (const { pub_key } of await leader.read("/v1/peers", "peers"))
        await leader.call(`/v1/peers/${pub_key}`, undefined, 6000, "DELETE");
      signalLnd(leader, "SIGTERM");
    },
  },
};
