import type { BackendSize } from "../backend/backend-size.ts";
import { EtcdError } from "../common/errors.ts";
import type { PutRequest, RequestOp, TxnRequest } from "../common/requests.ts";

/** What etcd adds to a put for the key's metadata, in bytes. Mirrors: kvOverhead. */
const keyOverheadBytes = 256;

/** The cost of granting a lease, in bytes. Mirrors: leaseOverhead. */
export const leaseCost = 64;

export interface QuotaOptions {
  readonly size: BackendSize;
  /** Limit on the size of the database file. A negative value disables it. */
  readonly quotaBytes: number;
  /** Returns how much memory the store's content currently takes. */
  readonly memoryBytes: () => number;
  readonly maxMemoryBytes: number;
  /** Whether the store is one replica of a cluster. */
  readonly isReplicated: boolean;
  /** Raises the NOSPACE alarm. */
  readonly onFull: () => void;
}

/**
 * Enforces the backend quota and the memory limit. Exceeding either raises the NOSPACE alarm, which
 * blocks further writes until it is disarmed, even if space has been freed.
 *
 * Mirrors: BackendQuota in etcd server/storage/quota.go, and quotaApplierV3 in etcdserver/apply.
 * Deviates: when a committed write exceeds a member's quota, etcd stores it but reports `noSpace`.
 * Here the client is told that it succeeded.
 */
export class Quota {
  readonly #options: QuotaOptions;

  constructor(options: QuotaOptions) {
    this.#options = options;
  }

  fits(cost: number): boolean {
    const { size, quotaBytes, memoryBytes, maxMemoryBytes } = this.#options;
    if (cost === 0) return true;
    const fitsFile = quotaBytes < 0 || size.allocatedBytes + cost < quotaBytes;
    return fitsFile && memoryBytes() + cost < maxMemoryBytes;
  }

  /**
   * Runs a write of this cost. If it does not fit, a standalone store throws `noSpace`. A replica
   * runs it regardless: file sizes differ between members, and a committed entry must have the same
   * effect on all of them. Both raise the alarm.
   */
  enforce<R>(cost: number, write: () => R): R {
    if (this.fits(cost)) return write();
    const { isReplicated, onFull } = this.#options;
    if (!isReplicated) {
      onFull();
      throw new EtcdError("noSpace");
    }
    const result = write();
    onFull();
    return result;
  }
}

/** Returns the most bytes that a request can add to the store. */
export function requestCost(op: RequestOp | { readonly kind: "leaseGrant" }): number {
  if (op.kind === "put") return putCost(op.request);
  if (op.kind === "txn") return txnCost(op.request);
  return op.kind === "leaseGrant" ? leaseCost : 0;
}

export function putCost({ key, value }: PutRequest): number {
  return keyOverheadBytes + key.length + value.length;
}

/** Returns the cost of the more expensive branch, or 0 if neither contains a put. */
export function txnCost({ success, failure }: TxnRequest): number {
  return Math.max(branchCost(success), branchCost(failure));
}

function branchCost(ops: readonly RequestOp[]): number {
  let cost = 0;
  for (const op of ops) cost += requestCost(op);
  return cost;
}
