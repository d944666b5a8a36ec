import { once } from "node:events";
import { createServer } from "node:net";
import { createSystemRandom } from "@leaderlab/clock";

/** Whether a port of the loopback address is free. */
export async function isFree(port: number): Promise<boolean> {
  const server = createServer();
  try {
    const listening = once(server, "listening");
    server.listen(port, "127.0.0.1");
    await listening;
  } catch {
    return false;
  }
  server.close();
  await once(server, "close");
  return true;
}

/** These ports lie below the ephemeral range, so outgoing connections cannot take them. */
const ports = { first: 10_240, count: 20_000 } as const;
const maxTries = 100;
let next = Math.floor(createSystemRandom().nextFloat() * ports.count);

/**
 * Returns a free port. Ports are handed out in sequence, because an earlier caller may not have
 * bound its port yet. The sequence starts at random to avoid collisions with other test processes.
 */
export async function freePort(): Promise<number> {
  for (let attempt = 0; attempt < maxTries; attempt++) {
    const port = ports.first + next;
    next = (next + 1) % ports.count;
    if (await isFree(port)) return port;
  }
  throw new Error(`none of ${maxTries} ports up to ${ports.first + next} was free`);
}
