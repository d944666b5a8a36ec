import { type Cluster, startCluster } from "@leaderlab/cluster-core";
import { EtcdObserver } from "./etcd-observer.ts";
import { LeaseOwners } from "./lease-owners.ts";
import { type LockServer, type OwnedLease, unavailable } from "./lock-server.ts";

const requestTimeoutMs = 10_000;
/** The key that is written before a compaction, so that every watch has fallen behind. */
const compactionKey = btoa("leaderlab/race/compaction");

/** Starts an etcd in this process. */
export async function startBuiltInEtcd(etcdMembers: number): Promise<LockServer> {
  const observer = new EtcdObserver();
  const owners = new LeaseOwners();
  const cluster = await startCluster({
    nodes: 0,
    etcdMembers,
    onEtcdCore: (core) => observer.attach(core),
  });
  return {
    name: "etcd",
    cluster,
    timeline: cluster.timeline,
    etcd: controlEtcd(cluster, { observer, owners }),
    readVersion: () => observer.readVersion(),
    fault: (spec, options) => cluster.fault(spec, options),
    link: (from, to) => cluster.link(from, to),
    async openProgramLink(name) {
      const link = await cluster.openProgramLink(name);
      owners.watch(link);
      return link;
    },
    stop: () => cluster.stop(),
  };
}

function controlEtcd(
  cluster: Cluster,
  { observer, owners }: { observer: EtcdObserver; owners: LeaseOwners },
): LockServer["etcd"] {
  const { etcd } = cluster;
  const listLeases = () => readLeases(cluster, owners);
  const leasesOf = (copy: string) =>
    (listLeases() ?? []).filter(({ keys, findOwner }) => keys.length > 0 && findOwner() === copy);
  const callEach = async (path: string, bodies: readonly object[]) =>
    (await Promise.all(bodies.map((body) => call(cluster, path, body)))).includes(true);
  return {
    members: etcd.members.map((member) => ({
      name: member.name,
      kill: () => member.kill(),
      start: () => member.start(),
    })),
    get hasWrites() {
      return observer.readVersion().revision > 1;
    },
    listLeases,
    listLeaseTtls: () => (listLeases() ?? []).map(({ ttlMs }) => ttlMs),
    hasKey: (key) => etcd.store.list(key).some((found) => found.key === key),
    stop: () => etcd.stop(),
    start: () => etcd.start(),
    revokeLeases: (copy) =>
      callEach(
        "lease/revoke",
        leasesOf(copy).map(({ id }) => ({ ID: String(id) })),
      ),
    deleteKeys(copy) {
      const ids = leasesOf(copy).map(({ id }) => id);
      const keys =
        ids.length > 0 ? etcd.store.list("").filter(({ lease }) => ids.includes(lease)) : [];
      return callEach(
        "kv/deleterange",
        keys.map(({ keyBytes }) => ({ key: keyBytes.toString("base64") })),
      );
    },
    async compact() {
      await call(cluster, "kv/put", { key: compactionKey });
      await call(cluster, "kv/deleterange", { key: compactionKey });
      return call(cluster, "kv/compaction", { revision: observer.readVersion().revision });
    },
    async failRequests() {
      const { method, code, text } = unavailable;
      const fault = await cluster.fault({ kind: "rpcError", method, code, message: text });
      return () => fault.undo();
    },
  };
}

function readLeases({ etcd }: Cluster, owners: LeaseOwners): readonly OwnedLease[] | undefined {
  try {
    return etcd.store.leases().map(({ id, grantedTtlSeconds, remainingMs, keys }) => {
      const findOwner = () => owners.find(id);
      return { id, ttlMs: grantedTtlSeconds * 1000, remainingMs, keys, findOwner };
    });
  } catch {
    // etcd is down or is electing a leader.
    return undefined;
  }
}

/** Calls etcd as a client would, so that a write also goes through raft. Returns false if it fails. */
async function call({ etcdEndpoints }: Cluster, path: string, body: object): Promise<boolean> {
  try {
    const response = await fetch(`${etcdEndpoints[0]}/v3/${path}`, {
      method: "POST",
      body: JSON.stringify(body),
      // A pooled connection would not survive a restart of etcd.
      headers: { connection: "close" },
      signal: AbortSignal.timeout(requestTimeoutMs),
    });
    await response.arrayBuffer();
    return response.ok;
  } catch {
    return false;
  }
}
