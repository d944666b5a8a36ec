import type { Clock, Random } from "@leaderlab/clock";
import { postgresTexts } from "../errors/postgres-texts.ts";
import { DatabaseError } from "./key-value-store.ts";
import { isConflict } from "./postgres-failure.ts";

/**
 * The maximum number of attempts per transaction. Mirrors: lnd kvdb/sqlbase DefaultNumTxRetries.
 */
const maxAttempts = 50;
/** The first backoff delay, before ±50% jitter. Mirrors: lnd sqldb randRetryDelay. */
const firstDelayMs = 50;
const maxDelayMs = 1000;

/** The dependencies of `retryConflicts`. */
export interface RetryDeps {
  readonly clock: Pick<Clock, "sleep">;
  readonly random: Pick<Random, "nextFloat">;
  /** Cancels the backoff, which makes the transaction fail with its conflict error. */
  readonly signal: AbortSignal;
}

/**
 * Retries a transaction after serialization conflicts, with exponential backoff of up to a second.
 * Rejects with a `DatabaseError` when the attempts run out. Any other error is passed on at once.
 */
export async function retryConflicts<T>(
  transact: () => Promise<T>,
  { clock, random, signal }: RetryDeps,
): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await transact();
    } catch (conflict) {
      if (!isConflict(conflict)) throw conflict;
      if (attempt === maxAttempts) {
        throw new DatabaseError(postgresTexts.retriesExceeded, { cause: conflict });
      }
      const delayMs = firstDelayMs * (0.5 + random.nextFloat()) * 2 ** (attempt - 1);
      await clock.sleep(Math.min(delayMs, maxDelayMs), signal).catch(() => {
        throw conflict;
      });
    }
  }
}
