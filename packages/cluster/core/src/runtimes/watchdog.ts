import type { Timer } from "@leaderlab/clock";
import {
  contenderKey,
  contenderPrefix,
  equalBytes,
  type LeaseId,
  prefixEnd,
  type WatchEvent,
} from "@leaderlab/election-core";
import { getWatchdogSchedule, guardTimes } from "@leaderlab/lnd-timing";
import { createMembers, type EtcdAccess, type WatchdogMember } from "./watchdog-member.ts";

/** The pause between two attempts to reach etcd before lnd starts. */
const startRetryMs = 2000;
/** How long lnd has to create its key. */
const startTimeoutMs = 30_000;

/** The lnd process that a watchdog guards, and the host that they share. */
export interface GuardedProcess extends EtcdAccess {
  /** Returns the process's lease, once it has one. */
  getLease(): LeaseId | undefined;
  /** Kills the process. It is called at most once. */
  kill(reason: string): void;
}

/**
 * Simulates examples/cluster/watchdog.sh for one lnd process. It kills the process when that loses
 * its election key, or shortly before the latest lease expiry that a quorum has confirmed.
 */
export class Watchdog {
  readonly #process: GuardedProcess;
  readonly #ended = new AbortController();
  readonly #members: readonly WatchdogMember[];
  #timer: Timer | undefined;
  #deadline = { atMs: Number.POSITIVE_INFINITY, reason: "" };
  #phase: "starting" | "following" | "deleted" = "starting";
  #intervalMs = 1000;
  #awakeAtMs = Number.NEGATIVE_INFINITY;

  constructor(guarded: GuardedProcess) {
    this.#process = guarded;
    this.#members = createMembers(guarded, this.#ended.signal);
  }

  /**
   * Waits until a member answers and `prepare` succeeds, and then begins to guard. lnd may start
   * once this resolves.
   */
  async start(prepare?: () => Promise<boolean>): Promise<void> {
    const { clock } = this.#process;
    const key = contenderPrefix(this.#process.prefix);
    const read = async (member: WatchdogMember) =>
      (await member.ask((client) => client.get({ key }))) ?? Promise.reject();
    const readAny = () => Promise.any(this.#members.map(read)).catch(() => false);
    while (!(await readAny()) || (prepare !== undefined && !(await prepare())))
      await clock.sleep(startRetryMs, this.#ended.signal);
    this.#setDeadline(clock.now() + startTimeoutMs, "lnd did not create an election key");
    for (const member of this.#members)
      void member.watch({ key, rangeEnd: prefixEnd(key) }, (event) => this.#onEvent(member, event));
    this.#checkInTurn().catch(() => {});
  }

  /** Tells the watchdog that its frozen host is about to resume. */
  noteResumed(): void {
    this.#awakeAtMs = this.#process.clock.now() + guardTimes.wakeUpMs;
  }

  /** Stops guarding, because the process has exited. */
  end(): void {
    this.#ended.abort();
    this.#timer?.cancel();
  }

  /** Polls the members round-robin, without awaiting them. Rejects when the watchdog ends. */
  async #checkInTurn(): Promise<never> {
    for (;;) {
      for (const member of this.#members) {
        void this.#checkLease(member);
        await this.#process.clock.sleep(this.#intervalMs, this.#ended.signal);
      }
    }
  }

  #getCandidacy() {
    const lease = this.#process.getLease();
    if (lease === undefined) return undefined;
    return { lease, key: contenderKey(contenderPrefix(this.#process.prefix), lease) };
  }

  #onEvent(member: WatchdogMember, { type, kv }: WatchEvent): void {
    const own = this.#getCandidacy();
    if (own === undefined || !equalBytes(kv.key, own.key)) return;
    void (type === "put" ? this.#checkLease(member) : this.#onDeleted(member, own.lease));
  }

  /** Updates the deadline. A member can report a stale TTL, so a linearizable read confirms it. */
  async #checkLease(member: WatchdogMember): Promise<void> {
    const own = this.#getCandidacy();
    if (own === undefined) return;
    const askedMs = this.#process.clock.now();
    const wasFollowing = this.#phase === "following";
    const reply = await member.ask((client) => client.timeToLive?.(own.lease));
    const found = reply && (await member.ask((client) => client.get({ key: own.key })));
    if (found?.count === 0 && wasFollowing) return this.#onDeleted(member, own.lease);
    if (!found?.count || !reply?.grantedTtlSeconds || this.#phase === "deleted") return;
    const { marginMs, intervalMs } = getWatchdogSchedule(reply.grantedTtlSeconds);
    const leftSeconds = Math.min(reply.ttlSeconds, reply.grantedTtlSeconds);
    const atMs = askedMs + (leftSeconds * 1000 - marginMs);
    if (this.#phase === "starting" || atMs > this.#deadline.atMs)
      this.#setDeadline(atMs, "no renewal of its lease was confirmed in time");
    this.#phase = "following";
    this.#intervalMs = intervalMs;
  }

  async #onDeleted(member: WatchdogMember, lease: LeaseId): Promise<void> {
    if (this.#phase === "deleted") return;
    const { clock } = this.#process;
    this.#phase = "deleted";
    this.#setDeadline(clock.now() + guardTimes.resignGraceMs, "its key is gone");
    const reply = await member.ask((client) => client.timeToLive?.(lease));
    if (reply?.grantedTtlSeconds === 0) this.#setDeadline(clock.now(), "its lease is gone");
  }

  /** Replaces the deadline, unless it has passed, as it may have while the host was frozen. */
  #setDeadline(atMs: number, reason: string): void {
    const { clock } = this.#process;
    if (this.#ended.signal.aborted || clock.now() >= this.#deadline.atMs) return;
    this.#deadline = { atMs, reason };
    this.#timer?.cancel();
    this.#timer = clock.setTimer(Math.max(0, atMs - clock.now()), () => this.#onDeadline());
  }

  #onDeadline(): void {
    const delayMs = this.#awakeAtMs - this.#process.clock.now();
    if (delayMs > 0) {
      this.#timer?.reset(delayMs);
      return;
    }
    this.end();
    this.#process.kill(this.#deadline.reason);
  }
}
