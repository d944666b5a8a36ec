import { decodeByteString as decode, type TracedMember } from "./traced-etcd.ts";
import type { Tracer } from "./tracer.ts";

/** What one etcd member has applied. */
export interface ReplicaSample {
  /** The member's name, or `etcd` if there is only one. */
  readonly member: string;
  /** The keys without a lease, in ascending order. */
  readonly values: readonly { readonly key: string; readonly value: string }[];
  /** The keys of locks, oldest first. The first key of each lock belongs to its holder. */
  readonly locks: readonly { readonly lock: string; readonly client: string }[];
}

/** A client's lease, according to etcd's leader. */
export interface LeaseSample {
  readonly client: string;
  readonly ttlMs: number;
  /** When the lease expires unless it is renewed, in milliseconds on the timeline. */
  readonly expiresMs: number;
}

/** The contents of etcd from `atMs` until the next sample. */
export interface EtcdSample {
  readonly atMs: number;
  readonly replicas: readonly ReplicaSample[];
  /** Empty while etcd has no leader, because no other member tracks the time left. */
  readonly leases: readonly LeaseSample[];
}

const maxSamples = 5000;
const maxKeys = 100;
/** In etcd, the range from "\0" to "\0" covers all keys. */
const allKeys = { key: "\0", rangeEnd: "\0", limit: maxKeys };

/**
 * Samples every member's store in a simulated cluster. Returns a list that grows by one sample
 * whenever the contents change, up to 5,000 samples.
 */
export function sampleEtcd(
  tracer: Tracer,
  leaseOwners: ReadonlyMap<bigint, string>,
): readonly EtcdSample[] {
  const samples: EtcdSample[] = [];
  let lastContents = "";
  tracer.onEtcdChange(({ members }, atMs) => {
    if (samples.length >= maxSamples) return;
    const leader = members.find(({ isLeader }) => isLeader);
    const contents = {
      replicas: members.map((member) => readReplica(member, leaseOwners)),
      leases: leader === undefined ? [] : readLeases(leader, leaseOwners, atMs),
    };
    const text = JSON.stringify(contents);
    if (text !== lastContents) samples.push({ atMs, ...contents });
    lastContents = text;
  });
  return samples;
}

function readReplica(
  { name, store }: TracedMember,
  leaseOwners: ReadonlyMap<bigint, string>,
): ReplicaSample {
  const { kvs } = store.range(allKeys);
  return {
    member: name,
    values: kvs
      .filter(({ lease }) => lease === 0n)
      .map(({ key, value }) => ({ key: decode(key), value: decode(value) })),
    locks: kvs
      .toSorted((a, b) => a.createRevision - b.createRevision)
      .flatMap(({ key, lease }) => {
        const client = leaseOwners.get(lease);
        return client === undefined ? [] : { lock: decode(key).replace(/\/[^/]*$/, ""), client };
      }),
  };
}

function readLeases(
  { store }: TracedMember,
  leaseOwners: ReadonlyMap<bigint, string>,
  nowMs: number,
): readonly LeaseSample[] {
  return [...leaseOwners].flatMap(([lease, client]) => {
    const expiresMs = store.leaseCounter.expiryMs(lease);
    if (expiresMs === undefined || expiresMs <= nowMs) return [];
    const ttlMs = store.leaseTimeToLive(lease, false).grantedTtlSeconds * 1000;
    return { client, ttlMs, expiresMs: Math.round(expiresMs) };
  });
}
