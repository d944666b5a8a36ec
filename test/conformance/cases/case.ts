import type { Ask, RpcName } from "../caller.ts";
import type { Plain, PlainValue } from "../plain-message.ts";
import type { Refusal, Step } from "./step.ts";

export { kept, type Refusal, type Step } from "./step.ts";

/**
 * A test of one behavior that etcd clients can rely on. Revisions are written as on a fresh store,
 * which starts at 1, so a case's first write creates revision 2. Headers omit server-specific IDs.
 *
 * After each case, its keys, leases, users, roles, alarms and added members are removed. The
 * cleanup logs in as root, so a case that enables auth must give root the password "root". A case
 * that changes anything else must set `isFresh`.
 */
export type Case = CaseFacts &
  (
    | (Asking & { readonly answer: Plain })
    | (Asking & { readonly refusal: Refusal })
    | {
        /** Requests to send in order on one watch stream. */
        readonly watch: readonly Plain[];
        /** Steps to run once all watchers have caught up. */
        readonly meanwhile?: readonly Step[];
        /** The expected messages by watch ID. Messages that belong to no watcher are under -1. */
        readonly reported: Readonly<Record<number, readonly Plain[]>>;
      }
    | {
        /** Steps to run in order. */
        readonly steps: readonly Step[];
      }
  );

interface CaseFacts {
  /** A sentence that states the behavior. */
  readonly name: string;
  /** Setup steps. Requests without an expectation must succeed. */
  readonly given?: readonly Step[];
  /** The etcd versions that behave differently, each with an explanation. */
  readonly differs?: Readonly<Record<`${number}.${number}`, string>>;
  /** The reason that our etcd deliberately differs, as listed in docs/fidelity.md or minor-differences.md. */
  readonly deviates?: string;
  /** Field names to mask with `#` at any depth, so that their values are not compared. */
  readonly masked?: readonly string[];
  /** Why this is tested only over gRPC: JSON cannot express it, or the gateway responds differently. */
  readonly grpcOnly?: string;
  /** Extra server flags. Cases with the same flags share a server. */
  readonly flags?: readonly string[];
  /**
   * Runs the case on a dedicated server, because it needs an unused one or leaves it unusable. The
   * case cannot contain a `watch`. This costs about a second, so use it sparingly.
   */
  readonly isFresh?: boolean;
}

interface Asking {
  readonly ask: Ask;
}

/** Builds a request for any method. The message defaults to empty. */
export const call = (rpc: RpcName, request: Plain = {}): Ask => ({ rpc, request });
const ask =
  (rpc: RpcName) =>
  (request: Plain): Ask =>
    call(rpc, request);

export const range = ask("Range");
export const del = ask("DeleteRange");
export const txn = ask("Txn");
export const grant = ask("LeaseGrant");
export const keepAlive = ask("LeaseKeepAlive");
export const timeToLive = ask("LeaseTimeToLive");

/** Builds a request that adds a learner with these peer URLs. */
export const addLearner = (...peerURLs: readonly PlainValue[]): Ask =>
  call("MemberAdd", { peerURLs, isLearner: true });

/** Builds a Put request. */
export const put = (key: string, value: string, more: Plain = {}): Ask => ({
  rpc: "Put",
  request: { key, value, ...more },
});
/** Builds a request for a physical compaction, which completes before etcd responds. */
export const compact = (revision: number): Ask => ({
  rpc: "Compact",
  request: { revision, physical: true },
});
export const revoke = (ID: number): Ask => ({ rpc: "LeaseRevoke", request: { ID } });
export const leases: Ask = { rpc: "LeaseLeases", request: {} };

/** Builders for the operations in a transaction. */
export const inTxn = {
  put: (key: string, value: string, more: Plain = {}): Plain => ({
    request_put: { key, value, ...more },
  }),
  range: (request: Plain): Plain => ({ request_range: request }),
  del: (request: Plain): Plain => ({ request_delete_range: request }),
  txn: (request: Plain): Plain => ({ request_txn: request }),
} as const;

/** Builds a response with only a header at this revision. */
export const at = (revision: number): Plain => ({ header: { revision } });

/**
 * Builds a KeyValue from its key, value, create revision, mod revision, version and extra fields.
 */
export const kv = (
  ...[key, value, create_revision, mod_revision, version, more = {}]: [
    key: string,
    value: string,
    createRevision: number,
    modRevision: number,
    version: number,
    more?: Plain,
  ]
): Plain => ({
  key,
  ...(value !== "" && { value }),
  create_revision,
  mod_revision,
  version,
  ...more,
});

/** Builds the KeyValue of a deleted key. */
export const tombstone = (key: string, mod_revision: number): Plain => ({ key, mod_revision });

/** Returns an array that repeats `value`. */
export const times = (count: number, value: PlainValue): PlainValue[] =>
  Array.from({ length: count }, () => value);

/** Keys that begin with "k". */
export const prefix = { key: "k", range_end: "l" } as const;
/** Every key. */
export const everything = { key: "\0", range_end: "\0" } as const;
