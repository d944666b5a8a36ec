import type { Clock } from "@leaderlab/clock";
import type { EtcdClient } from "@leaderlab/election";
import type { TrafficContract } from "@leaderlab/lnd-timing";
import type { OptionTable } from "@leaderlab/options";
import type { Backend } from "./backend.ts";
import type { GateName } from "./proxy-counters.ts";
import type { SocketAddress } from "./sockets/parse-address.ts";
import type { GateTimings } from "./sockets/routed-connection.ts";
import type { TrackerTimings } from "./tracker-timings.ts";

const address = { host: true, port: true } as const;

/** The options of `startLeaderProxy`. */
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
  /** At least one; names are unique. */
  readonly backends: readonly Backend[];
  readonly clock: Clock;
  /** Where clients connect; a port that is left out is not opened. Port 0 picks a free one. */
  readonly grpc?: SocketAddress | undefined;
  readonly rest?: SocketAddress | undefined;
  /** Where probes and people ask. */
  readonly admin?: SocketAddress | undefined;
  /** Default `serving`. */
  readonly contract?: TrafficContract | undefined;
  /** Watches the election itself: an etcd client, which the caller closes, and namespace and prefix concatenated. */
  readonly election?: { readonly client: EtcdClient; readonly prefix: string } | undefined;
  /** Verifies the backends' certificates; if absent, any certificate is accepted. */
  readonly ca?: Buffer | undefined;
  readonly timings?: Partial<TrackerTimings & GateTimings> | undefined;
  /** Per gate. Default 1000. */
  readonly maxConnections?: number | undefined;
  /** @deprecated Use `maxConnections`. */
  readonly mostConnections?: number | undefined;
  /** Called when a client's bytes begin to flow to a backend. */
  readonly onRoute?: ((backend: Backend, gate: GateName) => void) | undefined;
  /** Called with errors that are bugs of ours. */
  readonly onFault: (error: unknown) => void;
}
