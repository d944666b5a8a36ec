import { awaitEvent } from "../timeline/await-event.ts";
import type { Cluster } from "./cluster-api.ts";

/** Waits until `predicate` returns true, and tests it after each event. Rejects if `signal` aborts. */
export async function awaitCondition(
  { timeline }: Pick<Cluster, "timeline">,
  predicate: () => boolean,
  signal: AbortSignal,
): Promise<void> {
  while (!predicate()) {
    const afterSeq = timeline.events.at(-1)?.seq ?? 0;
    await awaitEvent(timeline, () => true, { afterSeq, signal });
  }
}
