import { createSocket, type Socket as UdpSocket } from "node:dgram";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { createSystemRandom, type Random } from "@leaderlab/clock";

const loopback = "127.0.0.1";

/**
 * Where free ports are picked. The range lies below the ephemeral ports, which an outgoing
 * connection could take before a program binds them. It ends before 20000, where etcd's own test
 * suite and the blocks that leaderlab's tests reserve begin.
 */
const portRange = { first: 10_240, size: 9760 } as const;
const maxAttempts = 100;

/** The latest ports that this process picked, oldest first. A program may bind its port much later. */
const recentPorts = new Set<number>();
const maxRecentPorts = 2000;

/** Thrown if no port can be picked. */
export class NoFreePortError extends Error {
  override readonly name = "NoFreePortError";
}

/** Listens on a port without serving anything. Rejects if the port is not available. */
export async function holdPort(port: number, host = loopback): Promise<Server> {
  const server = createServer((socket) => socket.destroy()).listen(port, host);
  await once(server, "listening");
  return server;
}

/** Listens on a port and closes it again. If that fails, it returns the code, such as `EADDRINUSE`. */
export async function tryListen(port: number, host = loopback): Promise<string | undefined> {
  try {
    const server = await holdPort(port, host);
    server.close();
    await once(server, "close");
    return undefined;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code ?? String(error);
  }
}

/** How long a reservation's connection to this machine may take. */
const reservationTimeoutMs = 5000;

/**
 * Ports for servers that stop and start again on the same address.
 *
 * Linux gives a closed port to the next program that asks for a free one, unless a connection still
 * uses it. A reservation is such an idle connection. A server can still listen on the port
 * (SO_REUSEADDR), and clients are refused while none does. It does not keep the process alive.
 */
export class PortReservations {
  readonly #sockets = new Set<Socket>();

  /**
   * Returns a free port, which stays reserved until `release`. Rejects if `host` cannot be bound. A
   * wildcard host is reserved on 127.0.0.1 only, where nearly all requests for a free port are made.
   */
  async reserve(host: string | undefined): Promise<number> {
    const server = createServer().listen({ host, port: 0 });
    await once(server, "listening");
    const { address, port } = server.address() as AddressInfo;
    const target = address === "::" || address === "0.0.0.0" ? loopback : address;
    const socket = connect({ host: target, port, timeout: reservationTimeoutMs });
    this.#keep(socket);
    await new Promise<unknown>((resolve) => {
      server.on("error", resolve).on("connection", (accepted) => {
        // A client of the port's previous owner may still be reconnecting.
        if (accepted.remotePort !== socket.localPort) accepted.destroy();
        else resolve(this.#keep(accepted));
      });
      // If a firewall blocks the connection, the port is still usable, only not reserved. After a
      // stall, the timeout fires one turn of the event loop before the connection is accepted.
      socket.once("close", resolve).once("timeout", () => setImmediate(resolve));
    });
    socket.setTimeout(0);
    server.close();
    return port;
  }

  /** Gives all ports back to the system. Servers that listen on them are not affected. */
  release(): void {
    for (const socket of this.#sockets) socket.destroy();
    this.#sockets.clear();
  }

  #keep(socket: Socket): void {
    this.#sockets.add(socket.unref().on("error", () => {}));
  }
}

/**
 * Keeps `findFreePort` in every process from picking a port whose server is stopped for a while.
 *
 * A claim is a UDP socket with the same port number. It does not affect TCP, so the server can listen
 * again, and clients are refused meanwhile. The system ends it if the process dies.
 */
export class PortClaims {
  readonly #sockets = new Map<number, UdpSocket>();

  /** Claims a port until `release`. Returns false if someone else has it. */
  async claim(port: number): Promise<boolean> {
    if (this.#sockets.has(port)) return true;
    const socket = createSocket("udp4").unref();
    try {
      await once(socket.bind({ port, address: loopback, exclusive: true }), "listening");
      this.#sockets.set(
        port,
        socket.on("error", () => {}),
      );
      return true;
    } catch (error) {
      socket.close();
      // If a sandbox forbids UDP, the port is still usable, only not claimed.
      return (error as NodeJS.ErrnoException).code !== "EADDRINUSE";
    }
  }

  /** Claims all of these ports, or if someone else has one, no new ones. */
  async claimAll(ports: readonly number[]): Promise<boolean> {
    const unclaimed = ports.filter((port) => !this.#sockets.has(port));
    const results = await Promise.all(unclaimed.map((port) => this.claim(port)));
    if (results.includes(false)) this.release(unclaimed);
    return !results.includes(false);
  }

  /** Ends the claims on these ports, by default on all. */
  release(ports: readonly number[] = [...this.#sockets.keys()]): void {
    for (const port of ports) {
      this.#sockets.get(port)?.close();
      this.#sockets.delete(port);
    }
  }
}

/** What `findFreePort` looks for. */
export interface FreePortOptions {
  /** The addresses on which the port must be free. Default: 127.0.0.1. */
  readonly hosts?: readonly string[];
  /** The number of consecutive ports. Default: 1. */
  readonly count?: number;
  /** The port to try first, such as the one that a program had before its restart. */
  readonly preferred?: number | undefined;
  /** Ports that are spoken for, although nothing listens on them yet. */
  readonly excluded?: ReadonlySet<number>;
  /** Claims the ports that are found. Default: they stay unclaimed. */
  readonly claims?: PortClaims;
  /** Default: the system's randomness. */
  readonly random?: Pick<Random, "nextFloat">;
}

/**
 * Returns the first of `count` free ports that nobody has claimed, and that this process has not picked
 * recently. Rejects with a NoFreePortError if an address is not local, or if 100 attempts fail.
 */
export async function findFreePort(options: FreePortOptions = {}): Promise<number> {
  const { hosts = [loopback], count = 1, preferred, excluded, claims } = options;
  const random = options.random ?? createSystemRandom();
  const portsFrom = (first: number) => Array.from({ length: count }, (_, index) => first + index);
  if (preferred !== undefined && (await areFree(portsFrom(preferred), hosts, claims)))
    return preferred;
  for (let attempt = 0; attempt < maxAttempts; attempt++) {
    const first = portRange.first + Math.floor(random.nextFloat() * (portRange.size - count + 1));
    const ports = portsFrom(first);
    if (ports.some((port) => recentPorts.has(port) || excluded?.has(port))) continue;
    // The ports are remembered before the first await, so that concurrent calls cannot share one.
    remember(ports);
    if (await areFree(ports, hosts, claims)) return first;
  }
  throw new NoFreePortError(`no port is free on all of ${hosts.join(", ")}`);
}

function remember(ports: readonly number[]): void {
  for (const port of ports) recentPorts.add(port);
  for (const oldest of recentPorts) {
    if (recentPorts.size <= maxRecentPorts) break;
    recentPorts.delete(oldest);
  }
}

async function areFree(
  ports: readonly number[],
  hosts: readonly string[],
  claims: PortClaims | undefined,
): Promise<boolean> {
  for (const host of hosts) {
    const codes = await Promise.all(ports.map((port) => tryListen(port, host)));
    if (codes.includes("EADDRNOTAVAIL"))
      throw new NoFreePortError(`this system has no address ${host}, which a node needs`);
    if (codes.some((code) => code !== undefined)) return false;
  }
  if (claims !== undefined) return claims.claimAll(ports);
  const probe = new PortClaims();
  return probe.claimAll(ports).finally(() => probe.release());
}
