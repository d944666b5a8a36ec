import { LndError, type Notices } from "@leaderlab/lnd-node";

/** When a stream ends. */
export interface StreamEnd {
  /** The client goes away. */
  readonly call: AbortSignal;
  /** The node stops. */
  readonly stopping: AbortSignal;
  /** lnd's error for clients that are still there. */
  readonly lastWords: string;
}

/** Notices until the client goes away; when the node stops first, the stream ends with an error, as in lnd. */
export function untilStopped<T>(
  notices: Notices<T>,
  { call, stopping, lastWords }: StreamEnd,
): AsyncIterable<T> {
  const subscription = notices.subscribe(AbortSignal.any([call, stopping]));
  return read();
  async function* read(): AsyncGenerator<T> {
    yield* subscription;
    if (stopping.aborted && !call.aborted) throw new LndError("refusedValue", lastWords);
  }
}
