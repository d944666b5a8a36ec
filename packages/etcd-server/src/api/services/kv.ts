import type { Etcd, TxnResponse } from "@leaderlab/etcd-core";
import * as etcd from "@leaderlab/proto/etcd";
import { after, type Implementation, implement } from "@leaderlab/rpc";
import {
  deleteRangeRequest,
  deleteRangeResponse,
  putRequest,
  putResponse,
  rangeRequest,
  rangeResponse,
  toNumber,
  txnRequest,
  txnResponse,
} from "../../common/wire.ts";
import type { Store } from "../../storage/store.ts";
import { createSizeCheck } from "./request-size.ts";

/** etcd's KV service over a store; `maxRequestBytes` limits writes. */
export function createKvService(store: Store, maxRequestBytes: number): Implementation {
  const { apply, read, write, header } = store;
  const { methods } = etcd.kv;
  const refuseTooLarge = createSizeCheck(maxRequestBytes, BigInt(store.bareHeader.member_id ?? 0));
  return implement(etcd.kv, {
    Range: (request, call) =>
      after(
        (request.serializable ? apply : read)(call, (core) => core.range(rangeRequest(request))),
        (found) => rangeResponse(found, header),
      ),
    Put(request, call) {
      const largest = request.key.length + request.value.length;
      // Invalid requests are refused first, whatever their size.
      if (request.key.length > 0 && !request.ignore_value)
        refuseTooLarge(largest, () => methods.Put.encodeRequest(request).length);
      // Converted once, so that several members share the bytes.
      const put = putRequest(request);
      return after(
        write(call, (core) => core.put(put), largest),
        (done) => putResponse(done, header),
      );
    },
    DeleteRange(request, call) {
      const largest = request.key.length + request.range_end.length;
      refuseTooLarge(largest, () => methods.DeleteRange.encodeRequest(request).length);
      return after(
        write(call, (core) => core.deleteRange(deleteRangeRequest(request)), largest),
        (done) => deleteRangeResponse(done, header),
      );
    },
    Txn(request, call) {
      const txn = txnRequest(request);
      const work = (core: Etcd) => core.txn(txn);
      const respond = (done: TxnResponse) => txnResponse(done, header);
      if (!writes(request)) {
        return after((isSerializable(request) ? apply : read)(call, work), respond);
      }
      const least = largestOf(request);
      refuseTooLarge(least, () => methods.Txn.encodeRequest(request).length);
      return after(write(call, work, least), respond);
    },
    Compact: (request, call) =>
      after(
        write(call, (core) => core.compact(toNumber(request.revision))),
        ({ revision }) => ({ header: header(revision) }),
      ),
  });
}

/** A transaction without writes does not go through raft, so only the limit for messages applies. */
function writes(txn: etcd.TxnRequest): boolean {
  const writing = (op: etcd.RequestOp) =>
    op.request === "request_put" ||
    op.request === "request_delete_range" ||
    (op.request_txn != null && writes(op.request_txn));
  return txn.success.some(writing) || txn.failure.some(writing);
}

/** Whether a transaction that only reads accepts old data. Mirrors: etcd txn.IsTxnSerializable. */
function isSerializable(txn: etcd.TxnRequest): boolean {
  return [...txn.success, ...txn.failure].every((op) => op.request_range?.serializable ?? true);
}

/** A cheap lower bound of a transaction's size: the content of its puts and compares. */
function largestOf(txn: etcd.TxnRequest): number {
  let bytes = 0;
  for (const compare of txn.compare) bytes += compare.key.length + (compare.value?.length ?? 0);
  for (const op of [...txn.success, ...txn.failure]) {
    if (op.request_put) bytes += op.request_put.key.length + op.request_put.value.length;
    if (op.request_range) bytes += op.request_range.key.length;
    if (op.request_delete_range) bytes += op.request_delete_range.key.length;
    if (op.request_txn) bytes += largestOf(op.request_txn);
  }
  return bytes;
}
