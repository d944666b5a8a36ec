import { isDeepStrictEqual } from "node:util";
import type { Plain } from "../conformance/plain-message.ts";
import type { Model } from "./checker.ts";
import { storesSeen } from "./stores-seen.ts";

/** A write or read of keys. `prefix` means all keys that start with it. */
export type KeyOp =
  | { readonly kind: "get"; readonly key: string }
  | { readonly kind: "list"; readonly prefix: string }
  | { readonly kind: "put"; readonly key: string; readonly value: string; readonly lease?: number }
  | { readonly kind: "delete"; readonly key: string }
  | { readonly kind: "deleteAll"; readonly prefix: string };

/** A client operation. A transaction compares the revision of one key, and may act on any keys. */
export type EtcdOp =
  | KeyOp
  | {
      readonly kind: "txn";
      readonly key: string;
      readonly modRevision: number;
      readonly success: readonly KeyOp[];
      readonly failure: readonly KeyOp[];
    }
  | { readonly kind: "grant"; readonly lease: number }
  | { readonly kind: "revoke"; readonly lease: number };

/** A response in plain form, or an error message. */
export type EtcdOutput = { readonly answer: Plain } | { readonly refusal: string };

/** A key as it is stored. */
export interface StoredKey {
  readonly value: string;
  readonly create: number;
  readonly mod: number;
  readonly version: number;
  readonly lease: number;
}

/** The whole store. All keys share one revision counter, so they cannot be checked separately. */
export interface EtcdState {
  readonly revision: number;
  readonly keys: ReadonlyMap<string, StoredKey>;
  readonly leases: ReadonlySet<number>;
}

/** The TTL of every lease, long enough that none expires while a history is recorded. */
export const ttlSeconds = 3600;

const leaseNotFound: EtcdOutput = { refusal: "etcdserver: requested lease not found" };

/** The sequential specification of etcd. */
export const etcdModel: Model<EtcdState, EtcdOp, EtcdOutput> = {
  initial: { revision: 1, keys: new Map(), leases: new Set() },
  step(state, op) {
    if (op.kind === "grant") return grant(state, op.lease);
    if (op.kind === "revoke") return revoke(state, op.lease);
    return write(state, op.kind === "txn" ? (draft) => txn(draft, op) : (draft) => act(draft, op));
  },
  agrees: (expected, seen) => isDeepStrictEqual(expected, seen),
  fingerprint: ({ revision, keys, leases }) =>
    JSON.stringify([revision, [...keys].toSorted(byKey), [...leases].toSorted()]),
  rank: { of: ({ revision }) => revision, in: revisionOf },
  evidence: storesSeen,
};

/** Returns the revision in an output, or undefined if it has none. */
export function revisionOf(output: EtcdOutput): number | undefined {
  const header = "answer" in output ? output.answer["header"] : undefined;
  return header === undefined ? undefined : Number((header as Plain)["revision"] ?? 0);
}

interface Step {
  readonly state: EtcdState;
  readonly output: EtcdOutput;
}

/** A write in progress. `keys` is the new content, and `revision` applies if anything changes. */
interface Draft {
  readonly keys: Map<string, StoredKey>;
  readonly leases: ReadonlySet<number>;
  readonly revision: number;
  changed: boolean;
  refused: boolean;
}

function write(state: EtcdState, work: (draft: Draft) => Plain): Step {
  const draft: Draft = {
    keys: new Map(state.keys),
    leases: state.leases,
    revision: state.revision + 1,
    changed: false,
    refused: false,
  };
  const answer = work(draft);
  if (draft.refused) return { state, output: leaseNotFound };
  const revision = draft.changed ? draft.revision : state.revision;
  const next = draft.changed ? { ...state, keys: draft.keys, revision } : state;
  return { state: next, output: { answer: { header: { revision }, ...answer } } };
}

function act(draft: Draft, op: KeyOp): Plain {
  switch (op.kind) {
    case "get":
      return listed(draft, (key) => key === op.key);
    case "list":
      return listed(draft, (key) => key.startsWith(op.prefix));
    case "put":
      return put(draft, op.key, op.value, op.lease ?? 0);
    case "delete":
      return deleted(draft, (key) => key === op.key);
    case "deleteAll":
      return deleted(draft, (key) => key.startsWith(op.prefix));
  }
}

function put(draft: Draft, key: string, value: string, lease: number): Plain {
  if (lease !== 0 && !draft.leases.has(lease)) draft.refused = true;
  const { create, version } = draft.keys.get(key) ?? { create: draft.revision, version: 0 };
  draft.keys.set(key, { value, create, mod: draft.revision, version: version + 1, lease });
  draft.changed = true;
  return {};
}

function listed({ keys }: Draft, wanted: (key: string) => boolean): Plain {
  const kvs = [...keys].filter(([key]) => wanted(key)).toSorted(byKey);
  if (kvs.length === 0) return {};
  return { kvs: kvs.map(plainRecord), count: kvs.length };
}

function deleted(draft: Draft, wanted: (key: string) => boolean): Plain {
  const keys = [...draft.keys.keys()].filter(wanted);
  for (const key of keys) draft.keys.delete(key);
  if (keys.length === 0) return {};
  draft.changed = true;
  return { deleted: keys.length };
}

const responseFields = {
  get: "response_range",
  list: "response_range",
  put: "response_put",
  delete: "response_delete_range",
  deleteAll: "response_delete_range",
} as const;

function txn(draft: Draft, op: Extract<EtcdOp, { kind: "txn" }>): Plain {
  const succeeded = (draft.keys.get(op.key)?.mod ?? 0) === op.modRevision;
  const responses = (succeeded ? op.success : op.failure).map((inner) => {
    const answer = act(draft, inner);
    const revision = draft.changed ? draft.revision : draft.revision - 1;
    return { [responseFields[inner.kind]]: { header: { revision }, ...answer } };
  });
  return { ...(succeeded && { succeeded }), ...(responses.length > 0 && { responses }) };
}

/**
 * Grants a lease. The output omits the header, because etcd fills in its revision only when it
 * responds.
 */
function grant(state: EtcdState, lease: number): Step {
  if (state.leases.has(lease)) {
    return { state, output: { refusal: "etcdserver: lease already exists" } };
  }
  const output = { answer: { ID: lease, TTL: ttlSeconds } };
  return { state: { ...state, leases: new Set([...state.leases, lease]) }, output };
}

function revoke(state: EtcdState, lease: number): Step {
  if (!state.leases.has(lease)) return { state, output: leaseNotFound };
  const keys = new Map([...state.keys].filter(([, record]) => record.lease !== lease));
  const revision = state.revision + (keys.size < state.keys.size ? 1 : 0);
  const leases = new Set([...state.leases].filter((id) => id !== lease));
  return { state: { revision, keys, leases }, output: { answer: {} } };
}

function plainRecord([key, { value, create, mod, version, lease }]: [string, StoredKey]): Plain {
  return {
    key,
    create_revision: create,
    mod_revision: mod,
    version,
    ...(value !== "" && { value }),
    ...(lease !== 0 && { lease }),
  };
}

function byKey([a]: [string, unknown], [b]: [string, unknown]): number {
  return a < b ? -1 : 1;
}
