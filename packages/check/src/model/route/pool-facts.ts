import type { PooledServer, ProxiedPool, Transport } from "../deployment/proxied-pool.ts";
import type { Position } from "../finding.ts";

/** A part of a health check's request that made a serving node reject it. */
export interface Rejection {
  readonly cause: "method" | "macaroon" | "path";
  readonly method: string;
  readonly path: string;
  /** A summary of the node's reply, such as `404`. */
  readonly reply: string;
  readonly position: Position;
}

/** Connections that never get as far as a request, because proxy and node speak different protocols. */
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
  /** Whether the pool has to find the leader: it has several servers, and they are not `leaderlab proxy`. */
  readonly isLoadBalanced: boolean;
  readonly transportFailures: readonly TransportFailure[];
  readonly rejections: readonly Rejection[];
  /** The states in which a load-balanced pool's HTTP check passes, once its request is corrected. */
  readonly passingStates: readonly string[] | undefined;
  /** Whether a standby refuses the connection of its TCP check. */
  readonly isRefusedByStandby: boolean;
}
