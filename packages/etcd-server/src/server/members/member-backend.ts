import { type HostClock, type Random, settle } from "@leaderlab/clock";
import { createLeaseIds, type Member as MemberInfo } from "@leaderlab/etcd-core";
import type { MemberDisk, MemberLifecycle, MemberLifecycleOptions } from "@leaderlab/etcd-member";
import { computeContentLimit } from "../../common/heap-limit.ts";
import { raftConsensus } from "../../storage/raft-consensus.ts";
import type { ServerTime } from "../../storage/server-time.ts";
import type { BackendDeps } from "../create-backend.ts";
import type { EtcdOptions } from "../etcd-options.ts";

/** The log may take as much memory as the store, up to this. */
const maxLogBytes = 256 * 1024 * 1024;

/** Translates a server's options into those of its raft member. */
export function toMemberOptions(
  options: EtcdOptions,
  time: Pick<ServerTime, "mode">,
): Pick<
  MemberLifecycleOptions,
  "timing" | "hasStrictReconfigCheck" | "maxLogBytes" | "scheduleBatch"
> {
  const { heartbeatIntervalMs: heartbeatMs, electionTimeoutMs } = options;
  return {
    timing: { heartbeatMs, electionTimeoutMs },
    hasStrictReconfigCheck: options.hasStrictReconfigCheck ?? true,
    maxLogBytes: Math.min(maxLogBytes, computeContentLimit(options.members ?? 1)),
    // Requests read from the sockets in one turn of the event loop share a raft round. Stopped time
    // must not depend on those turns, or it could be advanced past a round that is still due.
    scheduleBatch(flush) {
      if (time.mode === "virtual" || time.mode === "paused") queueMicrotask(flush);
      else void settle().then(flush);
    },
  };
}

/** One run of a member's process. */
export interface MemberRun {
  readonly lifecycle: MemberLifecycle;
  readonly facts: MemberInfo;
  /** The members that bootstrapped the cluster. */
  readonly founders: readonly MemberInfo[];
  readonly disk: MemberDisk;
  readonly clusterId: bigint;
  readonly clock: HostClock;
  readonly random: Random;
  readonly onLeader: (term: number) => void;
}

/** Returns the dependencies with which `createBackend` starts the member's raft process. */
export function toBackendDeps(run: MemberRun): BackendDeps {
  const { lifecycle, facts, founders, clusterId, disk, clock, random, onLeader } = run;
  const memberId = facts.id;
  return {
    clock,
    random,
    identity: { memberId, clusterId },
    self: facts,
    peers: founders.filter(({ id }) => id !== memberId),
    onFull: () => void lifecycle.member?.raiseNoSpaceAlarm(),
    connect({ core, observed: observedCore, ticker }) {
      const onApplied = () => ticker.arm();
      const member = lifecycle.start({ core, observedCore, disk, clock, onApplied, onLeader });
      const nextLeaseId = createLeaseIds({ memberId, startMs: random.nextUint32() });
      return raftConsensus(member, core.admission, nextLeaseId);
    },
  };
}
