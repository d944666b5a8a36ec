import type { PooledServer, ProxiedPool, Transport } from "../deployment/proxied-pool.ts";
import type { Position } from "../findings/finding.ts";

/** A health check that a serving node rejects, and the part of the request that causes this. */
export interface Rejection {
  readonly cause: "method" | "macaroon" | "path";
  readonly method: string;
  readonly path: string;
  readonly reply: string;
  readonly position: Position;
}

/** A connection that fails before any request, because the proxy and the node use different protocols. */
export interface TransportFailure {
  readonly purpose: "traffic" | "health checks";
  readonly transport: Transport;
  readonly port: number | undefined;
  readonly reply: string;
  readonly position: Position;
  /** The server whose own options cause it. Undefined if it affects the whole pool. */
  readonly server?: PooledServer;
}

/** What simulated nodes answered to a pool's traffic and health checks. */
export interface PoolFacts {
  readonly pool: ProxiedPool;
  /** Whether the pool has several servers other than `leaderlab proxy`, and so must find the leader. */
  readonly isLoadBalanced: boolean;
  /** Whether lnd speaks TLS on its REST port. Undefined if the files do not show that. */
  readonly hasRestTls: boolean | undefined;
  readonly transportFailures: readonly TransportFailure[];
  readonly rejections: readonly Rejection[];
  /** The lnd states in which the pool's HTTP check passes, after any `rejections` are fixed. */
  readonly passingStates: readonly string[] | undefined;
  /** Whether the pool's TCP check fails on a standby, because the port is closed. */
  readonly isRefusedByStandby: boolean;
}
