import type { DatabaseReader, Entry } from "@leaderlab/bbolt";
import type { Alarm, EtcdState, LeaseState, StoredRecord } from "@leaderlab/etcd-core";
import { toAlarmType } from "../../common/alarm-wire.ts";
import { assertFitsInHeap } from "../../common/heap-limit.ts";
import { decodeFields, getBytes, getVarint } from "./proto-fields.ts";
import { readAuth } from "./stored-auth.ts";
import { decodeMember } from "./stored-member.ts";

/** The cluster version to assume when none is stored, as etcd's own restore does. */
const defaultClusterVersion = "3.5.0";
const recordKeyBytes = 17;

/** A state read from a database file, with the raft index that it was saved at. */
export interface RestoredState {
  readonly state: Omit<EtcdState, "proposals">;
  readonly raftIndex: number;
}

/**
 * Decodes the state in an etcd database. An unfinished compaction counts as complete. Throws an
 * Error if the database is not etcd's, or HeapLimitError if it is too large to load.
 *
 * Mirrors: restore in etcd server/storage/mvcc/kvstore.go, initAndRecover in
 * server/lease/lessor.go.
 */
export function decodeBuckets(database: DatabaseReader): RestoredState {
  for (const name of ["key", "meta"]) {
    if (!database.bucketNames.includes(name)) throw new Error(`no bucket ${name}: not etcd's`);
  }
  const meta = indexByKey(database.entries("meta"));
  const cluster = indexByKey(database.entries("cluster"));
  const compactions = ["finishedCompactRev", "scheduledCompactRev"].map((name) => meta.get(name));
  const compactRevision = Math.max(
    -1,
    ...compactions.map((bytes) => (bytes ? revision(bytes) : -1)),
  );
  assertFitsInHeap(valueLengths(database.entries("key")));
  const { records, lastRevision } = readRecords(database.entries("key"));
  return {
    raftIndex: Number(uint64(meta.get("consistent_index") ?? Buffer.alloc(8))),
    state: {
      revision: Math.max(1, lastRevision, compactRevision),
      compactRevision,
      records,
      leases: Array.from(database.entries("lease"), decodeLease),
      alarms: Array.from(database.entries("alarm"), decodeAlarm),
      auth: readAuth(database),
      membership: {
        members: Array.from(database.entries("members"), ({ key, value }) =>
          decodeMember(key, value),
        ),
        removedIds: Array.from(database.entries("members_removed"), ({ key }) =>
          BigInt(`0x${Buffer.from(key).toString()}`),
        ),
      },
      clusterVersion: {
        version: cluster.get("clusterVersion")?.toString() ?? defaultClusterVersion,
        downgradeTarget: downgradeTarget(cluster.get("downgrade")),
      },
    },
  };
}

function* valueLengths(entries: Iterable<Entry>): Iterable<number> {
  for (const { value } of entries) yield value.length;
}

function indexByKey(entries: Iterable<Entry>): ReadonlyMap<string, Buffer> {
  const pairs = Array.from(entries, ({ key, value }) => {
    return [Buffer.from(key).toString(), Buffer.from(value)] as const;
  });
  return new Map(pairs);
}

/**
 * Decodes the key bucket. Records with an empty key, written by `etcdutl snapshot restore
 * --bump-revision`, only raise the revision.
 */
function readRecords(entries: Iterable<Entry>): { records: StoredRecord[]; lastRevision: number } {
  const records: StoredRecord[] = [];
  const keys = new Map<string, string>();
  let lastRevision = 0;
  for (const { key, value } of entries) {
    const stored = decodeRecord(Buffer.from(key), value, keys);
    lastRevision = stored.record.modRevision;
    if (stored.record.key !== "") records.push(stored);
  }
  return { records, lastRevision };
}

/** Decodes one record. `keys` interns key strings, so that all versions of a key share one. */
function decodeRecord(
  bucketKey: Buffer,
  value: Uint8Array,
  keys: Map<string, string>,
): StoredRecord {
  if (bucketKey.length < recordKeyBytes) throw new Error("a record has a truncated revision");
  const fields = decodeFields(value);
  const raw = latin1(getBytes(fields, 1));
  const key = keys.get(raw) ?? raw;
  keys.set(key, key);
  const isTombstone = bucketKey.length > recordKeyBytes;
  const record = {
    key,
    value: isTombstone ? "" : latin1(getBytes(fields, 5)),
    createRevision: isTombstone ? 0 : Number(getVarint(fields, 2)),
    modRevision: revision(bucketKey),
    version: isTombstone ? 0 : Number(getVarint(fields, 4)),
    lease: isTombstone ? 0n : BigInt.asIntN(64, getVarint(fields, 6)),
  };
  return { record, subRevision: Number(bucketKey.readBigUInt64BE(9)) };
}

function decodeLease({ value }: Entry): LeaseState {
  const fields = decodeFields(value);
  const grantedTtlSeconds = Number(BigInt.asIntN(64, getVarint(fields, 2)));
  const id = BigInt.asIntN(64, getVarint(fields, 1));
  return { id, grantedTtlSeconds, remainingMs: 1000 * grantedTtlSeconds };
}

function decodeAlarm({ key }: Entry): Alarm {
  const fields = decodeFields(key);
  return { memberId: getVarint(fields, 1), type: toAlarmType(Number(getVarint(fields, 2))) };
}

function downgradeTarget(raw: Buffer | undefined): string | undefined {
  if (raw === undefined) return undefined;
  const { enabled, "target-version": target } = JSON.parse(raw.toString());
  return enabled === true ? String(target) : undefined;
}

function latin1(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString("latin1");
}

function revision(bytes: Buffer): number {
  return Number(uint64(bytes));
}

function uint64(bytes: Buffer): bigint {
  return bytes.readBigUInt64BE(0);
}
