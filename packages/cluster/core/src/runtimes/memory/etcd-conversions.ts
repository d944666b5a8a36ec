import type * as port from "@leaderlab/election-core";
import type * as core from "@leaderlab/etcd-core";

/**
 * Converts between the types of the election package's `EtcdClient` interface (the `port`
 * namespace) and the types of etcd-core. `EtcdClient` uses byte arrays, and etcd-core uses latin1
 * strings.
 */

/** Converts bytes to a latin1 string. */
function toByteString(bytes: Uint8Array): string {
  const buffer = Buffer.isBuffer(bytes)
    ? bytes
    : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  return buffer.toString("latin1");
}

/** Converts a key range. */
export function toCoreRange({ key, rangeEnd }: port.KeyRange): core.KeyRange {
  return {
    key: toByteString(key),
    rangeEnd: rangeEnd === undefined ? "" : toByteString(rangeEnd),
  };
}

/**
 * Converts a range request. `serializable` is dropped, because the store itself does not use it.
 */
export function toCoreRead(request: port.RangeRequest): core.RangeRequest {
  const { key, rangeEnd } = request;
  return {
    key: toByteString(key),
    rangeEnd: rangeEnd === undefined ? "" : toByteString(rangeEnd),
    limit: request.limit ?? 0,
    revision: request.revision ?? 0,
    maxCreateRevision: request.maxCreateRevision ?? 0,
    sortOrder: request.sortOrder ?? "none",
    sortTarget: request.sortTarget ?? "key",
  };
}

/** Converts a transaction. */
export function toCoreTxn({ compare, success, failure }: port.TxnRequest): core.TxnRequest {
  return {
    compare: compare.map(({ key, target, result, operand }) => ({
      key: toByteString(key),
      rangeEnd: "",
      target,
      result,
      operand,
    })),
    success: success.map(toCoreOp),
    failure: failure.map(toCoreOp),
  };
}

function toCoreOp(operation: port.RequestOp): core.RequestOp {
  switch (operation.kind) {
    case "range":
      return { kind: "range", request: toCoreRead(operation.request) };
    case "put": {
      const { key, value, lease = 0n } = operation.request;
      const request = { key: toByteString(key), value: toByteString(value), lease };
      return { kind: "put", request };
    }
    case "deleteRange":
      return { kind: "deleteRange", request: toCoreRange(operation.request) };
  }
}

/** Converts a range response. */
export function toPortRange({ revision, kvs, more, count }: core.RangeResponse): port.RangeResult {
  return { revision, kvs: kvs.map(toPortKeyValue), more, count };
}

/** Converts the result of a transaction. */
export function toPortTxn({ revision, succeeded, responses }: core.TxnResponse): port.TxnResult {
  return { revision, succeeded, responses: responses.map(toPortResponse) };
}

function toPortResponse(operation: core.ResponseOp): port.ResponseOp {
  switch (operation.kind) {
    case "range":
      return { kind: "range", response: toPortRange(operation.response) };
    case "put":
      return { kind: "put", response: { revision: operation.response.revision } };
    case "deleteRange": {
      const { revision, deleted } = operation.response;
      return { kind: "deleteRange", response: { revision, deleted } };
    }
    case "txn":
      throw new TypeError("EtcdClient does not support nested transactions");
  }
}

/** Converts a watch response. */
export function toPortWatch({ revision, created, events }: core.WatchResponse): port.WatchResult {
  return {
    revision,
    created: created === true,
    events: events.map(({ type, kv }) => ({ type, kv: toPortKeyValue(kv) })),
  };
}

function toPortKeyValue(kv: core.KeyValue): port.KeyValue {
  return { ...kv, key: Buffer.from(kv.key, "latin1"), value: Buffer.from(kv.value, "latin1") };
}

export function toPortTimeToLive(lease: ReturnType<core.Etcd["leaseTimeToLive"]>) {
  const { ttlSeconds, grantedTtlSeconds } = lease;
  return { ttlSeconds, grantedTtlSeconds };
}
