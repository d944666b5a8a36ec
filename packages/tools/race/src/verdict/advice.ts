import {
  type PlayedFault,
  type RaceFaultKind,
  singleStandbyFaultKinds,
} from "../model/race-fault.ts";
import { getServerNames } from "../model/server-names.ts";
import type { Violation } from "./violations.ts";

/** The explanation of a finding that matches a known pattern. */
export interface Advice {
  readonly likelyCause: string;
  readonly usualFix: string;
}

const fencing =
  "Only fencing prevents this: give each write a token that grows with each leader, and have the database reject older tokens.";

const ownDeadline =
  "Count the TTL on your own clock from when the last successful renewal was sent, and stop before it ends. Protect writes with a fencing token.";

/** Explains a finding from its kind and from the fault that caused it, if any. Returns undefined if that is no known pattern. */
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
  if (kind !== "two") return describeOtherKinds(copies, cause)[kind];
  const [copy = ""] = copies;
  if (cause === undefined) {
    return {
      likelyCause: "The lock does not keep the copies apart even while nothing goes wrong.",
      usualFix:
        "Take the lock in one atomic request, use the same key and a unique owner in every copy, and renew the lock for as long as the work lasts.",
    };
  }
  if (singleStandbyFaultKinds.includes(cause.kind)) return skippedQueue;
  const hitCopy = cause.target === undefined || cause.target === copy;
  return (hitCopy ? describePatterns(copy, backend)[cause.kind] : undefined) ?? unknownOverlap;
}

const skippedQueue: Advice = {
  likelyCause:
    "A standby takes over as soon as the one ahead of it is gone, although that one was not the leader.",
  usualFix:
    "When the key ahead is deleted, list the keys again, and lead only if your own key exists and is the oldest.",
};

const unknownOverlap: Advice = {
  likelyCause: "A copy believes that it holds the lock after losing it, or without having won it.",
  usualFix: `After waiting for the lock, check that your own lease and key still exist. ${ownDeadline}`,
};

/** The usual bug behind each finding that is not an overlap. */
function describeOtherKinds(
  [copy]: readonly string[],
  cause: PlayedFault | undefined,
): Partial<Record<Violation["kind"], Advice>> {
  return {
    oldToken: {
      likelyCause: `${copy} keeps writing after its token was rejected, or its token is lower than its predecessor's.`,
      usualFix:
        "Stop working at the first 409, and use a token that grows with each leader, such as the create revision of the lock's key.",
    },
    duplicate: {
      likelyCause:
        "A new leader repeats a run that its predecessor did, or a former leader's timer keeps running.",
      usualFix:
        "Check the lock before each run, and claim the run's name in the same atomic write that records it.",
    },
    none:
      cause?.kind === "compact"
        ? {
            likelyCause:
              "The standbys wait on a watch that ended when etcd's history was compacted.",
            usualFix: "When a watch ends, read the key again and watch from the new revision.",
          }
        : {
            likelyCause:
              "The lock is held by a copy that no longer works, or the standbys have stopped campaigning.",
            usualFix:
              "Give the lock a TTL, stop renewing it when the work stops, and campaign again with a new lease after any error.",
          },
  };
}

/** The usual bug if a copy that a fault has hit works on next to its successor. */
function describePatterns(
  copy: string,
  backend: string | undefined,
): Partial<Record<RaceFaultKind, Advice>> {
  const { server } = getServerNames(backend);
  const lostConnection = {
    likelyCause: `${copy} keeps working after its connection was closed, and meanwhile another copy gets the lock.`,
    usualFix:
      "Renew or check the lock several times per TTL, with a timeout. If it ends with its connection, stop on the first failure; otherwise stop before the TTL ends on your own clock.",
  };
  const ignoredFailure = {
    likelyCause: `${copy} keeps working while its renewals fail, although its lock can expire meanwhile.`,
    usualFix: ownDeadline,
  };
  return {
    errors: ignoredFailure,
    outage: ignoredFailure,
    freeze: {
      likelyCause: `${copy} wakes up without its lock, and carries on as if it still held it.`,
      usualFix: ownDeadline,
    },
    slow: {
      likelyCause:
        "The copies check that the lock is free and then take it, in two requests, so both can succeed.",
      usualFix:
        "Take the lock in one atomic request, such as a transaction on the key's create revision, or SET NX.",
    },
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
    halfOpen: lostConnection,
    ...(backend !== undefined && { reset: lostConnection }),
  };
}
