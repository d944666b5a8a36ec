import type { Clock, HostClock } from "@leaderlab/clock";
import type { MemberNetwork } from "../protocol/member-process.ts";
import { Member } from "./member.ts";
import type { MemberOptions } from "./member-options.ts";

/** How long a removed member keeps running, so that its clients and peers learn the outcome. */
const removalGraceMs = 1000;

/** The pause before a failed attempt to publish the member's attributes is retried. */
const publishRetryMs = 100;

/** Options that stay the same across a member's restarts. */
export interface MemberLifecycleOptions
  extends Omit<MemberOptions, keyof ProcessOptions | "peers"> {
  readonly name: string;
  readonly network: MemberNetwork;
  /** The clock that all members share. Unlike a process's clock, it is never frozen. */
  readonly baseClock: Clock;
  /** Called when the process exits by itself, after a removal or a panic. It must call `kill`. */
  readonly exit: () => void;
}

/** Options of one run of a member's process. */
export interface ProcessOptions
  extends Pick<MemberOptions, "core" | "disk" | "observedCore" | "onApplied" | "onLeader"> {
  /** A new clock for this process. It ends with the process. */
  readonly clock: HostClock;
}

/**
 * Starts, publishes, stops and restarts a member. The socket server and the simulation share this
 * class, and differ only in how they serve clients.
 *
 * @example
 * lifecycle.start({ core: createEtcd({ member, peers }), disk, clock: createHostClock(clock) });
 * await lifecycle.publish(["http://127.0.0.1:2379"]);
 * await lifecycle.handOver();
 * lifecycle.kill();
 */
export class MemberLifecycle {
  readonly #options: MemberLifecycleOptions;
  #running: { readonly member: Member; readonly clock: HostClock } | undefined;
  #isRemoved = false;

  constructor(options: MemberLifecycleOptions) {
    this.#options = options;
  }

  /** The running process, or undefined while the member is stopped. */
  get member(): Member | undefined {
    return this.#running?.member;
  }

  /** Whether the member has learned that it was removed from the cluster. */
  get isRemoved(): boolean {
    return this.#isRemoved;
  }

  /** Restores `core` from the disk, starts a process on it and connects to the peers. */
  start(process: ProcessOptions): Member {
    const { id, name, network, exit, onRemoved, onPanic, scheduleBatch } = this.#options;
    const { core, disk, clock } = process;
    if (this.#running !== undefined) throw new Error(`${name} is already running`);
    if (disk.state !== undefined) core.catchUpWith(disk.state);
    const member = new Member({
      ...this.#options,
      ...process,
      peers: network.peersOf(id),
      ...(scheduleBatch && {
        // The process may be frozen before the batch is due. Its timers fire once it resumes.
        scheduleBatch: (flush: () => void) =>
          scheduleBatch(() => (clock.isPaused ? clock.setTimer(0, flush) : flush())),
      }),
      onRemoved: () => {
        this.#isRemoved = true;
        onRemoved?.();
        clock.setTimer(removalGraceMs, exit);
      },
      onPanic: (error) => {
        onPanic?.(error);
        exit();
        if (onPanic === undefined) throw error;
      },
    });
    this.#running = { member, clock };
    network.join(member, clock);
    return member;
  }

  /**
   * Writes the member's name and client URLs to the log, retrying until that succeeds. etcd serves
   * no client before then. Resolves with false if the process exits first.
   *
   * Mirrors: publishV3 in etcd server/etcdserver/server.go.
   */
  async publish(
    clientUrls: readonly string[],
    onError?: (error: unknown) => void,
  ): Promise<boolean> {
    const { id, name, baseClock } = this.#options;
    const { member } = this;
    while (member !== undefined && !member.hasEnded) {
      try {
        await member.propose((core) => core.members.publish(name, clientUrls, id));
        return true;
      } catch (error) {
        if (member.hasEnded) break;
        onError?.(error);
        await baseClock.sleep(publishRetryMs);
      }
    }
    return false;
  }

  /**
   * Transfers leadership to the longest-connected voter before a graceful shutdown. Does nothing on
   * a follower, and resolves after the request timeout if the transferee does not take over.
   *
   * Mirrors: TryLeadershipTransferOnShutdown in etcd server/etcdserver/server.go.
   */
  async handOver(): Promise<void> {
    const { member } = this;
    if (!member?.isLeader) return;
    let transferee: bigint | undefined;
    let earliestConnectedMs = Infinity;
    for (const { id, isLearner } of member.core.members.list()) {
      const sinceMs = id === member.id || isLearner ? undefined : member.peers.connectedSince(id);
      if (sinceMs === undefined || sinceMs >= earliestConnectedMs) continue;
      transferee = id;
      earliestConnectedMs = sinceMs;
    }
    if (transferee === undefined) return;
    // The shutdown continues whether or not the transfer succeeds.
    await transferLeadership(member, transferee, this.#options.baseClock).catch(() => {});
  }

  /** Ends the process like a crash. Does nothing if the member is stopped. */
  kill(): void {
    if (this.#running === undefined) return;
    const { member, clock } = this.#running;
    this.#running = undefined;
    this.#options.network.leave(member);
    member.end();
    clock.end();
  }
}

/**
 * Transfers leadership from `leader` to `target`, and rejects if that takes longer than the request
 * timeout. Pass the shared clock, so that the timeout also fires while the leader is frozen.
 */
export async function transferLeadership(
  leader: Member | undefined,
  target: bigint,
  baseClock: Clock,
): Promise<void> {
  if (leader === undefined) {
    throw new Error("no member leads: there is no quorum, or an election is under way");
  }
  if (leader.id === target) return;
  const timeout = new AbortController();
  const timer = baseClock.setTimer(leader.requestTimeoutMs, () => {
    const seconds = leader.requestTimeoutMs / 1000;
    timeout.abort(new Error(`the next leader has not taken over in ${seconds} seconds`));
  });
  try {
    await leader.leadership.move(target, timeout.signal);
  } finally {
    timer.cancel();
  }
}
