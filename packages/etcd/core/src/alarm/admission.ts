import type { RequestOp } from "../common/requests.ts";
import { checkTxn } from "../txn/check-txn.ts";
import { checkDeleteRange } from "../txn/delete-range.ts";
import { checkPut } from "../txn/put.ts";
import { checkRange } from "../txn/range.ts";
import { type Quota, requestCost } from "./quota.ts";

/** A request that is checked before it is proposed or waits for a ReadIndex. */
export type AdmittedRequest = RequestOp | { readonly kind: "leaseGrant" };

/** The checks that a cluster member runs on a request before it involves the other members. */
export interface Admission {
  /** Throws an `EtcdError` if the request is malformed, whatever the store contains. */
  validate(request: AdmittedRequest): void;
  /**
   * Returns whether the request fits within this member's quota. The result can differ between
   * members.
   */
  hasRoomFor(request: AdmittedRequest): boolean;
}

export function createAdmission(quota: Quota, maxTxnOps: number): Admission {
  return {
    validate(op) {
      if (op.kind === "range") checkRange(op.request);
      else if (op.kind === "put") checkPut(op.request);
      else if (op.kind === "deleteRange") checkDeleteRange(op.request);
      else if (op.kind === "txn") checkTxn(op.request, maxTxnOps);
    },
    hasRoomFor: (request) => quota.fits(requestCost(request)),
  };
}
