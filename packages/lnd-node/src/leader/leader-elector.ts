import type { Clock } from "@leaderlab/clock";
import {
  Election,
  type EtcdClient,
  equalBytes,
  openSession,
  type Session,
  toBytes,
} from "@leaderlab/election";

/** lnd's timeout for connecting to etcd. */
export const dialTimeoutMs = 10_000;

/** What a node needs of an election, whatever its implementation. Mirrors: lnd cluster.LeaderElector. */
export interface LeaderElector {
  /** Grants a lease and keeps it alive; waits while etcd is away. Resolves to the lease's id. */
  join(signal: AbortSignal): Promise<bigint>;
  /** Resolves when this node leads; rejects with the signal's reason, leaving the node's key in etcd. */
  campaign(signal: AbortSignal): Promise<void>;
  /** Gives up leadership, so that the next node takes over at once. */
  resign(signal: AbortSignal): Promise<void>;
  /** Whether etcd names this node's id as the leader's. Two nodes with the same id both get true. */
  isLeader(signal: AbortSignal): Promise<boolean>;
  /** Stops the keep-alives and closes the connection; the lease lives until it expires. */
  close(): Promise<void>;
  /** The node's lease and key; undefined before the campaign. */
  readonly candidacy: Candidacy | undefined;
}

/** A node's lease and key in the election. */
export interface Candidacy {
  readonly leaseId: bigint;
  readonly ttlSeconds: number;
  /** When the lease may have expired if no further keep-alive is answered, on the node's clock. */
  readonly deadlineMs: number;
  /** The create revision of the key, which decides the place in the queue; 0 before there is one. */
  readonly revision: number;
}

export interface EtcdElectorOptions {
  readonly client: EtcdClient;
  readonly clock: Clock;
  /** `--db.etcd.namespace` and `--cluster.etcd-election-prefix`, concatenated as in lnd. */
  readonly prefix: string;
  /** `--cluster.id` */
  readonly id: string;
  readonly sessionTtlSeconds: number;
  closeClient(): Promise<void>;
}

/**
 * lnd's elector: a key under the prefix as long as a lease lives; the oldest key leads. It does not watch its own
 * lease: a node that lost it only finds out through `isLeader`. Mirrors: lnd cluster/etcd_elector.go.
 */
export function createEtcdElector(options: EtcdElectorOptions): LeaderElector {
  const { client, clock, prefix, id, sessionTtlSeconds, closeClient } = options;
  let session: Session | undefined;
  let election: Election | undefined;
  return {
    async join(signal) {
      session = await openSession(client, {
        clock,
        ttlSeconds: sessionTtlSeconds,
        dialTimeoutMs,
        signal,
      });
      election = new Election(session, prefix);
      return session.lease;
    },
    async campaign(signal) {
      await election?.campaign(id, { signal, onAbort: "leave" });
    },
    resign: async (signal) => election?.resign(signal),
    async isLeader(signal) {
      if (election === undefined) return false;
      const { kv } = await election.leader(signal);
      return equalBytes(kv.value, toBytes(id));
    },
    async close() {
      await session?.orphan();
      await closeClient();
    },
    get candidacy() {
      if (session === undefined) return undefined;
      return {
        leaseId: session.lease,
        ttlSeconds: session.ttlSeconds,
        deadlineMs: session.deadlineMs,
        revision: election?.revision ?? 0,
      };
    },
  };
}
