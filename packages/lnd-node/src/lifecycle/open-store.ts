import type { Clock, Random } from "@leaderlab/clock";
import type { LndConfig } from "../config/lnd-config.ts";
import { updateBuckets } from "../db/buckets.ts";
import { createEtcdStore } from "../db/etcd-store.ts";
import { DatabaseError, type KeyValueStore } from "../db/key-value-store.ts";
import { startupTexts } from "../errors/index.ts";
import type { HostEnvironment } from "../host/host-environment.ts";
import type { Log } from "../log/log.ts";
import { hasChange } from "../versions/version-changes.ts";

/**
 * How many times lnd attempts its first transaction before it gives up. Each attempt has a
 * 30-second timeout.
 */
const openAttempts = 3;
const databaseVersion = Buffer.from([0, 0, 0, 35]);

/** Options for opening a database. */
export interface OpenStoreDeps {
  readonly clock: Clock;
  readonly random: Pick<Random, "nextFloat">;
  readonly machine: Pick<HostEnvironment, "connectEtcd" | "openLocalStore">;
  readonly log?: Log;
}

/**
 * Opens the node's database and waits until it responds. Rejects with a `DatabaseError` that has
 * lnd's message, or with the signal's reason.
 */
export async function openStore(
  config: LndConfig,
  deps: OpenStoreDeps,
  signal: AbortSignal,
): Promise<KeyValueStore> {
  const store = await createStore(config, deps, signal);
  for (let attempt = 1; ; attempt++) {
    try {
      await updateBuckets(store, async (tx) => {
        const path = ["channeldb", "metadata"] as const;
        if ((await tx.get(path, "dbp")) === undefined) await tx.put(path, "dbp", databaseVersion);
      });
      return store;
    } catch (error) {
      if (!signal.aborted && attempt < openAttempts) continue;
      await store.close();
      signal.throwIfAborted();
      const reason = startupTexts.graphDatabase((error as Error).message);
      throw new DatabaseError(startupTexts.databases(reason), { cause: error });
    }
  }
}

async function createStore(
  config: LndConfig,
  deps: OpenStoreDeps,
  signal: AbortSignal,
): Promise<KeyValueStore> {
  const { clock, random, machine, log } = deps;
  switch (config.db.backend) {
    case "etcd": {
      const { host, namespace } = config.db.etcd;
      const hosts = hasChange(config.release, "etcdHostList") ? host.split(",") : [host];
      const client = machine.connectEtcd(config.db.etcd, hosts, clock);
      const prefix = namespace === "" ? "" : `${namespace}/`;
      return createEtcdStore({ client, clock, prefix, signal, close: async () => client.close() });
    }
    case "bolt":
    case "postgres":
      if (machine.openLocalStore !== undefined) {
        return machine.openLocalStore(config, { clock, random, signal, log });
      }
      throw new DatabaseError(startupTexts.backendNotSimulated(config.db.backend));
    case "sqlite":
      throw new DatabaseError(startupTexts.backendNotSimulated(config.db.backend));
  }
}
