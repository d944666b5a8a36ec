import { EtcdError, type EtcdErrorName } from "../common/errors.ts";
import type { ByteString, KeyRange, RequestOp, TxnRequest } from "../common/requests.ts";

/** What a list of operations may do to keys, as far as etcd compares it. */
interface Writes {
  readonly puts: ByteString[];
  readonly deletes: KeyRange[];
}

/**
 * Runs the request checks that need no store, transcribed directly from etcd's documentation and
 * source.
 */
export function checkNaively(op: RequestOp, maxOps = 128): void {
  checkShape(op, maxOps);
  if (op.kind !== "txn") return;
  collectWrites(op.request.success);
  collectWrites(op.request.failure);
}

function checkShape(op: RequestOp, maxOps: number): void {
  if (op.kind === "none") reject("keyNotFound");
  if (op.kind === "txn") {
    checkTxnShape(op.request, maxOps);
    return;
  }
  if (op.request.key === "") reject("emptyKey");
  if (op.kind === "range") {
    const { sortOrder, sortTarget } = op.request;
    if (typeof sortOrder === "number" || typeof sortTarget === "number") {
      reject("invalidSortOption");
    }
  }
  if (op.kind === "put") {
    if (op.request.ignoreValue && op.request.value !== "") reject("valueProvided");
    if (op.request.ignoreLease && (op.request.lease ?? 0n) !== 0n) reject("leaseProvided");
  }
}

function checkTxnShape({ compare, success, failure }: TxnRequest, maxOps: number): void {
  const longest = Math.max(compare.length, success.length, failure.length);
  if (longest > maxOps) reject("tooManyOps");
  for (const { key } of compare) if (key === "") reject("emptyKey");
  for (const op of [...success, ...failure]) checkShape(op, maxOps - longest);
}

function collectWrites(ops: readonly RequestOp[]): Writes {
  const puts: ByteString[] = [];
  const deletes: KeyRange[] = ops.flatMap((op) => (op.kind === "deleteRange" ? [op.request] : []));
  const put = (key: ByteString) => {
    if (puts.includes(key) || deletes.some((range) => deletesKey(range, key))) {
      reject("duplicateKey");
    }
    puts.push(key);
  };
  for (const op of ops) {
    if (op.kind !== "txn") continue;
    const [success, failure] = [
      collectWrites(op.request.success),
      collectWrites(op.request.failure),
    ];
    for (const key of new Set([...success.puts, ...failure.puts])) put(key);
    deletes.push(...success.deletes, ...failure.deletes);
  }
  for (const op of ops) if (op.kind === "put") put(op.request.key);
  return { puts, deletes };
}

/** As in etcd, the range end is compared literally, so an unbounded range covers no keys. */
function deletesKey({ key: begin, rangeEnd }: KeyRange, key: ByteString): boolean {
  return rangeEnd === "" ? key === begin : begin <= key && key < rangeEnd;
}

function reject(reason: EtcdErrorName): never {
  throw new EtcdError(reason);
}
