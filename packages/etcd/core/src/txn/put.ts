import { EtcdError } from "../common/errors.ts";
import { type LeaseId, noLease, type PutRequest } from "../common/requests.ts";
import type { KeyValue, PutResponse } from "../common/responses.ts";
import type { WriteTxn } from "../mvcc/write-txn.ts";

/** Looks up leases. */
export interface LeaseLookup {
  has(lease: LeaseId): boolean;
}

/** Refuses an invalid request. Throws `emptyKey`, `valueProvided` and `leaseProvided`. */
export function checkPut(request: PutRequest): void {
  if (request.key === "") throw new EtcdError("emptyKey");
  if (request.ignoreValue && request.value !== "") throw new EtcdError("valueProvided");
  if (request.ignoreLease && requestedLease(request) !== noLease)
    throw new EtcdError("leaseProvided");
}

/** Refuses a put on an unknown lease. Throws `leaseNotFound`. */
export function requireLease(leases: LeaseLookup, request: PutRequest): void {
  const lease = requestedLease(request);
  if (lease !== noLease && !leases.has(lease)) throw new EtcdError("leaseNotFound");
}

/** Refuses a put that keeps the value or lease of a missing key. Throws `keyNotFound`. */
export function requirePrevious(previous: KeyValue | undefined, request: PutRequest): void {
  const needsPrevious = request.ignoreValue || request.ignoreLease;
  if (needsPrevious && previous === undefined) throw new EtcdError("keyNotFound");
}

/** Whether a put depends on the previous record. */
export function needsPreviousRecord(request: PutRequest): boolean {
  return Boolean(request.prevKv || request.ignoreValue || request.ignoreLease);
}

/** Writes a key; lease and previous record are already checked. */
export function applyPut(txn: WriteTxn, request: PutRequest): PutResponse {
  const previous = needsPreviousRecord(request) ? txn.get(request.key) : undefined;
  const value = request.ignoreValue && previous ? previous.value : request.value;
  const lease = request.ignoreLease && previous ? previous.lease : requestedLease(request);
  txn.put(request.key, value, lease);
  txn.counters.countPut(request.key.length + value.length);
  const { revision } = txn;
  return request.prevKv && previous ? { revision, prevKv: previous } : { revision };
}

function requestedLease(request: PutRequest): LeaseId {
  return request.lease ?? noLease;
}
