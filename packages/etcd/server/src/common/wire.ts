/** Converts between gRPC messages (snake_case, decimal strings, Buffers) and etcd-core's types. */
import type * as core from "@leaderlab/etcd-core";
import type * as etcd from "@leaderlab/proto/etcd";
import { SelfWritingMessage, type WireWriter } from "@leaderlab/proto/wire";

/** Converts bytes to a latin1 string, which is how etcd-core represents them. */
export function fromBytes(bytes: Buffer): core.ByteString {
  return bytes.length === 0 ? "" : bytes.toString("latin1");
}

/** Converts a latin1 string from etcd-core to bytes. */
export function toBytes(text: core.ByteString): Buffer {
  return Buffer.from(text, "latin1");
}

/**
 * Converts an int64 string to a number. Precision is lost above 2^53, so use it only for revisions,
 * versions and limits, which never get that large in practice.
 */
export function toNumber(digits: string): number {
  return Number(digits);
}

/** Converts a lease or watch id. Most are unset, and parsing a BigInt is slow. */
function toId(digits: string): bigint {
  return digits === "0" ? 0n : BigInt(digits);
}

const sortOrders = { NONE: "none", ASCEND: "ascend", DESCEND: "descend" } as const;
const sortTargets = {
  KEY: "key",
  VERSION: "version",
  CREATE: "create",
  MOD: "mod",
  VALUE: "value",
} as const;

export function rangeRequest(request: etcd.RangeRequest): core.RangeRequest {
  return {
    key: fromBytes(request.key),
    rangeEnd: fromBytes(request.range_end),
    limit: toNumber(request.limit),
    revision: toNumber(request.revision),
    sortOrder: sortOrders[request.sort_order] ?? Number(request.sort_order),
    sortTarget: sortTargets[request.sort_target] ?? Number(request.sort_target),
    keysOnly: request.keys_only,
    countOnly: request.count_only,
    minModRevision: toNumber(request.min_mod_revision),
    maxModRevision: toNumber(request.max_mod_revision),
    minCreateRevision: toNumber(request.min_create_revision),
    maxCreateRevision: toNumber(request.max_create_revision),
  };
}

export function putRequest(request: etcd.PutRequest): core.PutRequest {
  return {
    key: fromBytes(request.key),
    value: fromBytes(request.value),
    lease: toId(request.lease),
    prevKv: request.prev_kv,
    ignoreValue: request.ignore_value,
    ignoreLease: request.ignore_lease,
  };
}

export function deleteRangeRequest(request: etcd.DeleteRangeRequest): core.DeleteRangeRequest {
  return {
    key: fromBytes(request.key),
    rangeEnd: fromBytes(request.range_end),
    prevKv: request.prev_kv,
  };
}

export function txnRequest(request: etcd.TxnRequest): core.TxnRequest {
  return {
    compare: request.compare.map(toCompare),
    success: request.success.map(requestOp),
    failure: request.failure.map(requestOp),
  };
}

const compareResults = {
  EQUAL: "equal",
  GREATER: "greater",
  LESS: "less",
  NOT_EQUAL: "notEqual",
} as const;

/**
 * Converts a compare. If the operand that is set does not match the target, it compares against
 * zero. Unknown enum values are passed on as numbers, and the core handles them as etcd does.
 */
function toCompare(compare: etcd.Compare): core.Compare {
  const key = fromBytes(compare.key);
  const rangeEnd = fromBytes(compare.range_end);
  const result = compareResults[compare.result] ?? Number(compare.result);
  // Avoid object spread here. lnd opens its wallet with a thousand compares, and copying them costs
  // 20% of that request.
  switch (compare.target) {
    case "VERSION":
      return {
        key,
        rangeEnd,
        result,
        target: "version",
        operand: toNumber(compare.version ?? "0"),
      };
    case "CREATE": {
      const operand = toNumber(compare.create_revision ?? "0");
      return { key, rangeEnd, result, target: "create", operand };
    }
    case "MOD":
      return {
        key,
        rangeEnd,
        result,
        target: "mod",
        operand: toNumber(compare.mod_revision ?? "0"),
      };
    case "VALUE": {
      const operand = compare.value === undefined ? "" : fromBytes(compare.value);
      return { key, rangeEnd, result, target: "value", operand };
    }
    case "LEASE":
      return { key, rangeEnd, result, target: "lease", operand: BigInt(compare.lease ?? "0") };
    default:
      return { key, rangeEnd, result, target: Number(compare.target) };
  }
}

function requestOp(op: etcd.RequestOp): core.RequestOp {
  if (op.request_range) return { kind: "range", request: rangeRequest(op.request_range) };
  if (op.request_put) return { kind: "put", request: putRequest(op.request_put) };
  if (op.request_delete_range) {
    return { kind: "deleteRange", request: deleteRangeRequest(op.request_delete_range) };
  }
  if (op.request_txn) return { kind: "txn", request: txnRequest(op.request_txn) };
  return { kind: "none" };
}

export function watchCreateRequest(request: etcd.WatchCreateRequest): core.WatchCreateRequest {
  return {
    key: fromBytes(request.key),
    rangeEnd: fromBytes(request.range_end),
    startRevision: toNumber(request.start_revision),
    progressNotify: request.progress_notify,
    withoutPuts: request.filters.includes("NOPUT"),
    withoutDeletes: request.filters.includes("NODELETE"),
    prevKv: request.prev_kv,
    watchId: toId(request.watch_id),
    fragment: request.fragment,
  };
}

/** Converts a record for the wire. */
function keyValue(kv: core.KeyValue): etcd.KeyValueInput {
  return new StoredKeyValue(kv);
}

/** The protobuf tags of mvccpb.KeyValue's fields. */
const tags = {
  key: 10,
  createRevision: 16,
  modRevision: 24,
  version: 32,
  value: 42,
  lease: 48,
} as const;

/**
 * A KeyValue message that encodes itself straight from the store's record, without intermediate
 * buffers.
 */
class StoredKeyValue extends SelfWritingMessage implements etcd.KeyValueInput {
  readonly #kv: core.KeyValue;

  constructor(kv: core.KeyValue) {
    super();
    this.#kv = kv;
  }

  get key(): Buffer {
    return toBytes(this.#kv.key);
  }

  get create_revision(): number {
    return this.#kv.createRevision;
  }

  get mod_revision(): number {
    return this.#kv.modRevision;
  }

  get version(): number {
    return this.#kv.version;
  }

  get value(): Buffer {
    return toBytes(this.#kv.value);
  }

  get lease(): string | undefined {
    return this.#kv.lease === 0n ? undefined : this.#kv.lease.toString();
  }

  override writeTo(writer: WireWriter): void {
    const { key, value, version, modRevision, createRevision, lease } = this.#kv;
    if (lease !== 0n) writer.integer(lease.toString(), tags.lease);
    writer.latin1(value, tags.value);
    writer.integer(version, tags.version);
    writer.integer(modRevision, tags.modRevision);
    writer.integer(createRevision, tags.createRevision);
    writer.latin1(key, tags.key);
  }
}

/** Builds a response header for a revision, with the server's cluster and member ids. */
export type Header = (revision: number) => etcd.ResponseHeaderInput;

export function rangeResponse(
  response: core.RangeResponse,
  header: Header,
): etcd.RangeResponseInput {
  return {
    header: header(response.revision),
    kvs: response.kvs.map(keyValue),
    more: response.more,
    count: response.count,
  };
}

export function putResponse(response: core.PutResponse, header: Header): etcd.PutResponseInput {
  return {
    header: header(response.revision),
    prev_kv: response.prevKv && keyValue(response.prevKv),
  };
}

export function deleteRangeResponse(
  response: core.DeleteRangeResponse,
  header: Header,
): etcd.DeleteRangeResponseInput {
  return {
    header: header(response.revision),
    deleted: response.deleted,
    prev_kvs: response.prevKvs.map(keyValue),
  };
}

export function txnResponse(response: core.TxnResponse, header: Header): etcd.TxnResponseInput {
  return {
    header: header(response.revision),
    succeeded: response.succeeded,
    responses: response.responses.map(responseOp),
  };
}

/** Inside a transaction a header has only the revision. */
const innerHeader: Header = (revision) => ({ revision });

function responseOp(op: core.ResponseOp): etcd.ResponseOpInput {
  switch (op.kind) {
    case "range":
      return { response_range: rangeResponse(op.response, innerHeader) };
    case "put":
      return { response_put: putResponse(op.response, innerHeader) };
    case "deleteRange":
      return { response_delete_range: deleteRangeResponse(op.response, innerHeader) };
    case "txn":
      return { response_txn: txnResponse(op.response, innerHeader) };
  }
}

export function watchResponse(
  response: core.WatchResponse,
  header: Header,
): etcd.WatchResponseInput {
  return {
    header: header(response.revision),
    watch_id: response.watchId.toString(),
    created: response.created,
    canceled: response.canceled,
    compact_revision: response.compactRevision,
    cancel_reason: response.cancelReason,
    fragment: response.fragment,
    events: response.events.map(watchEvent),
  };
}

function watchEvent(event: core.WatchEvent): etcd.EventInput {
  if (event.type === "put") {
    return { type: "PUT", kv: keyValue(event.kv), prev_kv: event.prevKv && keyValue(event.prevKv) };
  }
  return {
    type: "DELETE",
    kv: { key: toBytes(event.kv.key), mod_revision: event.kv.modRevision },
    prev_kv: event.prevKv && keyValue(event.prevKv),
  };
}
