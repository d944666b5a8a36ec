import { once } from "node:events";
import { createServer, type Server, type Socket } from "node:net";
import type { Clock, Random } from "@leaderlab/clock";
import { resetSocket } from "@leaderlab/leader-proxy/reset-socket";
import { PortReservations } from "@leaderlab/rpc/ports";
import { FaultError, type Undo } from "../common/fault-kind.ts";
import { type DirectedToxic, LinkToxics } from "./link-toxics.ts";
import { type Address, RelayedConnection } from "./relayed-connection.ts";

export interface RelayOptions {
  readonly clock: Clock;
  /** Randomness for toxics. */
  readonly random: Random;
  /** The address to listen on. Default: a free port on 127.0.0.1. */
  readonly listen?: Address;
  /** Returns the upstream address. Called for each connection. */
  readonly to: () => Address;
  /** Toxics shared with other relays of the same link. Default: a private set. */
  readonly toxics?: LinkToxics;
  /**
   * Whether to parse etcd's gRPC traffic, which is needed to drop individual messages. This does
   * not work over TLS. Default: false.
   */
  readonly readsGrpc?: boolean;
}

/**
 * A TCP proxy that forwards traffic unchanged unless a toxic is active. FINs and RSTs are
 * propagated as such. A node's relay listens only while the node does, so that clients of a dead
 * node are refused.
 */
export interface Relay extends AsyncDisposable {
  /** The address that clients connect to. The port stays the same across `shut` and `open`. */
  readonly address: Address;
  /** The number of open connections. */
  readonly connections: number;
  /** The number of received bytes, in both directions. */
  readonly traffic: number;
  /** The number of connections accepted so far. */
  readonly acceptedConnections: number;
  /**
   * Returns true if this relay opened the upstream connection whose source address is `peer`
   * (`host:port`).
   */
  isUpstreamPeer(peer: string): boolean;
  /** @internal Returns the connection that the server sees as `peer`. */
  findConnection(peer: string): RelayedConnection | undefined;
  /**
   * Adds a toxic to new and open connections. Throws a FaultError if it needs to read messages and
   * the relay cannot.
   */
  addToxic(directed: DirectedToxic): Undo;
  /** Throws a FaultError if the relay cannot parse its traffic. */
  requireReadable(): void;
  /** Closes the listener, so that new connections are refused. Open connections are not affected. */
  shut(): void;
  /**
   * Starts listening again. Rejects with Node's error if the port has been taken in the meantime.
   */
  open(): Promise<void>;
  /** Stops listening and resets the open connections. */
  stop(): Promise<void>;
}

/** Connections beyond this limit are reset. */
const maxConnections = 2000;

/**
 * Starts a relay. Rejects with Node's error (such as EADDRINUSE) if it cannot listen.
 *
 * @example
 * const to = () => ({ host: "127.0.0.1", port: 2379 });
 * await using relay = await startRelay({ clock, random, to });
 */
export async function startRelay(options: RelayOptions): Promise<Relay> {
  const { host, port } = options.listen ?? { host: "127.0.0.1", port: 0 };
  const reservations = new PortReservations();
  const address = { host, port: port || (await reservations.reserve(host)) };
  const relay = new SocketRelay(options, address, reservations);
  try {
    await relay.open();
  } catch (error) {
    reservations.release();
    throw error;
  }
  return relay;
}

class SocketRelay implements Relay {
  readonly address: Address;
  traffic = 0;
  acceptedConnections = 0;
  readonly #reservations: PortReservations;
  readonly #options: RelayOptions;
  readonly #toxics: LinkToxics;
  readonly #connections = new Set<RelayedConnection>();
  #server: Server | undefined;

  constructor(options: RelayOptions, address: Address, reservations: PortReservations) {
    this.address = address;
    this.#reservations = reservations;
    this.#options = options;
    this.#toxics = options.toxics ?? new LinkToxics();
  }

  get connections(): number {
    return this.#connections.size;
  }

  isUpstreamPeer(peer: string): boolean {
    return this.findConnection(peer) !== undefined;
  }

  findConnection(peer: string): RelayedConnection | undefined {
    // A dual-stack server sees IPv4 clients as IPv4-mapped addresses.
    const address = peer.replace(/^::ffff:/, "");
    return [...this.#connections].find(({ upstreamAddress }) => upstreamAddress === address);
  }

  addToxic(directed: DirectedToxic): Undo {
    if (directed.toxic.readsContent === true) this.requireReadable();
    return this.#toxics.add(directed);
  }

  requireReadable(): void {
    if (this.#options.readsGrpc !== true) {
      throw new FaultError(
        "this link cannot read messages, because it uses TLS or does not lead to etcd",
      );
    }
    if ([...this.#connections].every(({ canRead }) => canRead)) return;
    throw new FaultError("a connection of this link cannot be read: it uses TLS or is not HTTP/2");
  }

  async open(): Promise<void> {
    if (this.#server !== undefined) return;
    const server = createServer({ allowHalfOpen: true, pauseOnConnect: true });
    server.on("connection", (client) => this.#accept(client)).on("error", () => {});
    this.#server = server;
    try {
      const { host, port } = this.address;
      await once(server.listen({ host, port }), "listening");
    } catch (error) {
      this.#server = undefined;
      throw error;
    }
  }

  /**
   * Closes the listener immediately. It does not wait for the server's close event, which fires only
   * after the last connection ends.
   */
  shut(): void {
    this.#server?.close();
    this.#server = undefined;
  }

  async stop(): Promise<void> {
    this.shut();
    this.#reservations.release();
    for (const connection of this.#connections) connection.reset();
    await Promise.all([...this.#connections].map(({ closed }) => closed));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  #accept(client: Socket): void {
    this.acceptedConnections += 1;
    if (this.#connections.size >= maxConnections) {
      client.on("error", () => {});
      resetSocket(client);
      return;
    }
    const { clock, random, to, readsGrpc = false } = this.#options;
    const toxics = this.#toxics;
    const onBytes = (bytes: number) => {
      this.traffic += bytes;
    };
    const options = { client, to: to(), clock, random, toxics, readsGrpc, onBytes };
    const connection = new RelayedConnection(options);
    this.#connections.add(connection);
    void connection.closed.then(() => this.#connections.delete(connection));
  }
}
