import { createServer } from "node:net";
import type { Random } from "@leaderlab/clock";
import { ProxyProblem } from "./proxies/proxy-problem.ts";

/**
 * The range to pick from. It lies below the ephemeral range, where an outgoing connection could
 * take a port right after it was found to be free. It ends before 20000, where the fixed ports of
 * etcd's test suite start.
 */
const portRange = { first: 10_240, count: 9760 } as const;
const maxAttempts = 100;
const loopback = ["127.0.0.1"] as const;

/**
 * Returns a port that is free on all of these addresses. Rejects with a ProxyProblem if an address
 * is not local.
 */
export async function freePort(
  random: Random,
  hosts: readonly string[] = loopback,
  excludedPort = 0,
): Promise<number> {
  for (let attempt = 0; attempt < maxAttempts; attempt += 1) {
    const port = portRange.first + (random.nextUint32() % portRange.count);
    const availability = await Promise.all(hosts.map((host) => isFree(host, port)));
    if (port !== excludedPort && availability.every((item) => item)) return port;
  }
  throw new ProxyProblem(`no port is free on all of ${hosts.join(", ")}`);
}

function isFree(host: string, port: number): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once("error", (error: NodeJS.ErrnoException) => {
      if (error.code !== "EADDRNOTAVAIL") return resolve(false);
      const hint = `on macOS \`sudo ifconfig lo0 alias ${host}\` adds it`;
      reject(new ProxyProblem(`this system has no address ${host}, which a node needs; ${hint}`));
    });
    server.listen(port, host, () => server.close(() => resolve(true)));
  });
}
