import { checkOptions } from "@leaderlab/options";
import type { Backend } from "./backend.ts";
import { LeaderTracker } from "./leader-tracker.ts";
import type { GateName } from "./proxy-counters.ts";
import { type LeaderProxyOptions, proxyOptionTable } from "./proxy-options.ts";
import { type AdminPort, startAdminPort } from "./sockets/admin-port.ts";
import { type Gate, startGate } from "./sockets/gate.ts";
import type { SocketAddress } from "./sockets/parse-address.ts";
import { createSocketStateSource } from "./sockets/socket-state-source.ts";

/** A running proxy. */
export interface LeaderProxy extends AsyncDisposable {
  readonly tracker: LeaderTracker;
  readonly gates: readonly Gate[];
  /** `127.0.0.1:10009`; undefined for a port that was not requested. */
  readonly grpcAddress: string | undefined;
  readonly restAddress: string | undefined;
  readonly adminAddress: string | undefined;
  /** Closes the ports and cuts every connection. */
  stop(): Promise<void>;
}

/**
 * Starts a proxy: clients of its gRPC or REST port are connected to the leader, TLS included, while it leads. Rejects
 * with Node's error (EADDRINUSE …) when a port is not available; then none stays open.
 */
export async function startLeaderProxy(options: LeaderProxyOptions): Promise<LeaderProxy> {
  checkOptions("startLeaderProxy", options, proxyOptionTable);
  const { clock, backends, contract, election, timings, ca } = options;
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
  const open = async (name: GateName, listen: SocketAddress | undefined) => {
    if (listen === undefined) return undefined;
    const addressOf = ({ grpcAddress, restAddress }: Backend) =>
      name === "grpc" ? grpcAddress : restAddress;
    const { mostConnections, maxConnections = mostConnections, onRoute } = options;
    const parts = { name, listen, tracker, clock, addressOf, timings, maxConnections, onRoute };
    const gate = await startGate(parts);
    gates.push(gate);
    return gate.address;
  };
  try {
    const grpcAddress = await open("grpc", options.grpc);
    const restAddress = await open("rest", options.rest);
    const { admin: listen, onFault } = options;
    if (listen !== undefined) {
      admin = await startAdminPort({ listen, tracker, gates, clock, onFault });
    }
    tracker.start();
    const addresses = { grpcAddress, restAddress, adminAddress: admin?.address };
    return { tracker, gates, ...addresses, stop, [Symbol.asyncDispose]: stop };
  } catch (error) {
    await stop();
    throw error;
  }
}
