import { createSystemRandom } from "@leaderlab/clock";
import { holdPort, tryListen } from "@leaderlab/rpc/ports";

/** Whether a port of the loopback address is free. */
export async function isFree(port: number): Promise<boolean> {
  return (await tryListen(port)) === undefined;
}

/**
 * The ports for tests, in blocks. They lie below the ephemeral range, so outgoing connections cannot
 * take them. They lie above the ports that `findFreePort` picks, and above the fixed ports of
 * etcd's own test suite, which start at 20000.
 */
const blocks = { firstPort: 21_000, size: 50, count: 230 } as const;

/**
 * Yields the ports of one block after another. A process reserves a block by listening on its first
 * port until it exits, so no other test process gets a port that is unbound for a while, such as
 * that of a stopped server.
 */
export async function* reservePorts(): AsyncGenerator<number, void> {
  const start = Math.floor(createSystemRandom().nextFloat() * blocks.count);
  for (let index = 0; index < blocks.count; index++) {
    const first = blocks.firstPort + ((start + index) % blocks.count) * blocks.size;
    const reservation = await holdPort(first).catch(() => undefined);
    if (reservation === undefined) continue;
    reservation.unref();
    for (let port = first + 1; port < first + blocks.size; port++) {
      if (await isFree(port)) yield port;
    }
  }
}

const ports = reservePorts();

/** Returns a free port that no test process is given again while this one runs. */
export async function freePort(): Promise<number> {
  const next = await ports.next();
  if (next.done) throw new Error("every block of test ports is reserved");
  return next.value;
}
