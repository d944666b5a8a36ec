import type { LeaseId } from "../common/requests.ts";

/** The member and start time from which lease ids are derived. */
export interface LeaseIdSource {
  readonly memberId: bigint;
  /** Unix time, so that ids after a restart differ from earlier ones. */
  readonly startMs: number;
}

/** The member's two bytes lose their top bit, so that an id is a positive int64. */
const memberBits = 15;
const timeBits = 40;
const countBits = 8n;

/**
 * Returns a generator of increasing lease ids. Each id consists of two bytes of the member id, the
 * start time and a counter. Mirrors: etcd idutil.Generator, except that etcd's counter also
 * advances for other requests.
 */
export function createLeaseIds({ memberId, startMs }: LeaseIdSource): () => LeaseId {
  const suffixBits = timeBits + Number(countBits);
  const prefix = BigInt.asUintN(memberBits, memberId) << BigInt(suffixBits);
  let suffix = BigInt.asUintN(timeBits, BigInt(Math.trunc(startMs))) << countBits;
  return () => {
    suffix += 1n;
    return prefix | BigInt.asUintN(suffixBits, suffix);
  };
}
