import { EtcdError } from "../common/errors.ts";
import { type Interval, IntervalTree } from "../common/interval-tree.ts";
import type { ByteString, DeleteRangeRequest, RequestOp } from "../common/requests.ts";

/** What a list of operations may write. */
interface Writes {
  readonly puts: Set<ByteString>;
  readonly deletes: Deletes;
}

/**
 * Throws `duplicateKey` if the operations could put a key twice, or both put and delete a key. The
 * two branches of a nested transaction may put the same key, because only one branch runs.
 *
 * Mirrors: checkIntervals in etcd server/etcdserver/api/v3rpc/key.go, including two quirks. A
 * nested put followed by a nested delete of the same key is accepted, and an unbounded delete
 * (`rangeEnd` "\0") is treated as empty.
 */
export function checkOverlap(ops: readonly RequestOp[]): void {
  collectWrites(ops);
}

function collectWrites(ops: readonly RequestOp[]): Writes {
  const puts = new Set<ByteString>();
  const deletes = new Deletes();
  for (const op of ops) if (op.kind === "deleteRange") deletes.addRange(op.request);
  for (const op of ops) {
    if (op.kind !== "txn") continue;
    const success = collectWrites(op.request.success);
    const failure = collectWrites(op.request.failure);
    for (const key of success.puts) addPut(key, puts, deletes);
    for (const key of failure.puts) if (!success.puts.has(key)) addPut(key, puts, deletes);
    deletes.addAll(success.deletes);
    deletes.addAll(failure.deletes);
  }
  for (const op of ops) if (op.kind === "put") addPut(op.request.key, puts, deletes);
  return { puts, deletes };
}

function addPut(key: ByteString, puts: Set<ByteString>, deletes: Deletes): void {
  if (puts.has(key) || deletes.covers(key)) throw new EtcdError("duplicateKey");
  puts.add(key);
}

/**
 * The deleted key ranges. An interval tree avoids O(n²) checks for a transaction with n puts and n
 * deletes.
 */
class Deletes {
  readonly #tree = new IntervalTree<true>();

  addRange({ key, rangeEnd }: DeleteRangeRequest): void {
    // The end is used literally: "\0" is before every key, which makes the interval empty.
    if (rangeEnd === "") this.#add({ begin: key, end: `${key}\0` });
    else if (key < rangeEnd) this.#add({ begin: key, end: rangeEnd });
  }

  addAll(other: Deletes): void {
    for (const [interval] of other.#tree.entries()) this.#add(interval);
  }

  covers(key: ByteString): boolean {
    return this.#tree.covers(key);
  }

  #add(interval: Interval): void {
    this.#tree.add(interval, true);
  }
}
