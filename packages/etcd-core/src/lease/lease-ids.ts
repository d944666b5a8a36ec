import type { LeaseId } from "../common/requests.ts";

/** The member and start time from which lease ids are derived. */
export interface LeaseIdSource {
  readonly memberId: bigint;
  /** Unix time, so that ids after a restart differ from earlier ones. */
  readonly startMs: number;
}

const timeBits = 40;
const countBits = 8n;

/**
 * Generates lease ids for clients that give none: two bytes of the member's id, then the time of the start and a count,
 * so that each id is larger than the last. Mirrors: etcd idutil.Generator, which also counts other requests.
 */
export function createLeaseIds({ memberId, startMs }: LeaseIdSource): () => LeaseId {
  const suffixBits = timeBits + Number(countBits);
  const prefix = BigInt.asUintN(15, memberId) << BigInt(suffixBits);
  let suffix = BigInt.asUintN(timeBits, BigInt(Math.trunc(startMs))) << countBits;
  return () => {
    suffix += 1n;
    return prefix | BigInt.asUintN(suffixBits, suffix);
  };
}
