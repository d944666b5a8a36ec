import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import type { Clock } from "@leaderlab/clock";
import type { Backend } from "../tracker/backend.ts";
import type { LeaderTracker } from "../tracker/leader-tracker.ts";
import { requireAddress, type SocketAddress } from "./parse-address.ts";
import { createGateCounters, type GateCounters, type GateName } from "./proxy-counters.ts";
import { defaultGateTimings, type GateTimings, RoutedConnection } from "./routed-connection.ts";

export interface GateOptions {
  readonly name: GateName;
  readonly listen: SocketAddress;
  readonly tracker: LeaderTracker;
  readonly clock: Clock;
  /** Returns the backend's address for this port, if it has one. */
  readonly getAddress: (backend: Backend) => string | undefined;
  readonly timings?: Partial<GateTimings> | undefined;
  /** Clients beyond this limit are rejected. Default: 1000. */
  readonly maxConnections?: number | undefined;
  /** Called when a client is connected to a backend. */
  readonly onRoute?: ((backend: Backend, gate: GateName) => void) | undefined;
  /** Called if setting up a connection throws. Only that connection is closed. */
  readonly onFault?: (error: unknown) => void;
}

/** A proxy listener ("gate"): a port that forwards its connections to the leader. */
export interface Gate {
  readonly name: GateName;
  /** The bound address, such as `127.0.0.1:10009`. */
  readonly address: string;
  readonly counters: Readonly<GateCounters>;
  /** The current number of connections. */
  readonly connections: number;
  /** @internal Returns the `host:port` of the client whose connection the leader sees as `peer`. */
  findClient(peer: string): string | undefined;
  /** Closes the port and all connections. */
  stop(): Promise<void>;
}

const defaultMaxConnections = 1000;

/** Opens a port. Rejects with Node's error, such as EADDRINUSE, if it is unavailable. */
export async function startGate(options: GateOptions): Promise<Gate> {
  const gate = new LeaderGate(options);
  await gate.open();
  return gate;
}

/**
 * Forwards each connection to the leader. It dials the leader first and then confirms that the same
 * process is still serving, so a client never reaches a non-leader that has taken over the port.
 * While there is no leader, clients are rejected immediately instead of queued.
 */
class LeaderGate implements Gate {
  readonly name: GateName;
  readonly counters = createGateCounters();
  readonly #options: GateOptions;
  readonly #timings: GateTimings;
  readonly #server: Server;
  readonly #connections = new Set<RoutedConnection>();
  readonly #unsubscribe: () => void;

  constructor(options: GateOptions) {
    this.name = options.name;
    this.#options = options;
    this.#timings = { ...defaultGateTimings, ...options.timings };
    this.#server = createServer({ allowHalfOpen: true, pauseOnConnect: true }, (client) => {
      this.#accept(client).catch((error) => {
        client.destroy(new Error("internal proxy error"));
        options.onFault?.(error);
      });
    });
    this.#unsubscribe = options.tracker.onChange(() => this.#disconnectAll());
  }

  get address(): string {
    const { address, port, family } = this.#server.address() as AddressInfo;
    return family === "IPv6" ? `[${address}]:${port}` : `${address}:${port}`;
  }

  get connections(): number {
    return this.#connections.size;
  }

  findClient(peer: string): string | undefined {
    return [...this.#connections].find(({ upstreamAddress }) => upstreamAddress === peer)
      ?.clientAddress;
  }

  open(): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#server.once("error", reject);
      this.#server.listen({ ...this.#options.listen }, () => {
        this.#server.off("error", reject);
        this.#server.on("error", () => {});
        resolve();
      });
    });
  }

  async stop(): Promise<void> {
    this.#unsubscribe();
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    for (const connection of [...this.#connections]) connection.reset();
    await closed;
  }

  async #accept(client: Socket): Promise<void> {
    const { tracker, clock, getAddress, onRoute, maxConnections } = this.#options;
    const { counters } = this;
    counters.accepted += 1;
    const connection = new RoutedConnection({
      client,
      clock,
      counters,
      timings: this.#timings,
      onClose: () => this.#connections.delete(connection),
    });
    // Rejected clients stay connected for up to a second, so limit their number too.
    if (this.#connections.size >= 2 * (maxConnections ?? defaultMaxConnections)) {
      counters.refused.tooMany += 1;
      connection.reset();
      return;
    }
    this.#connections.add(connection);
    if (this.#connections.size > (maxConnections ?? defaultMaxConnections)) {
      return connection.refuse("tooMany");
    }
    const { leader } = tracker;
    if (leader === undefined) return connection.refuse("noLeader");
    const address = getAddress(leader);
    if (address === undefined || !(await connection.dial(requireAddress(address)))) {
      return connection.refuse("unreachable");
    }
    if (!(await tracker.confirm(leader))) {
      return connection.refuse(tracker.leader === undefined ? "noLeader" : "unreachable");
    }
    if (connection.isClosed) return;
    onRoute?.(leader, this.name);
    connection.startForwarding();
  }

  /**
   * Disconnects all clients of the previous leader. Connections that are still being set up are
   * skipped, because their leader check in `#accept` will fail.
   */
  #disconnectAll(): void {
    for (const connection of [...this.#connections]) {
      if (!connection.isForwarding) continue;
      this.counters.cut += 1;
      connection.drain();
    }
  }
}
