import type { PlayedFault, RaceFaultKind } from "../model/race-fault.ts";
import { getServerNames } from "../model/server-names.ts";
import type { Violation } from "./violations.ts";

/** The explanation of a finding that matches a known pattern. */
export interface Advice {
  readonly likelyCause: string;
  readonly usualFix: string;
}

const fencing =
  "Only fencing prevents this: give each write a token that grows with each leader, and have the database reject older tokens.";

/** Explains a finding from its kind and from the fault that caused it. Returns undefined if that is no known pattern. */
export function findAdvice(
  { kind, copies }: Violation,
  cause: PlayedFault | undefined,
  backend?: string,
): Advice | undefined {
  if (kind === "afterFreeze") {
    return {
      likelyCause: `${copies[0]} woke up without its lock, and worked until its renewal failed. Some libraries do this by design: client-go keeps leading for up to its renew deadline.`,
      usualFix: fencing,
    };
  }
  if (kind === "afterLockLoss") {
    return {
      likelyCause: `${copies[0]} lost its lock without notice, and stopped within the TTL.`,
      usualFix: fencing,
    };
  }
  if (kind !== "two" || cause?.target === undefined || cause.target !== copies[0]) return undefined;
  return describePatterns(cause.target, backend)[cause.kind];
}

/** The usual bug if the target of a fault works on next to its successor. */
function describePatterns(
  copy: string,
  backend: string | undefined,
): Partial<Record<RaceFaultKind, Advice>> {
  const { server } = getServerNames(backend);
  const ownDeadline =
    "Count the TTL on your own clock from when the last successful renewal was sent, and stop before it ends. Protect writes with a fencing token.";
  const lostSession = {
    likelyCause: `${copy} keeps working after its connection was closed, although it can no longer hold the lock.`,
    usualFix:
      "Check the connection that holds the lock several times per TTL, with a timeout, and stop on the first failure.",
  };
  return {
    cut: {
      likelyCause: `${copy} keeps working until it hears that the lock is lost. In a partition, that can be after ${server} has given the lock to another copy.`,
      usualFix: ownDeadline,
    },
    delay: {
      likelyCause: `${copy} trusts a late response, or waits for one, beyond the time at which its lock expires.`,
      usualFix: ownDeadline,
    },
    terminate: {
      likelyCause: `${copy} releases its lock on SIGTERM before it has stopped working.`,
      usualFix: "Finish or cancel the work first, and release the lock last.",
    },
    revoke: {
      likelyCause: `${copy} takes any response to a renewal as a success. etcd answers with a TTL of 0 if the lease is gone.`,
      usualFix: "Check the TTL in each response, and stop if it is 0 or absent.",
    },
    deleteKey: {
      likelyCause: `${copy} renews its lease, but never checks that its key still exists.`,
      usualFix: "Watch the key, or make each write conditional on the key's create revision.",
    },
    halfOpen: lostSession,
    ...(backend !== undefined && { reset: lostSession }),
  };
}
