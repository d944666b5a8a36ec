import { EtcdError } from "../common/errors.ts";
import type { DeleteRangeRequest } from "../common/requests.ts";
import type { DeleteRangeResponse } from "../common/responses.ts";
import type { WriteTxn } from "../mvcc/write-txn.ts";

/** Refuses an invalid request. Throws `emptyKey`. */
export function checkDeleteRange(request: DeleteRangeRequest): void {
  if (request.key === "") throw new EtcdError("emptyKey");
}

/** Deletes the keys of a range, in ascending order. */
export function applyDeleteRange(txn: WriteTxn, request: DeleteRangeRequest): DeleteRangeResponse {
  if (request.prevKv) txn.counters.countRange();
  txn.counters.countDelete();
  const { kvs } = txn.range(request, txn.revision);
  for (const { key } of kvs) txn.delete(key);
  return { revision: txn.revision, deleted: kvs.length, prevKvs: request.prevKv ? kvs : [] };
}
