import { isDeepStrictEqual } from "node:util";
import { type Clock, createSystemRandom } from "@leaderlab/clock";
import { type EtcdClient, EtcdClientError, type LeaseId } from "@leaderlab/election-core";
import type { LndConfig } from "../config/lnd-config.ts";
import { type BucketPath, toBucketKey } from "../db/buckets.ts";
import { refuseRealDatabase } from "../db/postgres-databases.ts";
import { ForeignDataError } from "../errors/foreign-data-error.ts";
import { connectEtcd } from "./etcd-connection.ts";
import type { HostEnvironment } from "./host-environment.ts";

/** Buckets that lnd creates with its database and with its wallet. A simulated node creates neither. */
const realBuckets: readonly BucketPath[] = [
  ["channeldb", "graph-meta"],
  ["walletdb", "wtxmgr"],
];

/**
 * The election prefixes of lnd's default and of the generated manifest. A cluster on Postgres shows only
 * there. A lab beside it would add a wallet to its namespace, and a second election with its nodes' names.
 */
const realPrefixes = ["/leader/", "/lnd/leader/"];

/**
 * The upper half of every simulated node's lease ID. An election key holds only a lease and the
 * node's name, so nothing else tells it from a real node's.
 */
const simulatedLeaseMark = 0x1ead_1ab0n;

/** A key with a TTL up to this may be left over from a stopped program, and is given time to expire. */
const shortTtlSeconds = 10;
const pollIntervalMs = 250;

type GuardedConfig = Pick<LndConfig, "db" | "cluster">;
type EtcdReader = Pick<EtcdClient, "get" | "timeToLive">;

/** Keeps a simulated node out of a real node's etcd data, election and Postgres database. */
export class RealDataGuard {
  readonly #config: GuardedConfig;
  readonly #checksEtcd: boolean;
  readonly #checksPostgres: boolean;
  #hasPassed = false;

  /** An etcd or a Postgres that is the lab's own needs no check. */
  constructor({ db, cluster }: GuardedConfig, isOwnEtcd = false, isOwnPostgres = false) {
    this.#checksPostgres = !isOwnPostgres && db.backend === "postgres";
    this.#config = { db, cluster };
    this.#checksEtcd = !isOwnEtcd && (db.backend === "etcd" || cluster.enableLeaderElection);
  }

  /** Returns whether a node with this configuration would use the same stores. */
  covers(config: GuardedConfig): boolean {
    return isDeepStrictEqual(listStores(config), listStores(this.#config));
  }

  /**
   * Checks before the node starts, and rejects with a `ForeignDataError`. If etcd fails, it resolves,
   * and leaves the check to the machine that `protect` returns.
   */
  async checkNow(clock: Clock, signal: AbortSignal): Promise<void> {
    if (this.#hasPassed) return;
    const { etcd } = this.#config.db;
    let client: ReturnType<typeof connectEtcd> | undefined;
    try {
      if (this.#checksEtcd) client = connectEtcd(etcd, etcd.host.split(","), clock);
      await this.#check(client, clock, signal);
    } catch (error) {
      if (error instanceof ForeignDataError) throw error;
    } finally {
      client?.close();
    }
  }

  /**
   * Returns a machine whose etcd clients write nothing until the check has passed. It is part of their
   * first call, so a node waits for an unavailable etcd exactly as lnd does.
   */
  protect(machine: HostEnvironment): HostEnvironment {
    const random = createSystemRandom();
    return {
      ...machine,
      connectEtcd: (config, endpoints, clock, purpose) => {
        const client = machine.connectEtcd(config, endpoints, clock, purpose);
        const [get, grant] = [client.get.bind(client), client.grant.bind(client)];
        const timeToLive = client.timeToLive?.bind(client);
        const reader = { get, ...(timeToLive && { timeToLive }) };
        // An election begins with a grant, and each of the database's transactions with a read.
        client.grant = async (ttlSeconds, signal) => {
          if (!this.#hasPassed) await this.#check(reader, clock, signal);
          const id = (simulatedLeaseMark << 32n) | BigInt(random.nextUint32());
          return grant(ttlSeconds, signal, id);
        };
        client.get = (request, signal) =>
          this.#hasPassed
            ? get(request, signal)
            : this.#check(reader, clock, signal).then(() => get(request, signal));
        return client;
      },
    };
  }

  async #check(etcd: EtcdReader | undefined, clock: Clock, signal?: AbortSignal): Promise<void> {
    const { db } = this.#config;
    if (this.#checksPostgres) await refuseRealDatabase(db.postgres.dsn, clock);
    if (etcd !== undefined && this.#checksEtcd) {
      await refuseRealBuckets(etcd, this.#config, signal);
      await refuseRealElection(etcd, this.#config, clock, signal);
    }
    this.#hasPassed = true;
  }
}

/** Returns the settings that decide where a node writes. */
function listStores({ db, cluster }: GuardedConfig) {
  const { host, namespace, user } = db.etcd;
  const election = cluster.enableLeaderElection && cluster.etcdElectionPrefix;
  return [db.backend, db.postgres.dsn, host, namespace, user, election];
}

async function refuseRealBuckets(etcd: EtcdReader, { db }: GuardedConfig, signal?: AbortSignal) {
  const { host, namespace } = db.etcd;
  const prefix = Buffer.from(namespace === "" ? "" : `${namespace}/`);
  for (const path of realBuckets) {
    const keys = await readKeys(etcd, { key: Buffer.concat([prefix, toBucketKey(path)]) }, signal);
    if (keys.length === 0) continue;
    throw new ForeignDataError(
      `a simulated node does not write to etcd at ${host}, because a real lnd keeps its data there, ` +
        `under ${prefix}${path[0]}. Use another etcd, or another namespace.`,
    );
  }
}

async function refuseRealElection(
  etcd: EtcdReader,
  config: GuardedConfig,
  clock: Clock,
  signal?: AbortSignal,
): Promise<void> {
  const elections = listElections(config);
  const deadlineMs = clock.now() + (shortTtlSeconds + 1) * 1000;
  for (;;) {
    const candidate = await findForeignCandidate(etcd, elections, signal);
    if (candidate === undefined) return;
    const { grantedTtlSeconds = Infinity } = (await etcd.timeToLive?.(candidate.lease)) ?? {};
    if (grantedTtlSeconds > shortTtlSeconds || clock.now() >= deadlineMs) {
      throw new ForeignDataError(
        `a simulated node does not write to etcd at ${config.db.etcd.host}, because the election key ` +
          `${Buffer.from(candidate.key)} may be a real node's. Use another etcd, or another ` +
          "namespace. If that key's program has stopped, wait until its lease has expired.",
      );
    }
    await clock.sleep(pollIntervalMs, signal);
  }
}

/**
 * Returns the key prefixes of the elections to search. A key under `a/b/` also takes part in the
 * election `a`, so they include each one that encloses the node's own.
 */
function listElections({ db, cluster }: GuardedConfig): ReadonlySet<string> {
  const { namespace } = db.etcd;
  const own = cluster.enableLeaderElection ? `${namespace}${cluster.etcdElectionPrefix}/` : "";
  const enclosing = [...own.matchAll(/\//g)].map(({ index }) => own.slice(0, index + 1));
  return new Set([
    // Other programs can have very many keys under the root.
    ...enclosing.filter((election) => election !== "/" || own === "/"),
    ...realPrefixes.map((prefix) => `${namespace}${prefix}/`),
  ]);
}

/** Returns an election key that no simulated node created. */
async function findForeignCandidate(
  etcd: EtcdReader,
  elections: Iterable<string>,
  signal?: AbortSignal,
) {
  const isSimulated = (lease: LeaseId) => lease >> 32n === simulatedLeaseMark;
  for (const election of elections) {
    // A candidate's key ends with its lease's ID, in hexadecimal.
    const range = { key: Buffer.from(`${election}0`), rangeEnd: Buffer.from(`${election}g`) };
    const candidate = (await readKeys(etcd, range, signal)).find(
      ({ key, lease }) =>
        !isSimulated(lease) && `${Buffer.from(key)}` === `${election}${lease.toString(16)}`,
    );
    if (candidate !== undefined) return candidate;
  }
  return undefined;
}

/** Returns no keys if etcd denies the read. A node cannot use such keys, as it reads before it writes. */
async function readKeys(
  etcd: EtcdReader,
  request: Parameters<EtcdClient["get"]>[0],
  signal?: AbortSignal,
) {
  try {
    return (await etcd.get(request, signal)).kvs;
  } catch (error) {
    if (error instanceof EtcdClientError && error.code === "PERMISSION_DENIED") return [];
    throw error;
  }
}
