import type { Clock } from "@leaderlab/clock";
import type { EtcdClient } from "@leaderlab/election";
import type { TrafficContract } from "@leaderlab/lnd-timing";
import type { OptionTable } from "@leaderlab/options";
import type { SocketAddress } from "./sockets/parse-address.ts";
import type { GateName } from "./sockets/proxy-counters.ts";
import type { GateTimings } from "./sockets/routed-connection.ts";
import type { Backend } from "./tracker/backend.ts";
import type { TrackerTimings } from "./tracker/tracker-timings.ts";

const address = { host: true, port: true } as const;

/** The option names that `startLeaderProxy` accepts. */
export const proxyOptionTable: OptionTable<LeaderProxyOptions> = {
  backends: { name: true, grpcAddress: true, restAddress: true },
  clock: true,
  grpc: address,
  rest: address,
  admin: address,
  contract: true,
  election: { client: true, prefix: true },
  ca: true,
  timings: {
    checkIntervalMs: true,
    checkTimeoutMs: true,
    longestBackoffMs: true,
    dialTimeoutMs: true,
    refusalTimeoutMs: true,
    halfOpenTimeoutMs: true,
    keepAliveMs: true,
  },
  maxConnections: true,
  mostConnections: true,
  onRoute: true,
  onFault: true,
};

export interface LeaderProxyOptions {
  /** At least one backend. Names must be unique. */
  readonly backends: readonly Backend[];
  readonly clock: Clock;
  /**
   * The address to listen on for gRPC clients. Omitted ports are not opened, and port 0 picks a
   * free one.
   */
  readonly grpc?: SocketAddress | undefined;
  readonly rest?: SocketAddress | undefined;
  /** The address for health checks, metrics and `/leader`. */
  readonly admin?: SocketAddress | undefined;
  /** Which states receive traffic. Default: `serving`. */
  readonly contract?: TrafficContract | undefined;
  /**
   * Also watches the election in etcd. `prefix` includes the namespace. The caller must close the
   * client.
   */
  readonly election?: { readonly client: EtcdClient; readonly prefix: string } | undefined;
  /**
   * The PEM certificates that backends are verified against. By default any certificate is
   * accepted.
   */
  readonly ca?: Buffer | undefined;
  readonly timings?: Partial<TrackerTimings & GateTimings> | undefined;
  /** The connection limit of each port. Default: 1000. */
  readonly maxConnections?: number | undefined;
  /** @deprecated Use `maxConnections`. */
  readonly mostConnections?: number | undefined;
  /** Called when a client is connected to a backend. */
  readonly onRoute?: ((backend: Backend, gate: GateName) => void) | undefined;
  /** Called with unexpected internal errors. */
  readonly onFault: (error: unknown) => void;
}
