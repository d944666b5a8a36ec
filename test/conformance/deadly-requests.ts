import type { Operation } from "./operations.ts";
import type { Plain } from "./plain-message.ts";

/**
 * Whether this transaction makes etcd 3.6.16 panic. That happens if it uses ignore_value or
 * ignore_lease on a key that it also deletes with an open-ended range, because etcd validates the
 * put against the store as it was before the transaction.
 */
export function deadlyTxn(operation: Operation): boolean {
  const ops = opsOf(operation);
  const deletesWithoutEnd = ops.some(
    (op) => member(op, "request_delete_range")["range_end"] === "\0",
  );
  const keeps = ops.some((op) => {
    const put = member(op, "request_put");
    return put["ignore_value"] === true || put["ignore_lease"] === true;
  });
  return deletesWithoutEnd && keeps;
}

/** Whether the operation may delete and recreate a key in the same revision. */
export function recreates(operation: Operation): boolean {
  const ops = opsOf(operation);
  return ops.some((op) => "request_delete_range" in op) && ops.some((op) => "request_put" in op);
}

/**
 * Whether this compaction makes etcd 3.6.16 lose a key and panic on the next read of that key. That
 * happens when it compacts at exactly the revision that deleted and recreated the key.
 */
export function deadlyCompaction(operation: Operation, recreating: ReadonlySet<number>): boolean {
  if (operation.kind !== "ask" || operation.rpc !== "Compact") return false;
  return recreating.has(Number(operation.request["revision"]));
}

/** Lists the operations in a transaction, including nested ones. */
function opsOf(operation: Operation): readonly Plain[] {
  const isTxn = operation.kind === "ask" && operation.rpc === "Txn";
  return isTxn ? nestedOps(operation.request) : [];
}

function nestedOps(txn: Plain): readonly Plain[] {
  const ops = [txn["success"] ?? [], txn["failure"] ?? []].flat() as readonly Plain[];
  return ops.flatMap((op) => ("request_txn" in op ? nestedOps(member(op, "request_txn")) : [op]));
}

function member(op: Plain, name: string): Plain {
  return (op[name] ?? {}) as Plain;
}
