import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import type { Clock } from "@leaderlab/clock";
import type { Backend } from "../backend.ts";
import type { LeaderTracker } from "../leader-tracker.ts";
import { createGateCounters, type GateCounters, type GateName } from "../proxy-counters.ts";
import { requireAddress, type SocketAddress } from "./parse-address.ts";
import { defaultGateTimings, type GateTimings, RoutedConnection } from "./routed-connection.ts";

export interface GateOptions {
  readonly name: GateName;
  readonly listen: SocketAddress;
  readonly tracker: LeaderTracker;
  readonly clock: Clock;
  /** The backend's address for this gate; undefined: it has none. */
  readonly addressOf: (backend: Backend) => string | undefined;
  readonly timings?: Partial<GateTimings> | undefined;
  /** Further clients are refused. Default 1000. */
  readonly maxConnections?: number | undefined;
  /** Called when a client's bytes begin to flow to a backend. */
  readonly onRoute?: ((backend: Backend, gate: GateName) => void) | undefined;
}

/** A port that forwards to the leader. */
export interface Gate {
  readonly name: GateName;
  /** `127.0.0.1:10009` */
  readonly address: string;
  readonly counters: Readonly<GateCounters>;
  /** The current number of connections. */
  readonly connections: number;
  /** Closes the port and cuts every connection. */
  stop(): Promise<void>;
}

const defaultMostConnections = 1000;

/** Opens a gate. Rejects with Node's error (EADDRINUSE …) when the port is not available. */
export async function startGate(options: GateOptions): Promise<Gate> {
  const gate = new LeaderGate(options);
  await gate.open();
  return gate;
}

/**
 * Accepts connections, and forwards each to the leader: once the connection to the leader is open, and the leader's
 * process has answered after that. So no client reaches a process that took over the leader's port and does not lead.
 * Clients do not wait for a future leader: without one, they are refused at once.
 */
class LeaderGate implements Gate {
  readonly name: GateName;
  readonly counters = createGateCounters();
  readonly #options: GateOptions;
  readonly #timings: GateTimings;
  readonly #server: Server;
  readonly #connections = new Set<RoutedConnection>();
  readonly #forget: () => void;

  constructor(options: GateOptions) {
    this.name = options.name;
    this.#options = options;
    this.#timings = { ...defaultGateTimings, ...options.timings };
    this.#server = createServer({ allowHalfOpen: true, pauseOnConnect: true }, (client) => {
      void this.#take(client);
    });
    this.#forget = options.tracker.onChange(() => this.#cutAll());
  }

  get address(): string {
    const { address, port, family } = this.#server.address() as AddressInfo;
    return family === "IPv6" ? `[${address}]:${port}` : `${address}:${port}`;
  }

  get connections(): number {
    return this.#connections.size;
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
    this.#forget();
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    for (const connection of [...this.#connections]) connection.cut();
    await closed;
  }

  async #take(client: Socket): Promise<void> {
    const { tracker, clock, addressOf, onRoute, maxConnections } = this.#options;
    const { counters } = this;
    counters.accepted += 1;
    const connection = new RoutedConnection({
      client,
      clock,
      counters,
      timings: this.#timings,
      onOver: () => this.#connections.delete(connection),
    });
    // Refused clients count, too, until they are gone: they stay a second at most.
    if (this.#connections.size >= 2 * (maxConnections ?? defaultMostConnections)) {
      counters.refused.tooMany += 1;
      connection.cut();
      return;
    }
    this.#connections.add(connection);
    if (this.#connections.size > (maxConnections ?? defaultMostConnections)) {
      return connection.refuse("tooMany");
    }
    const { leader } = tracker;
    if (leader === undefined) return connection.refuse("noLeader");
    const address = addressOf(leader);
    if (address === undefined || !(await connection.dial(requireAddress(address)))) {
      return connection.refuse("unreachable");
    }
    if (!(await tracker.confirm(leader))) {
      return connection.refuse(tracker.leader === undefined ? "noLeader" : "unreachable");
    }
    if (connection.isOver) return;
    onRoute?.(leader, this.name);
    connection.letThrough();
  }

  /** The previous leader gets nothing more; connections that are still being made are refused on their own. */
  #cutAll(): void {
    for (const connection of [...this.#connections]) {
      if (!connection.isLetThrough) continue;
      this.counters.cut += 1;
      connection.cut();
    }
  }
}
