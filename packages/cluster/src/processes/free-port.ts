import { type AddressInfo, createServer } from "node:net";
import { createSystemRandom } from "@leaderlab/clock";

/** Returns `port` if it is free on 127.0.0.1, or any free port if `port` is 0. Rejects if it is in use. */
export function findFreePort(port = 0): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = createServer((socket) => socket.destroy());
    server.on("error", reject);
    server.listen(port, "127.0.0.1", () => {
      const bound = (server.address() as AddressInfo).port;
      server.close(() => resolve(bound));
    });
  });
}

/** These ports lie below the ephemeral range, so an outgoing connection cannot take one before its program binds it. */
const portRange = { first: 10_000, count: 22_000 } as const;
const maxAttempts = 50;
let nextOffset: number | undefined;

/**
 * Returns `previous` if it is still free, and otherwise a free port that this process has not handed out recently,
 * because a copy may bind its port long after it has started.
 */
export async function allocatePort(previous?: number): Promise<number> {
  const ifFree = (port: number) => findFreePort(port).catch(() => undefined);
  let port = previous === undefined ? undefined : await ifFree(previous);
  for (let attempt = 0; port === undefined && attempt < maxAttempts; attempt++) {
    nextOffset = ((nextOffset ?? createSystemRandom().nextUint32()) + 1) % portRange.count;
    port = await ifFree(portRange.first + nextOffset);
  }
  return port ?? findFreePort();
}
