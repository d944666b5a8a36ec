import { EtcdError } from "../common/errors.ts";
import type { RequestOp, TxnRequest } from "../common/requests.ts";
import { checkDeleteRange } from "./delete-range.ts";
import { checkOverlap } from "./overlap.ts";
import { checkPut } from "./put.ts";
import { checkRange } from "./range.ts";

/**
 * The maximum nesting depth of a transaction, which protects the stack. etcd limits only the number
 * of operations, and its default of 128 is reached first. Deeper transactions are rejected with
 * `tooManyOps`.
 */
const maxDepth = 256;

/**
 * Validates a transaction. At each level, `maxOps` limits the longest of the compare, success and
 * failure lists. A nested transaction gets the remainder as its limit. Throws `tooManyOps`,
 * `emptyKey`, `keyNotFound` (for an empty operation), `duplicateKey`, or the errors of
 * `checkRange`, `checkPut` and `checkDeleteRange`.
 *
 * Mirrors: checkTxnRequest in etcd server/etcdserver/api/v3rpc/key.go.
 */
export function checkTxn(request: TxnRequest, maxOps: number): void {
  checkLevel(request, maxOps, maxDepth);
  // Check for overlaps only after the size check, which bounds the cost.
  checkOverlap(request.success);
  checkOverlap(request.failure);
}

function checkLevel(request: TxnRequest, maxOps: number, depthLeft: number): void {
  const { compare, success, failure } = request;
  const ops = Math.max(compare.length, success.length, failure.length);
  if (ops > maxOps || depthLeft === 0) throw new EtcdError("tooManyOps");
  if (compare.some(({ key }) => key === "")) throw new EtcdError("emptyKey");
  for (const op of success) checkOp(op, maxOps - ops, depthLeft - 1);
  for (const op of failure) checkOp(op, maxOps - ops, depthLeft - 1);
}

function checkOp(op: RequestOp, maxOps: number, depthLeft: number): void {
  switch (op.kind) {
    case "range":
      checkRange(op.request);
      return;
    case "put":
      checkPut(op.request);
      return;
    case "deleteRange":
      checkDeleteRange(op.request);
      return;
    case "txn":
      checkLevel(op.request, maxOps, depthLeft);
      return;
    case "none":
      throw new EtcdError("keyNotFound");
  }
}
