import type { Clock } from "@leaderlab/clock";
import { leaderFaultKinds, type PlannedFault, type RaceFaultKind } from "../model/race-fault.ts";
import { type ObservedFault, observationMs } from "../verdict/fault-effect.ts";
import type { RaceLog } from "../verdict/judge-race.ts";
import type { Copy, Harness } from "./harness.ts";
import { type InjectedFault, injectFault } from "./inject-fault.ts";
import type { ScheduleHooks } from "./race-options.ts";
import type { WorkTracker } from "./work-tracker.ts";

const pollIntervalMs = 50;
const minCheckIntervalMs = 500;
/**
 * Each check for violations reads all events, so the check interval grows by 1 ms for every this
 * many events.
 */
const eventsPerCheckMs = 20;
/** How much longer than `takeoverMs` a fault may be held while it waits for a takeover. */
const takeoverSlackMs = 2000;
/** The fault-free time after SIGCONT. A woken copy may delete its successor's lock, which takes a while to cause an overlap. */
const postResumeDelayMs = 1000;

/** Two of these faults at once would lose etcd's quorum or restart a member twice. */
const etcdFaultKinds: readonly RaceFaultKind[] = ["etcdAway", "memberAway"];

export interface FaultSchedulerDeps {
  readonly harness: Harness;
  readonly workers: WorkTracker;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly hooks: Pick<ScheduleHooks, "onFault" | "onMoment">;
}

/** The time limits of a race, derived from the program's TTL. */
export interface RaceTiming {
  readonly firstWorkMs: number;
  /** When the race ends at the latest. */
  readonly endMs: number;
  /** How long all copies may be idle while one could work. */
  readonly longestGapMs: number;
  /** How long a standby normally needs to replace a leader that has vanished. */
  readonly takeoverMs: number;
}

interface ActiveFault {
  readonly kind: RaceFaultKind;
  readonly target: string | undefined;
  readonly undone: Promise<void>;
}

/** Injects faults one after another, each into the current leader, and undoes them when they are due. */
export class FaultScheduler {
  /** The injected faults in order. Complete once `stop` has resolved. */
  readonly observed: ObservedFault[] = [];
  /** The planned faults that have been injected, which can be used to repeat the race. */
  readonly plan: PlannedFault[] = [];
  stopReason: RaceLog["stopReason"] | undefined;
  /** The first error from injecting or undoing a fault, which aborts the race. */
  error: Error | undefined;
  readonly #deps: FaultSchedulerDeps;
  readonly #activeFaults = new Set<ActiveFault>();
  readonly #reportedViolations = new Set<string>();
  /** The limits are infinite until `run` sets them. */
  #timing: RaceTiming = {
    firstWorkMs: Number.POSITIVE_INFINITY,
    endMs: Number.POSITIVE_INFINITY,
    longestGapMs: Number.POSITIVE_INFINITY,
    takeoverMs: Number.POSITIVE_INFINITY,
  };
  #lastCheckMs = Number.NEGATIVE_INFINITY;
  /** The time of the latest fault that should depose the leader. */
  #lastDeposedMs = Number.NEGATIVE_INFINITY;

  constructor(deps: FaultSchedulerDeps) {
    this.#deps = deps;
  }

  /** Injects a fault before the copies start. */
  async injectAtStart(fault: PlannedFault): Promise<void> {
    const [copy] = this.#deps.harness.copies;
    if (copy !== undefined) await this.#inject(fault, copy);
  }

  /** Injects each round of faults, until there are no more rounds or the time is up. */
  async run(rounds: Iterable<readonly PlannedFault[]>, timing: RaceTiming): Promise<void> {
    this.#timing = timing;
    for (const round of rounds) {
      for (const fault of round) await this.#runFault(fault);
      if (this.#isOver() || round.length === 0) break;
    }
    await this.#waitUntil(() => this.#activeFaults.size === 0);
    const healedMs = this.#nowMs;
    // The last fault counts only if the leader after it is observed for a while.
    await this.#findLeader();
    await this.#waitFor(observationMs + this.#deps.workers.periodMs + pollIntervalMs);
    await this.#waitFor(timing.takeoverMs, healedMs);
    await this.#findLeader();
    await this.stop();
  }

  /** Stops the race and undoes the active faults. */
  async stop(): Promise<void> {
    this.#finish("finished");
    await Promise.all([...this.#activeFaults].map(({ undone }) => undone));
  }

  get #nowMs(): number {
    return this.#deps.harness.record.nowMs;
  }

  async #runFault(fault: PlannedFault): Promise<void> {
    const { workers } = this.#deps;
    const isFirst = this.plan.every(({ isAtStart }) => isAtStart);
    if (!isFirst) await this.#findLeader();
    // Let the new leader work for a while, so that it overlaps with an old leader that fails to stop.
    await this.#waitFor(fault.afterMs, isFirst ? this.#timing.firstWorkMs : this.#nowMs);
    // Wait for an overlap to end, or this fault could cut it too short to count. Skip the wait once the race has failed.
    if (isFirst || this.#reportedViolations.size === 0) {
      await this.#waitUntil(
        () => workers.active.length <= 1,
        this.#nowMs + this.#timing.takeoverMs,
      );
    }
    if (etcdFaultKinds.includes(fault.kind)) {
      await this.#waitUntil(
        () => ![...this.#activeFaults].some(({ kind }) => etcdFaultKinds.includes(kind)),
      );
    }
    const leader = await this.#findLeader();
    if (leader === undefined) return;
    await this.#inject(fault, leader).catch((error) => this.#fail(error));
    // A frozen copy's bugs show only if its successor is still working when the copy wakes up.
    await this.#waitUntil(() => !leader.isFrozen);
    if (fault.kind === "freeze") await this.#waitFor(postResumeDelayMs);
  }

  async #inject(fault: PlannedFault, leader: Copy): Promise<void> {
    const { harness, hooks } = this.#deps;
    const { kind, isAtStart = false } = fault;
    const fromMs = this.#nowMs;
    if (kind === "outage" || leaderFaultKinds.includes(kind)) this.#lastDeposedMs = fromMs;
    const injected = await injectFault(fault, leader, harness);
    const { target } = injected;
    const index = this.plan.push(fault) - 1;
    const undoWhenDue = async () => {
      await this.#hold(fault, injected, fromMs);
      const completed = !this.#isOver();
      const sawTraffic = injected.sawTraffic();
      // There is no point in restarting a copy once the race is over.
      if (completed || (kind !== "kill" && kind !== "terminate"))
        await injected.undo().catch((error) => this.#fail(error));
      this.observed[index] = {
        kind,
        target,
        fromMs,
        toMs: this.#nowMs,
        isAtStart,
        completed,
        sawTraffic,
      };
    };
    const undone = undoWhenDue().then(() => void this.#activeFaults.delete(active));
    const active: ActiveFault = { kind, target, undone };
    this.#activeFaults.add(active);
    hooks.onFault?.({ kind, target, fromMs, toMs: undefined });
  }

  /** Waits for the planned duration of a fault, and then for a limited time until it has had its effect. */
  async #hold(fault: PlannedFault, injected: InjectedFault, fromMs: number): Promise<void> {
    const { kind, lastsMs, isAtStart } = fault;
    const { workers } = this.#deps;
    if (isAtStart) return this.#waitUntil(() => this.#nowMs >= this.#timing.firstWorkMs + lastsMs);
    await injected.applied;
    await this.#waitFor(lastsMs);
    const { takeoverMs } = this.#timing;
    if (kind === "reset") return this.#waitUntil(injected.sawTraffic, fromMs + takeoverMs);
    // A copy that restarts quickly may win the election again, so it stays down until the first handover.
    const needsTakeover =
      kind === "cut" ||
      kind === "freeze" ||
      (leaderFaultKinds.includes(kind) && !workers.sawHandover);
    if (!needsTakeover) return;
    const tookOver = () => workers.hasSuccessor(injected.target ?? "", fromMs);
    await this.#waitUntil(tookOver, fromMs + takeoverMs + takeoverSlackMs);
  }

  /**
   * Waits for a working copy that has no active fault. After a leader was deposed, it waits for the successor,
   * because the old leader's bugs show only then. Returns undefined if the race ends first.
   */
  async #findLeader(): Promise<Copy | undefined> {
    const { harness, workers } = this.#deps;
    const { takeoverMs, longestGapMs } = this.#timing;
    let leader: Copy | undefined;
    const findCandidate = () => {
      const isOverdue = this.#nowMs > this.#lastDeposedMs + takeoverMs;
      const worker = workers.active.find(
        ({ name, sinceMs }) =>
          (isOverdue || sinceMs > this.#lastDeposedMs) &&
          ![...this.#activeFaults].some(({ target }) => target === name),
      );
      leader = harness.copies.find(({ name, isRunning }) => name === worker?.name && isRunning);
      return leader !== undefined;
    };
    await this.#waitUntil(() => findCandidate() || this.#activeFaults.size === 0);
    // Copies that stay up are reported as idle within `longestGapMs`. Only a crash loop reaches this deadline.
    await this.#waitUntil(findCandidate, this.#nowMs + 2 * (longestGapMs + takeoverMs));
    if (leader === undefined) this.#finish("stalled");
    return this.#isOver() ? undefined : leader;
  }

  #waitFor(ms: number, sinceMs = this.#nowMs): Promise<void> {
    return this.#waitUntil(() => false, sinceMs + ms);
  }

  /** Waits until `isDone` returns true, the deadline passes or the race ends, and checks for violations meanwhile. */
  async #waitUntil(isDone: () => boolean, deadlineMs = Number.POSITIVE_INFINITY): Promise<void> {
    while (!this.#isOver() && !isDone() && this.#nowMs < deadlineMs) {
      await this.#deps.clock.sleep(Math.min(pollIntervalMs, deadlineMs - this.#nowMs));
      this.#checkForViolations();
    }
  }

  #isOver(): boolean {
    if (this.#deps.signal.aborted) this.#finish("aborted");
    if (this.#nowMs >= this.#timing.endMs) this.#finish("finished");
    return this.stopReason !== undefined;
  }

  #fail(error: Error): void {
    this.error ??= error;
    this.#finish("aborted");
  }

  /** Marks the race as over. Later calls do not change the reason. */
  #finish(reason: RaceLog["stopReason"]): void {
    this.stopReason ??= reason;
  }

  #checkForViolations(): void {
    const { harness, hooks } = this.#deps;
    const { record } = harness;
    const intervalMs = Math.max(minCheckIntervalMs, record.events.length / eventsPerCheckMs);
    if (this.#nowMs < this.#timing.firstWorkMs || this.#nowMs - this.#lastCheckMs < intervalMs)
      return;
    this.#lastCheckMs = this.#nowMs;
    for (const violation of record.moments(this.#timing)) {
      const key = `${violation.kind} ${violation.fromMs}`;
      if (this.#reportedViolations.has(key)) continue;
      this.#reportedViolations.add(key);
      // If every copy has stopped working, further faults cannot find anything.
      if (hooks.onMoment?.(violation) === false || violation.kind === "none")
        this.#finish("aborted");
    }
  }
}
