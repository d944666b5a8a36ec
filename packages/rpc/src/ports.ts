import { once } from "node:events";
import { createServer, type Server } from "node:net";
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
  /** Default: the system's randomness. */
  readonly random?: Pick<Random, "nextFloat">;
}

/**
 * Returns the first of `count` free ports that this process has not picked recently. Rejects with a
 * NoFreePortError if an address is not local, or if 100 attempts fail.
 */
export async function findFreePort(options: FreePortOptions = {}): Promise<number> {
  const { hosts = [loopback], count = 1, preferred, excluded } = options;
  const random = options.random ?? createSystemRandom();
  const portsFrom = (first: number) => Array.from({ length: count }, (_, index) => first + index);
  if (preferred !== undefined && (await areFree(portsFrom(preferred), hosts))) return preferred;
  for (let attempt = 0; attempt < maxAttempts; attempt++) {
    const first = portRange.first + Math.floor(random.nextFloat() * (portRange.size - count + 1));
    const ports = portsFrom(first);
    if (ports.some((port) => recentPorts.has(port) || excluded?.has(port))) continue;
    // The ports are claimed before the first await, so that concurrent calls cannot share one.
    remember(ports);
    if (await areFree(ports, hosts)) return first;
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

async function areFree(ports: readonly number[], hosts: readonly string[]): Promise<boolean> {
  for (const host of hosts) {
    const codes = await Promise.all(ports.map((port) => tryListen(port, host)));
    if (codes.includes("EADDRNOTAVAIL"))
      throw new NoFreePortError(`this system has no address ${host}, which a node needs`);
    if (codes.some((code) => code !== undefined)) return false;
  }
  return true;
}
