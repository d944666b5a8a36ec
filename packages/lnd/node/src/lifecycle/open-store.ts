import type { Clock, Random } from "@leaderlab/clock";
import type { LndConfig } from "../config/lnd-config.ts";
import type { LndRelease } from "../config/lnd-release.ts";
import { updateBuckets } from "../db/buckets.ts";
import { routeByDatabase } from "../db/etcd-clients.ts";
import { createEtcdStore } from "../db/etcd-store.ts";
import { DatabaseError, type KeyValueStore } from "../db/key-value-store.ts";
import { moveToNativeSql } from "../db/native-sql.ts";
import { ForeignDataError } from "../errors/foreign-data-error.ts";
import { startupTexts } from "../errors/index.ts";
import type { HostEnvironment } from "../host/host-environment.ts";
import { logIn } from "../host/log-in.ts";
import type { Log } from "../log/log.ts";
import { hasChange } from "../versions/version-changes.ts";
import { syncVersion, type VersionCheck } from "./database-version.ts";

/**
 * How many reads of lnd's first transaction on etcd must fail before it gives up, because it takes
 * the first two failures for missing data. Each read has a 30-second timeout.
 */
const etcdOpenAttempts = 3;

/** Options for opening a database. */
export interface OpenStoreDeps {
  readonly clock: Clock;
  readonly random: Pick<Random, "nextFloat">;
  readonly machine: Pick<HostEnvironment, "connectEtcd" | "openLocalStore" | "fence">;
  readonly log?: Log;
  /** Called when a failed read from Postgres must shut the node down. */
  readonly requestShutdown?: () => void;
  /** Called when the fence first refuses the node. */
  readonly onFenced?: () => void;
  /** Called if the real lnd would behave differently on this database, with what it would do. */
  readonly onNotSimulated?: (message: string) => void;
  /** Returns the current releases of the cluster's leaders so far. Default: they are not known. */
  readonly listLeaderReleases?: (() => readonly LndRelease[]) | undefined;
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
  const { refusal, notSimulated } = await checkVersion(store, config, deps, signal);
  if (refusal !== undefined) {
    deps.log?.("ERR", "CHDB", startupTexts.refusingToRevert(refusal.recorded, refusal.own));
    await store.close();
    deps.log?.("ERR", "LTND", startupTexts.newerDatabase);
    throw new DatabaseError(startupTexts.databases(startupTexts.newerDatabase));
  }
  if (notSimulated !== undefined) {
    deps.log?.("WRN", "LTND", `Not simulated: ${notSimulated}`);
    deps.onNotSimulated?.(notSimulated);
  }
  return store;
}

/** Runs lnd's first transaction, and closes the store if it fails. */
async function checkVersion(
  store: KeyValueStore,
  config: LndConfig,
  deps: OpenStoreDeps,
  signal: AbortSignal,
): Promise<VersionCheck> {
  const user = {
    release: config.release,
    usesNativeSql: config.db.postgres.usesNativeSql,
    leaderReleases: deps.listLeaderReleases?.(),
  };
  const attempts = config.db.backend === "etcd" ? etcdOpenAttempts : 1;
  for (let attempt = 1; ; attempt++) {
    try {
      return await updateBuckets(store, (tx) => syncVersion(tx, user));
    } catch (error) {
      const { cause } = error as Error;
      if (!signal.aborted && attempt < attempts) continue;
      await store.close();
      signal.throwIfAborted();
      if (cause instanceof ForeignDataError) throw cause;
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
  const { clock, random, machine, log, requestShutdown } = deps;
  switch (config.db.backend) {
    case "etcd":
      return openEtcdStore(config, deps, signal);
    case "bolt":
    case "postgres":
      if (machine.openLocalStore !== undefined) {
        const storeDeps = { clock, random, signal, log, requestShutdown };
        const store = await machine.openLocalStore(config, storeDeps);
        if (config.db.backend === "bolt") await refuseNativeSql(store, signal);
        return machine.fence?.takeOver(store, deps, signal) ?? store;
      }
      throw new DatabaseError(startupTexts.backendNotSimulated(config.db.backend));
    case "sqlite":
      throw new DatabaseError(startupTexts.backendNotSimulated(config.db.backend));
  }
}

/** A stored lab's database may have been migrated while its node was on Postgres. */
async function refuseNativeSql(store: KeyValueStore, signal: AbortSignal): Promise<void> {
  try {
    await moveToNativeSql(store, false);
  } catch (error) {
    await store.close();
    signal.throwIfAborted();
    throw new DatabaseError(startupTexts.databases((error as Error).message), { cause: error });
  }
}

async function openEtcdStore(
  { db: { etcd }, release }: LndConfig,
  { clock, machine }: OpenStoreDeps,
  signal: AbortSignal,
): Promise<KeyValueStore> {
  const hosts = hasChange(release, "etcdHostList") ? etcd.host.split(",") : [etcd.host];
  const connect = () => machine.connectEtcd(etcd, hosts, clock);
  const clients = { channeldb: connect(), macaroondb: connect(), walletdb: connect() };
  const close = async () => {
    for (const client of Object.values(clients)) client.close();
  };
  try {
    if (etcd.user !== "") {
      for (const client of Object.values(clients)) await logIn(client, clock, signal);
    }
  } catch (error) {
    await close();
    signal.throwIfAborted();
    throw new DatabaseError(startupTexts.etcdBackend((error as Error).message), { cause: error });
  }
  const prefix = etcd.namespace === "" ? "" : `${etcd.namespace}/`;
  return createEtcdStore({
    client: routeByDatabase(clients, prefix),
    clock,
    prefix,
    signal,
    close,
  });
}
