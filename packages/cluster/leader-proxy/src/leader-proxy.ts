import { checkOptions, type WithDurations } from "@leaderlab/options";
import { toGrpcHost } from "@leaderlab/rpc";
import { type LeaderProxyOptions, proxyOptionTable } from "./proxy-options.ts";
import { type AdminPort, startAdminPort } from "./sockets/admin-port.ts";
import { type Gate, startGate } from "./sockets/gate.ts";
import { requireAddress, type SocketAddress } from "./sockets/parse-address.ts";
import type { GateName } from "./sockets/proxy-counters.ts";
import { createSocketStateSource } from "./sockets/socket-state-source.ts";
import type { Backend } from "./tracker/backend.ts";
import { LeaderTracker } from "./tracker/leader-tracker.ts";

/** A running proxy. */
export interface LeaderProxy extends AsyncDisposable {
  readonly tracker: LeaderTracker;
  readonly gates: readonly Gate[];
  /** The address for gRPC clients, such as `localhost:10009`, or undefined without `grpc`. */
  readonly grpcHost: string | undefined;
  /**
   * The bound address, such as `127.0.0.1:10009`. Addresses are undefined for ports that were not
   * requested.
   */
  readonly grpcAddress: string | undefined;
  readonly restAddress: string | undefined;
  readonly adminAddress: string | undefined;
  /** Closes the ports and all connections. */
  stop(): Promise<void>;
}

/**
 * Starts a TCP proxy that connects clients of its gRPC and REST ports to the current leader,
 * passing TLS through. If a port is unavailable, it closes the other ports and rejects with Node's
 * error, such as EADDRINUSE. Rejects with a TypeError if a backend's address is malformed.
 */
export async function startLeaderProxy(
  given: WithDurations<LeaderProxyOptions, "timings">,
): Promise<LeaderProxy> {
  const options = checkOptions("startLeaderProxy", given, proxyOptionTable);
  const { clock, backends, contract, election, timings, ca } = options;
  for (const { grpcAddress, restAddress } of backends) {
    requireAddress(grpcAddress);
    if (options.rest !== undefined && restAddress !== undefined) requireAddress(restAddress);
  }
  const tracker = new LeaderTracker({
    backends,
    clock,
    source: createSocketStateSource({ ca }),
    ...(contract && { contract }),
    ...(election && { election }),
    ...(timings && { timings }),
  });
  const gates: Gate[] = [];
  let admin: AdminPort | undefined;
  const stop = async () => {
    await tracker.stop();
    await Promise.all(gates.map((gate) => gate.stop()));
    await admin?.stop();
  };
  const startListener = async (name: GateName, listen: SocketAddress | undefined) => {
    if (listen === undefined) return undefined;
    const getAddress = ({ grpcAddress, restAddress }: Backend) =>
      name === "grpc" ? grpcAddress : restAddress;
    const { maxConnections, onRoute, onFault } = options;
    const gateOptions = {
      name,
      listen,
      tracker,
      clock,
      getAddress,
      timings,
      maxConnections,
      onRoute,
      onFault,
    };
    const gate = await startGate(gateOptions);
    gates.push(gate);
    return gate.address;
  };
  try {
    const grpcAddress = await startListener("grpc", options.grpc);
    const restAddress = await startListener("rest", options.rest);
    const { admin: listen, onFault } = options;
    if (listen !== undefined) {
      admin = await startAdminPort({ listen, tracker, gates, clock, onFault });
    }
    tracker.start();
    const grpcHost = grpcAddress && toGrpcHost(grpcAddress);
    const addresses = { grpcHost, grpcAddress, restAddress, adminAddress: admin?.address };
    return { tracker, gates, ...addresses, stop, [Symbol.asyncDispose]: stop };
  } catch (error) {
    await stop();
    throw error;
  }
}
