import { EtcdError } from "../common/errors.ts";
import { rangeContains } from "../common/key-range.ts";
import type {
  DeleteRangeRequest,
  RangeRequest,
  RequestOp,
  TxnRequest,
} from "../common/requests.ts";
import type { ResponseOp, TxnResponse } from "../common/responses.ts";
import type { ReadView } from "../mvcc/read-view.ts";
import type { WriteTxn } from "../mvcc/write-txn.ts";
import { compareHolds } from "./compare.ts";
import { applyDeleteRange } from "./delete-range.ts";
import {
  applyPut,
  type LeaseLookup,
  needsPreviousRecord,
  requireLease,
  requirePrevious,
} from "./put.ts";
import { applyRange } from "./range.ts";

/**
 * A transaction whose compares have been evaluated. It contains only the operations that will run.
 */
interface DecidedTxn {
  readonly succeeded: boolean;
  readonly ops: readonly DecidedOp[];
}

type SimpleOp = Exclude<RequestOp, { readonly kind: "txn" | "none" }>;
type DecidedOp = SimpleOp | { readonly kind: "txn"; readonly txn: DecidedTxn };

/** Returns true if a transaction only reads. As in etcd, a nested transaction counts as a write. */
export function isReadOnly(request: TxnRequest): boolean {
  const isRange = (op: RequestOp) => op.kind === "range";
  return request.success.every(isRange) && request.failure.every(isRange);
}

/**
 * Runs a transaction that passed `checkTxn`. It first evaluates all compares, including nested
 * ones, against the unchanged store. It then checks that the chosen operations can run, and only
 * then runs them, so a rejected transaction changes nothing. Throws `futureRevision`, `compacted`,
 * `keyNotFound` and `leaseNotFound`.
 *
 * Mirrors: Txn in etcd server/etcdserver/txn/txn.go.
 */
export function applyTxn(txn: WriteTxn, request: TxnRequest, leases: LeaseLookup): TxnResponse {
  const decided = decide(txn, request);
  requireDecided(txn, decided, leases);
  // For the metrics, a write transaction's compares count as a separate group of reads.
  if (!isReadOnly(request)) txn.counters.endGroup();
  return { ...run(txn, decided), revision: txn.revision };
}

function decide(view: ReadView, request: TxnRequest): DecidedTxn {
  const succeeded = request.compare.every((compare) => compareHolds(view, compare));
  const ops: DecidedOp[] = [];
  for (const op of succeeded ? request.success : request.failure) {
    if (op.kind === "txn") ops.push({ kind: "txn", txn: decide(view, op.request) });
    else if (op.kind !== "none") ops.push(op);
  }
  return { succeeded, ops };
}

/** All operations of a decided transaction, including those of nested ones. */
function flatten(decided: DecidedTxn, ops: SimpleOp[] = []): readonly SimpleOp[] {
  for (const op of decided.ops) {
    if (op.kind === "txn") flatten(op.txn, ops);
    else ops.push(op);
  }
  return ops;
}

function requireDecided(view: ReadView, decided: DecidedTxn, leases: LeaseLookup): void {
  const ops = flatten(decided);
  for (const op of ops) {
    if (op.kind === "range") requireRevision(view, op.request);
    if (op.kind !== "put") continue;
    if (op.request.ignoreValue || op.request.ignoreLease) {
      view.counters.countRange();
      requirePrevious(view.get(op.request.key), op.request);
    }
    requireLease(leases, op.request);
  }
  requireUndeleted(ops);
}

/**
 * Checks a range's revision. Inside a transaction, a negative revision is rejected as compacted.
 */
function requireRevision(view: ReadView, { revision = 0 }: RangeRequest): void {
  if (revision === 0) return;
  if (revision > view.revision) throw new EtcdError("futureRevision");
  if (revision < view.compactRevision) throw new EtcdError("compacted");
}

/**
 * Rejects a put with `ignoreValue` or `ignoreLease` on a key that the same transaction deletes
 * earlier. Deviates: with an unbounded deletion this passes etcd's checks, fails halfway and
 * crashes the real server.
 */
function requireUndeleted(ops: readonly SimpleOp[]): void {
  const deletes: DeleteRangeRequest[] = [];
  for (const op of ops) {
    if (op.kind === "deleteRange" && op.request.rangeEnd !== "") deletes.push(op.request);
    if (op.kind !== "put" || !(op.request.ignoreValue || op.request.ignoreLease)) continue;
    const { key } = op.request;
    if (deletes.some((range) => rangeContains(range, key))) throw new EtcdError("keyNotFound");
  }
}

/**
 * Runs the chosen operations. The revision is 0, because a nested transaction's response has an
 * empty header.
 */
function run(txn: WriteTxn, decided: DecidedTxn): TxnResponse {
  const responses = decided.ops.map((op) => runOp(txn, op));
  return { revision: 0, succeeded: decided.succeeded, responses };
}

function runOp(txn: WriteTxn, op: DecidedOp): ResponseOp {
  switch (op.kind) {
    case "range":
      return { kind: "range", response: applyRange(txn, op.request) };
    case "put":
      if (needsPreviousRecord(op.request)) txn.counters.countRange();
      return { kind: "put", response: applyPut(txn, op.request) };
    case "deleteRange":
      return { kind: "deleteRange", response: applyDeleteRange(txn, op.request) };
    case "txn":
      return { kind: "txn", response: run(txn, op.txn) };
  }
}
