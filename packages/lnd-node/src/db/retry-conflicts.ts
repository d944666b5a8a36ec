import type { Clock, Random } from "@leaderlab/clock";
import { postgresTexts } from "../errors/postgres-texts.ts";
import { DatabaseError } from "./key-value-store.ts";
import { isConflict } from "./postgres-failure.ts";

/**
 * How often a transaction that runs into another one is tried at most. Mirrors: lnd kvdb/sqlbase DefaultNumTxRetries.
 */
const maxAttempts = 50;
/** The first wait is between half and one and a half times this. Mirrors: lnd sqldb randRetryDelay. */
const firstDelayMs = 50;
const maxDelayMs = 1000;

/** What retries need. */
export interface RetryParts {
  readonly clock: Pick<Clock, "sleep">;
  readonly random: Pick<Random, "nextFloat">;
  /** Cancels the waiting: then the transaction fails with its conflict. */
  readonly signal: AbortSignal;
}

/**
 * Retries a transaction while it fails only because of a concurrent one, with waits that double up to a second. Rejects
 * with a DatabaseError when it never succeeds, and with any other error of the transaction.
 */
export async function retryConflicts<T>(
  transact: () => Promise<T>,
  { clock, random, signal }: RetryParts,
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
