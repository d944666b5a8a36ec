import { type Admission, type AdmittedRequest, EtcdError } from "@leaderlab/etcd-core";
import type { Member } from "./member.ts";

/**
 * Runs the checks that precede a proposal, in etcd's order: this member's quota, then validation.
 *
 * Returns undefined if the write may be proposed, and throws an `EtcdError` if it is invalid. If it
 * exceeds the quota, returns a promise that raises the alarm and then rejects with `noSpace`.
 *
 * Mirrors: quotaAlarmer in etcd server/etcdserver/api/v3rpc/quota.go.
 */
export function admitWrite(
  member: Pick<Member, "raiseNoSpaceAlarm">,
  admission: Admission,
  request: AdmittedRequest,
): Promise<never> | undefined {
  if (!admission.hasRoomFor(request)) {
    return member.raiseNoSpaceAlarm().then(() => Promise.reject(new EtcdError("noSpace")));
  }
  admission.validate(request);
  return undefined;
}
