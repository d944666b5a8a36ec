import { nextTurn } from "./timer-queue.ts";

/**
 * How many items to process before yielding to the event loop. It amounts to a few milliseconds of
 * work.
 */
export const itemsPerTurn = 25;

/**
 * Runs an iterator to completion and resolves with its return value. Yields to the event loop every
 * `stepsPerTurn` steps, so that the process can keep renewing its lease.
 */
export async function workInTurns<T>(
  steps: Iterator<unknown, T>,
  stepsPerTurn = itemsPerTurn,
): Promise<T> {
  for (let count = 1; ; count += 1) {
    const step = steps.next();
    if (step.done === true) return step.value;
    if (count % stepsPerTurn === 0) await nextTurn();
  }
}

/** Splits a list into batches, yielding to the event loop between them. */
export async function* partsInTurns<T>(items: readonly T[]): AsyncGenerator<readonly T[]> {
  for (let from = 0; from < items.length; from += itemsPerTurn) {
    if (from > 0) await nextTurn();
    yield items.slice(from, from + itemsPerTurn);
  }
}

/** Maps a list, yielding to the event loop between batches. */
export async function mapInTurns<T, R>(items: readonly T[], map: (item: T) => R): Promise<R[]> {
  const mapped: R[] = [];
  for await (const batch of partsInTurns(items)) for (const item of batch) mapped.push(map(item));
  return mapped;
}
