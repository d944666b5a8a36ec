/**
 * Properties that hold for real lnd and etcd under any fault. They are checked while a cluster
 * runs. A violation is recorded on the timeline and indicates a bug in leaderlab.
 */
export const invariantTable = {
  leaderKeyHasLease: "an election key exists only while its lease does",
  leaseKept: "a lease lasts for its full TTL after an acknowledged renewal or an etcd restart",
  ownKeyOnly: "a node's key is deleted only when its lease expires or the node resigns",
  electedInOrder: "an elected node has the oldest key, by create revision",
  firstInLineLeads:
    "the node with the oldest key is elected within a minute, unless a fault is active",
  clusterRecovers: "a node serves once all faults have ended and exited nodes have been restarted",
  proxyReachesLeader: "a client's request through the proxy reaches a serving node, or none",
  proxyFindsLeader: "after all faults have ended, the proxy connects to a serving node",
  acknowledgedWriteKept: "a write that etcd acknowledged survives a restart",
  watchComplete: "a watcher receives every change of its keys, in order and exactly once",
} as const;

/** The name of an invariant. */
export type InvariantName = keyof typeof invariantTable;

/** The names of all invariants, in the order of `invariantTable`. */
export const invariantNames = Object.keys(invariantTable) as readonly InvariantName[];

/** How often each invariant was exercised. Invariants that were never exercised are omitted. */
export type InvariantChecks = Partial<Record<InvariantName, number>>;
