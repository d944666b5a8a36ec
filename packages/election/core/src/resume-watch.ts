import type { Clock } from "@leaderlab/clock";
import { EtcdClientError, texts } from "./errors.ts";
import type { EtcdClient, KeyRange, WatchResult } from "./etcd-client.ts";
import { createBackoff } from "./until-available.ts";

export interface ResumeWatchOptions {
  readonly client: EtcdClient;
  readonly clock: Clock;
  readonly range: KeyRange;
  /** The first revision to report, or 0 to start now. */
  readonly startRevision: number;
  readonly signal: AbortSignal;
}

/**
 * Watches a range and reconnects whenever the stream breaks. After a backoff, the watch resumes
 * from the next unseen revision, so no change is missed or repeated. Each new stream first yields a
 * result with `created` set and no events. Throws the signal's reason on abort, or an
 * EtcdClientError if etcd rejects the watch, for example because the revision was compacted.
 *
 * Mirrors: etcd clientv3's watcher, which resumes its substreams the same way.
 */
export async function* resumeWatch(
  options: ResumeWatchOptions,
): AsyncGenerator<WatchResult, never> {
  const { client, clock, range, signal } = options;
  const backoff = createBackoff(clock, signal);
  let nextRevision = options.startRevision;
  for (;;) {
    try {
      for await (const result of client.watch(range, nextRevision, signal)) {
        backoff.reset();
        nextRevision = revisionAfter(result, nextRevision);
        yield result;
      }
    } catch (error) {
      signal.throwIfAborted();
      if (!isTransient(error)) throw error;
    }
    await backoff.wait();
  }
}

/** Returns the revision from which to resume if the stream breaks after `result`. */
export function revisionAfter(result: WatchResult, nextRevision: number): number {
  const last = result.events.at(-1);
  if (last !== undefined) return last.kv.modRevision + 1;
  if (!result.created) return result.revision + 1;
  // A watch from "now" must continue from the revision at which it was confirmed, or a change during an outage is lost.
  return nextRevision === 0 ? result.revision + 1 : nextRevision;
}

/**
 * Returns true if a watch should resume after this error. Like Go, it treats INTERNAL (a truncated
 * frame, for example) as transient.
 */
export function isTransient(error: unknown): boolean {
  if (!(error instanceof EtcdClientError)) return false;
  // Each stream has a new token, which a member can reject if another member has only just issued it.
  if (error.message === texts.invalidAuthToken) return true;
  return error.code === "UNAVAILABLE" || error.code === "INTERNAL";
}
