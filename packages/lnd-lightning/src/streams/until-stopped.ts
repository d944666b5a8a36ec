import { type Broadcast, LndError } from "@leaderlab/lnd-node";

/** Determines when a stream ends. */
export interface UntilStoppedOptions {
  /** Aborts when the client disconnects. */
  readonly call: AbortSignal;
  /** Aborts when the node shuts down. */
  readonly stopping: AbortSignal;
  /** The error that lnd sends to clients that are still connected at shutdown. */
  readonly shutdownMessage: string;
}

/**
 * Subscribes until the client disconnects. If the node shuts down first, the stream ends with an
 * error, as in lnd.
 */
export function untilStopped<T>(
  events: Broadcast<T>,
  { call, stopping, shutdownMessage }: UntilStoppedOptions,
): AsyncIterable<T> {
  const subscription = events.subscribe(AbortSignal.any([call, stopping]));
  return read();
  async function* read(): AsyncGenerator<T> {
    yield* subscription;
    if (stopping.aborted && !call.aborted) throw new LndError("refusedValue", shutdownMessage);
  }
}
