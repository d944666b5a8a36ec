import type { Bucket, Entry, EntrySize } from "@leaderlab/bbolt";
import {
  type EtcdState,
  type LeaseState,
  RecordEncoder,
  storedValueBytes,
} from "@leaderlab/etcd-core";
import { alarmNumber } from "../../common/alarm-wire.ts";
import { encodeFields, type ProtoField } from "./proto-fields.ts";
import { authEntries, roleEntry, userEntry } from "./stored-auth.ts";
import { encodeMember, memberKey } from "./stored-member.ts";

/** The raft index and term that etcd's database stores alongside the data. */
export interface SnapshotPosition {
  readonly raftIndex: number;
  readonly raftTerm: number;
}

/** The first etcd version that records its storage version in the database. */
export const firstVersionWithStorageVersion = "3.6.0";

/**
 * Encodes a state as the buckets of etcd's database, sorted by name.
 *
 * Mirrors: etcd server/storage/schema.
 */
export function encodeBuckets(state: EtcdState, position: SnapshotPosition): readonly Bucket[] {
  return [
    smallBucket(
      "alarm",
      state.alarms.map((alarm) => ({ key: encodeAlarm(alarm), value: emptyValue })),
    ),
    smallBucket("auth", authEntries(state.auth)),
    smallBucket("authRoles", state.auth.roles.map(roleEntry)),
    smallBucket("authUsers", state.auth.users.map(userEntry)),
    smallBucket("cluster", clusterEntries(state)),
    { name: "key", entries: () => recordEntries(state), sizes: () => recordSizes(state) },
    smallBucket("lease", state.leases.map(leaseEntry)),
    smallBucket(
      "members",
      state.membership.members.map((member) => ({
        key: memberKey(member.id),
        value: encodeMember(member),
      })),
    ),
    smallBucket(
      "members_removed",
      state.membership.removedIds.map((id) => ({ key: memberKey(id), value: utf8("removed") })),
    ),
    smallBucket("meta", metaEntries(state, position)),
  ];
}

const emptyValue = new Uint8Array();
const utf8 = (value: string) => Buffer.from(value);

/** Builds a small bucket from unsorted entries. */
function smallBucket(name: string, entries: readonly Entry[]): Bucket {
  const sorted = entries.toSorted((a, b) => Buffer.compare(a.key, b.key));
  return { name, entries: () => sorted };
}

function* recordEntries({ records }: EtcdState): Iterable<Entry> {
  const encoder = new RecordEncoder();
  for (const stored of records) {
    yield { key: encoder.key(stored), value: encoder.value(stored.record) };
  }
}

function* recordSizes({ records }: EtcdState): Iterable<EntrySize> {
  const encoder = new RecordEncoder();
  for (const stored of records) {
    yield { key: encoder.key(stored), valueBytes: storedValueBytes(stored.record) };
  }
}

function encodeAlarm(alarm: EtcdState["alarms"][number]): Uint8Array {
  const fields: ProtoField[] = [
    [1, alarm.memberId],
    [2, BigInt(alarmNumber(alarm.type))],
  ];
  return encodeFields(fields.filter(([, value]) => value !== 0n));
}

/**
 * Encodes a lease. Like etcd, this omits the remaining time, so a lease has its full TTL after a
 * restart.
 */
function leaseEntry({ id, grantedTtlSeconds }: LeaseState): Entry {
  const fields: ProtoField[] = [
    [1, id],
    [2, BigInt(grantedTtlSeconds)],
  ];
  return { key: uint64(id), value: encodeFields(fields) };
}

function clusterEntries({ clusterVersion }: EtcdState): Entry[] {
  const { version, downgradeTarget } = clusterVersion;
  const downgrade = JSON.stringify({ "target-version": downgradeTarget, enabled: true });
  return [
    { key: utf8("clusterVersion"), value: utf8(version) },
    ...(downgradeTarget === undefined ? [] : [{ key: utf8("downgrade"), value: utf8(downgrade) }]),
  ];
}

function metaEntries(state: EtcdState, { raftIndex, raftTerm }: SnapshotPosition): Entry[] {
  const { compactRevision, clusterVersion, membership } = state;
  const compactionKeys = compactRevision < 0 ? [] : ["finishedCompactRev", "scheduledCompactRev"];
  const version = clusterVersion.version;
  return [
    { key: utf8("confState"), value: utf8(confState(membership.members)) },
    { key: utf8("consistent_index"), value: uint64(BigInt(raftIndex)) },
    ...compactionKeys.map((name) => ({ key: utf8(name), value: revisionBytes(compactRevision) })),
    ...(version < firstVersionWithStorageVersion
      ? []
      : [{ key: utf8("storageVersion"), value: utf8(version) }]),
    { key: utf8("term"), value: uint64(BigInt(raftTerm)) },
  ];
}

function confState(members: EtcdState["membership"]["members"]): string {
  const ids = (isLearner: boolean) =>
    members.filter((member) => member.isLearner === isLearner).map(({ id }) => id);
  const learners = ids(true);
  const learnersField = learners.length > 0 ? `,"learners":[${learners}]` : "";
  return `{"voters":[${ids(false)}]${learnersField},"auto_leave":false}`;
}

function revisionBytes(revision: number): Buffer {
  return Buffer.concat([uint64(BigInt(revision)), utf8("_"), uint64(0n)]);
}

function uint64(value: bigint): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64BE(BigInt.asUintN(64, value));
  return bytes;
}
