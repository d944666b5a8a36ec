import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { type Clock, createSystemRandom, type Random } from "@leaderlab/clock";
import { resetSocket } from "@leaderlab/leader-proxy/reset-socket";
import { FaultError, type Undo } from "../faults/index.ts";
import { type DirectedToxic, LinkToxics } from "./link-toxics.ts";
import { type Address, RelayedConnection } from "./relayed-connection.ts";

export interface RelayOptions {
  readonly clock: Clock;
  /** Randomness for toxics. */
  readonly random: Random;
  /** Default: a free port of 127.0.0.1. */
  readonly listen?: Address;
  /** The target of connections; called for each one. */
  readonly to: () => Address;
  /** The toxics, if several relays share a link; default: its own. */
  readonly toxics?: LinkToxics;
  /** Whether it reads messages, so that single messages of etcd's gRPC can be lost; default false. Not with TLS. */
  readonly readsGrpc?: boolean;
}

/**
 * A link between real sockets: it listens where the server seems to be, and forwards everything immediately, unless
 * there is a toxic. Ends and resets of one side reach the other as such.
 */
export interface Relay extends AsyncDisposable {
  /** The address for clients. The port stays the same while it is shut. */
  readonly address: Address;
  /** The number of connections. */
  readonly connections: number;
  /** The number of received bytes, in both directions. */
  readonly traffic: number;
  /** The number of connections accepted so far. */
  readonly acceptedConnections?: number;
  /** Whether `peer`, a client's `host:port` as the server sees it, is one of this relay's connections. */
  isUpstreamPeer?(peer: string): boolean;
  /** Adds a toxic, also for open connections. Throws a FaultError if it would need messages that cannot be read. */
  addToxic(placed: DirectedToxic): Undo;
  /** @deprecated Use `addToxic`. */
  poison(placed: DirectedToxic): Undo;
  /** Throws a FaultError that says why messages cannot be read here. */
  requireReadable(): void;
  /** Refuses new connections, like a port without a server; open ones stay. */
  shut(): void;
  /** Listens again. Rejects with Node's error when the port is in use by then. */
  open(): Promise<void>;
  /** Shuts it and resets the remaining connections. */
  stop(): Promise<void>;
}

/** Further connections are reset. */
const maxConnections = 2000;

/** Starts a relay. Rejects with Node's error (EADDRINUSE …) when the address is not available. */
export async function startRelay(options: RelayOptions): Promise<Relay> {
  const relay = new SocketRelay(options);
  await relay.open();
  return relay;
}

class SocketRelay implements Relay {
  readonly #options: RelayOptions;
  readonly #toxics: LinkToxics;
  readonly #connections = new Set<RelayedConnection>();
  #traffic = 0;
  #accepted = 0;
  #address: Address;
  #server: Server | undefined;

  constructor(options: RelayOptions) {
    this.#options = options;
    this.#toxics = options.toxics ?? new LinkToxics();
    this.#address = options.listen ?? { host: "127.0.0.1", port: 0 };
  }

  get address(): Address {
    return this.#address;
  }

  get connections(): number {
    return this.#connections.size;
  }

  get traffic(): number {
    return this.#traffic;
  }

  get acceptedConnections(): number {
    return this.#accepted;
  }

  isUpstreamPeer(peer: string): boolean {
    // A dual-stack server sees IPv4 clients as IPv4-mapped addresses.
    const address = peer.replace(/^::ffff:/, "");
    return [...this.#connections].some(({ upstreamAddress }) => upstreamAddress === address);
  }

  addToxic(placed: DirectedToxic): Undo {
    if (placed.toxic.readsContent === true) this.requireReadable();
    return this.#toxics.add(placed);
  }

  poison(placed: DirectedToxic): Undo {
    return this.addToxic(placed);
  }

  requireReadable(): void {
    if (this.#options.readsGrpc !== true) {
      throw new FaultError("this link does not read messages: it is under TLS, or not etcd's");
    }
    if ([...this.#connections].every(({ canRead }) => canRead)) return;
    throw new FaultError("a connection of this link cannot be read: it speaks TLS, or no HTTP/2");
  }

  async open(): Promise<void> {
    if (this.#server !== undefined) return;
    const { host, port } = this.#address;
    for (const candidate of port === 0 ? keepablePorts() : [port]) {
      const server = createServer({ allowHalfOpen: true, pauseOnConnect: true }, (client) =>
        this.#take(client),
      );
      this.#server = server;
      try {
        await listening(server, { host, port: candidate });
        this.#address = { host, port: (server.address() as AddressInfo).port };
        return;
      } catch (error) {
        this.#server = undefined;
        if (candidate === port) throw error;
      }
    }
  }

  /** Node reports the end of listening only when the last connection is closed; the port is free at once. */
  shut(): void {
    this.#server?.close();
    this.#server = undefined;
  }

  async stop(): Promise<void> {
    this.shut();
    for (const connection of this.#connections) connection.reset();
    await Promise.all([...this.#connections].map(({ closed }) => closed));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  #take(client: Socket): void {
    this.#accepted += 1;
    if (this.#connections.size >= maxConnections) {
      client.on("error", () => {});
      resetSocket(client);
      return;
    }
    const { clock, random, to, readsGrpc = false } = this.#options;
    const toxics = this.#toxics;
    const onBytes = (bytes: number) => {
      this.#traffic += bytes;
    };
    const parts = { client, to: to(), clock, random, toxics, readsGrpc, onBytes };
    const connection = new RelayedConnection(parts);
    this.#connections.add(connection);
    void connection.closed.then(() => this.#connections.delete(connection));
  }
}

/**
 * Free ports below those that systems give to outgoing connections: such a connection could take the port while the
 * relay is shut, and the server could not come back. The last one is the system's own choice.
 */
function* keepablePorts(): Generator<number> {
  const random = createSystemRandom();
  for (let attempt = 0; attempt < 20; attempt++) yield 10_000 + (random.nextUint32() % 22_000);
  yield 0;
}

function listening(server: Server, { host, port }: Address): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once("error", reject);
    server.listen({ host, port }, () => {
      server.off("error", reject);
      server.on("error", () => {});
      resolve();
    });
  });
}
