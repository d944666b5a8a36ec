import type {
  DeleteRangeRequest,
  Etcd,
  PutRequest,
  TxnRequest,
  TxnResponse,
} from "@leaderlab/etcd-core";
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

// These helpers create the closures for raft entries. A closure created inside a handler would keep
// the whole call alive for as long as its entry stays in the raft log.
const applyPut = (request: PutRequest) => (core: Etcd) => core.put(request);
const applyDelete = (request: DeleteRangeRequest) => (core: Etcd) => core.deleteRange(request);
const applyTxn = (request: TxnRequest) => (core: Etcd) => core.txn(request);
const applyCompact = (revision: number) => (core: Etcd) => core.compact(revision);

/** Creates etcd's KV service. `maxRequestBytes` limits the size of writes. */
export function createKvService(store: Store, maxRequestBytes: number): Implementation {
  const { apply, read, write, header, consensus } = store;
  const { methods } = etcd.kv;
  const checkSize = createSizeCheck(maxRequestBytes, store.memberId);
  return implement(etcd.kv, {
    Range(message, call) {
      const request = rangeRequest(message);
      consensus.admitRead({ kind: "range", request });
      return after(
        (message.serializable ? apply : read)(call, (core) => core.range(request)),
        (response) => rangeResponse(response, header),
      );
    },
    Put(message, call) {
      const bytes = message.key.length + message.value.length;
      // etcd validates a request before it checks the size, so skip the size check for invalid
      // requests.
      if (message.key.length > 0 && !message.ignore_value) {
        checkSize(bytes, () => methods.Put.encodeRequest(message).length);
      }
      const request = putRequest(message);
      return after(
        consensus.admitWrite({ kind: "put", request }) ?? write(call, applyPut(request), bytes),
        (response) => putResponse(response, header),
      );
    },
    DeleteRange(message, call) {
      const bytes = message.key.length + message.range_end.length;
      checkSize(bytes, () => methods.DeleteRange.encodeRequest(message).length);
      const request = deleteRangeRequest(message);
      return after(
        consensus.admitWrite({ kind: "deleteRange", request }) ??
          write(call, applyDelete(request), bytes),
        (response) => deleteRangeResponse(response, header),
      );
    },
    Txn(message, call) {
      const request = txnRequest(message);
      const work = applyTxn(request);
      const respond = (response: TxnResponse) => txnResponse(response, header);
      const ops = [...message.success, ...message.failure];
      // As in etcd's IsTxnReadonly, a nested transaction goes through the log even if it only reads.
      if (ops.every((op) => op.request_range)) {
        consensus.admitRead({ kind: "txn", request });
        const isSerializable = ops.every((op) => op.request_range?.serializable);
        return after((isSerializable ? apply : read)(call, work), respond);
      }
      const bytes = payloadBytes(message);
      checkSize(bytes, () => methods.Txn.encodeRequest(message).length);
      return after(
        consensus.admitWrite({ kind: "txn", request }) ?? write(call, work, bytes),
        respond,
      );
    },
    Compact(message, call) {
      store.authorize(call, (access) => access.requireRoot());
      return after(write(call, applyCompact(toNumber(message.revision))), ({ revision }) => ({
        header: header(revision),
      }));
    },
  });
}

/** Returns the total size of a transaction's keys and values, a cheap lower bound on its encoded size. */
function payloadBytes(txn: etcd.TxnRequest): number {
  let bytes = 0;
  for (const { key, range_end, value } of txn.compare) {
    bytes += key.length + range_end.length + (value?.length ?? 0);
  }
  for (const op of [...txn.success, ...txn.failure]) {
    const range = op.request_range ?? op.request_delete_range;
    if (range) bytes += range.key.length + range.range_end.length;
    if (op.request_put) bytes += op.request_put.key.length + op.request_put.value.length;
    if (op.request_txn) bytes += payloadBytes(op.request_txn);
  }
  return bytes;
}
