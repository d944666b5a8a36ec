import { type HostClock, type Random, settle } from "@leaderlab/clock";
import { createLeaseIds, type Member as MemberInfo } from "@leaderlab/etcd-core";
import type { MemberDisk, MemberLifecycle, MemberLifecycleOptions } from "@leaderlab/etcd-member";
import { computeContentLimit } from "../../common/heap-limit.ts";
import { raftConsensus } from "../../storage/raft-consensus.ts";
import type { ServerTime } from "../../storage/server-time.ts";
import type { BackendDeps } from "../create-backend.ts";
import type { EtcdOptions } from "../etcd-options.ts";

/** The raft log may use as much memory as the store, up to this limit. */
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
    // Batch the requests read in one event loop turn into one raft round. A paused or virtual clock
    // uses a microtask instead, because it could otherwise be advanced past a pending round.
    scheduleBatch(flush) {
      if (time.mode === "virtual" || time.mode === "paused") queueMicrotask(flush);
      else void settle().then(flush);
    },
  };
}

/** The state of one member process, from its start until it exits. */
export interface MemberRun {
  readonly lifecycle: MemberLifecycle;
  readonly info: MemberInfo;
  /** The members that bootstrapped the cluster. */
  readonly initialMembers: readonly MemberInfo[];
  readonly disk: MemberDisk;
  readonly clusterId: bigint;
  readonly clock: HostClock;
  readonly random: Random;
  readonly onLeader: (term: number) => void;
}

/** Returns the dependencies with which `createBackend` starts the member's raft process. */
export function toBackendDeps(run: MemberRun): BackendDeps {
  const { lifecycle, info, initialMembers, clusterId, disk, clock, random, onLeader } = run;
  const memberId = info.id;
  return {
    clock,
    random,
    identity: { memberId, clusterId },
    self: info,
    peers: initialMembers.filter(({ id }) => id !== memberId),
    onFull: () => void lifecycle.member?.raiseNoSpaceAlarm(),
    connect({ core, observed: observedCore, ticker }) {
      const onApplied = () => ticker.arm();
      const member = lifecycle.start({ core, observedCore, disk, clock, onApplied, onLeader });
      const nextLeaseId = createLeaseIds({ memberId, startMs: random.nextUint32() });
      return raftConsensus(member, core.admission, nextLeaseId);
    },
  };
}
