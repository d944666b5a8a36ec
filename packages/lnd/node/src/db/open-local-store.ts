import { join } from "node:path";
import type { Clock, Random } from "@leaderlab/clock";
import type { LndConfig } from "../config/lnd-config.ts";
import { startupTexts } from "../errors/index.ts";
import type { Log } from "../log/log.ts";
import { openFileStore } from "./file-store.ts";
import { DatabaseError, type KeyValueStore } from "./key-value-store.ts";
import { openPostgresBackend } from "./postgres-backend.ts";
import { connectPostgres } from "./postgres-client.ts";
import { createPostgresEnvironment } from "./postgres-environment.ts";
import { realDisk, type StoreDisk } from "./store-disk.ts";

/** The dependencies of `openLocalStore`. */
export interface LocalStoreDeps {
  readonly clock: Clock;
  readonly random: Pick<Random, "nextFloat">;
  readonly signal: AbortSignal;
  readonly log?: Log | undefined;
  /** Called after a failure that lnd logs as critical, and therefore shuts down for. */
  readonly requestShutdown?: (() => void) | undefined;
}

/**
 * Opens the bolt or Postgres backend. Rejects with a `DatabaseError` that has lnd's message, or
 * with the signal's reason.
 */
export async function openLocalStore(
  config: LndConfig,
  deps: LocalStoreDeps,
  disk: StoreDisk = realDisk,
): Promise<KeyValueStore> {
  const { backend, bolt } = config.db;
  if (backend === "postgres") {
    return openPostgresBackend(config, deps, connectPostgres, createPostgresEnvironment());
  }
  try {
    const { clock, signal, log } = deps;
    const timeoutMs = bolt.lockTimeoutMs;
    const onNotice = (text: string) => log?.("WRN", "LTND", text);
    const options = { clock, timeoutMs, signal, onNotice, disk };
    return await openFileStore(join(config.networkDir, "wallet.db"), options);
  } catch (error) {
    deps.signal.throwIfAborted();
    throw new DatabaseError(startupTexts.boltBackend((error as Error).message), { cause: error });
  }
}
