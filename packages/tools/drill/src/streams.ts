import { TimeoutError, withTimeout } from "@leaderlab/clock";
import { causes } from "./causes.ts";
import { fail } from "./model.ts";
import { describeError, listNames, type Monitor } from "./monitor.ts";
import type { Observer } from "./observer.ts";

const openTimeoutMs = 15_000;
/** How long a stream must have been open before the stop, so that its end means something. */
const minAgeMs = 1000;

/**
 * Opens a stream to the leader through each client address, and one directly. Returns a set that each
 * address leaves when its stream ends.
 */
export async function openStreams(
  { clients, options }: Observer,
  leader: Monitor,
  signal: AbortSignal,
): Promise<ReadonlySet<Monitor>> {
  const streams = new Set<Monitor>();
  const open = async (monitor: Monitor) => {
    const opening = monitor.endpoint.openStream(signal);
    const { ended } = await withTimeout(options.clock, openTimeoutMs, opening, options);
    streams.add(monitor);
    void ended.then(() => streams.delete(monitor));
  };
  // The direct stream only tells a freeze from a crash. Without it, no freeze is claimed.
  await open(leader).catch(() => {});
  for (const client of clients) {
    await open(client).catch((error) => {
      options.signal.throwIfAborted();
      const message = `${client.name} cannot keep a stream open: ${describeError(error)}`;
      const advice = error instanceof TimeoutError ? causes.bufferedStream : causes.refusedStream;
      throw fail("streams", message, advice);
    });
  }
  await options.clock.sleep(minAgeMs, options.signal);
  return streams;
}

/** Throws a DrillEnd if a client's stream has ended. */
export function checkStreamsOpen({ clients }: Observer, streams: ReadonlySet<Monitor>): void {
  const closed = clients.filter((client) => !streams.has(client));
  if (closed.length === 0) return;
  const message = `${listNames(closed)} cannot keep a stream open: it ended before the stop`;
  throw fail("streams", message, causes.refusedStream);
}
