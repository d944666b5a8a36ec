import type { Clock } from "@leaderlab/clock";
import { leaderFaultKinds, type PlannedFault, type RaceFaultKind } from "../model/race-fault.ts";
import { type ObservedFault, observationMs } from "../verdict/fault-effect.ts";
import { idleAllowanceMs } from "../verdict/lag.ts";
import type { RaceLog } from "../verdict/race-log.ts";
import { CandidateTracker, joinTimeoutMs } from "./candidate-tracker.ts";
import { estimateDuration } from "./estimate-duration.ts";
import { getSettleMs, type InjectedFault } from "./fault-context.ts";
import {
  backgroundFaultKinds,
  deposingFaultKinds,
  etcdFaultKinds,
  exclusiveFaultKinds,
  fatalFaultKinds,
  survivableFaultKinds,
} from "./fault-groups.ts";
import type { Copy, Harness } from "./harness.ts";
import { injectFault } from "./inject-fault.ts";
import type { RaceProgress, ScheduleHooks } from "./race-options.ts";
import type { Calibration, Schedule } from "./race-planner.ts";
import { ViolationMonitor } from "./violation-monitor.ts";
import type { WorkTracker } from "./work-tracker.ts";

const pollIntervalMs = 50;
/** How much longer than `takeoverMs` a fault may be held while it waits for a takeover. */
const takeoverSlackMs = 2000;
/** How long after the TTL a standby has normally started to work. */
const expiryMarginMs = 1500;
/** How often the faults that a stall has spoiled are repeated. */
const maxRepeats = 3;

export interface FaultSchedulerDeps {
  readonly harness: Harness;
  readonly workers: WorkTracker;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly hooks: Pick<ScheduleHooks, "onFault" | "onMoment">;
}

/** Options of `FaultScheduler.run`. */
export interface RunOptions {
  readonly calibration: Calibration | undefined;
  /** Called before the first fault. */
  onStart(progress: RaceProgress): void;
  /** Returns the indexes of the injected faults that have to be repeated. */
  findRepeats(): readonly number[];
  /** Returns true if the race cannot pass, whatever the remaining faults do. */
  isFutile(): boolean;
}

interface ActiveFault {
  readonly kind: RaceFaultKind;
  readonly target: string | undefined;
  readonly undone: Promise<void>;
}

/** Injects faults one after another, and undoes them when they are due. */
export class FaultScheduler {
  /** The injected faults in order. Complete once `stop` has resolved. */
  readonly observed: ObservedFault[] = [];
  /** The planned faults that have been injected, which can be used to repeat the race. */
  readonly plan: PlannedFault[] = [];
  stopReason: RaceLog["stopReason"] | undefined;
  /** The first error from injecting or undoing a fault, which aborts the race. */
  error: Error | undefined;
  /** When a violation ended the race, if one did. */
  failedAtMs: number | undefined;
  readonly #deps: FaultSchedulerDeps;
  readonly #activeFaults = new Set<ActiveFault>();
  readonly #monitor: ViolationMonitor;
  readonly #candidates: CandidateTracker;
  /** The limits are infinite until `run` sets them. */
  #timing: Schedule["timing"] = {
    ttlMs: Number.POSITIVE_INFINITY,
    firstWorkMs: Number.POSITIVE_INFINITY,
    endMs: Number.POSITIVE_INFINITY,
    longestGapMs: Number.POSITIVE_INFINITY,
    takeoverMs: Number.POSITIVE_INFINITY,
  };
  /** The faults of the current round that have not been injected yet. */
  #queue: PlannedFault[] = [];
  #isStartupOver = () => true;
  /** When the damage of the latest fault has had the time to show. */
  #settledMs = Number.NEGATIVE_INFINITY;
  /** When a lock that has not been renewed since the latest survivable fault has a new holder. */
  #expiredMs = Number.NEGATIVE_INFINITY;
  /** The `kill` that measures the TTL, if any. */
  #measuringKill: PlannedFault | undefined;
  /** The time of the latest fault that should depose the leader. */
  #lastDeposedMs = Number.NEGATIVE_INFINITY;

  constructor(deps: FaultSchedulerDeps) {
    this.#deps = deps;
    this.#monitor = new ViolationMonitor(deps.harness.record);
    this.#candidates = new CandidateTracker(deps.harness);
  }

  /** Injects a fault before the copies start, and holds it until `isDue` returns true. */
  async injectAtStart(fault: PlannedFault, isDue: () => boolean): Promise<void> {
    this.#isStartupOver = isDue;
    const [copy] = this.#deps.harness.copies;
    if (copy !== undefined) await this.#inject(fault, copy);
  }

  /** Injects each round of faults, until there are no more rounds or the time is up. */
  async run(initial: Schedule, options: RunOptions): Promise<void> {
    const { calibration, onStart, findRepeats, isFutile } = options;
    this.#timing = initial.timing;
    this.#queue = [...initial.nextRound()];
    onStart(this.#progress());
    const schedule = calibration ? await this.#calibrate(initial, calibration) : initial;
    do {
      await this.#runQueue(isFutile);
      this.#queue = this.#isOver() ? [] : [...schedule.nextRound()];
    } while (this.#queue.length > 0);
    // A race without faults is a control run, which lasts for all of its time.
    if (this.plan.length === 0 && Number.isFinite(this.#timing.endMs))
      await this.#waitUntil(() => false);
    await this.#observeRecovery();
    for (let count = 0; count < maxRepeats && !this.#isOver(); count++) {
      this.#queue = findRepeats().flatMap((index) => this.#withElection(index));
      if (this.#queue.length === 0) break;
      await this.#runQueue();
      await this.#observeRecovery();
    }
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

  /** Injects the first fault, waits for the takeover, and returns the schedule for the rest of the race. */
  async #calibrate(schedule: Schedule, { limitMs, rescale }: Calibration): Promise<Schedule> {
    this.#measuringKill = this.#queue.shift();
    if (this.#measuringKill === undefined) return schedule;
    this.#timing = { ...schedule.timing, longestGapMs: limitMs };
    await this.#runFault(this.#measuringKill);
    // If the race has ended meanwhile, the fault may not have been recorded yet.
    if (this.#isOver()) await this.stop();
    const kill = this.observed[this.plan.indexOf(this.#measuringKill)];
    const rescaled = kill && rescale(kill);
    this.#timing = (rescaled ?? schedule).timing;
    if (rescaled === undefined) return schedule;
    // The fault-free time before the kill was too short for this TTL, so the next fault repeats it.
    const [first, next, ...rest] = rescaled.nextRound();
    this.#queue = first && next ? [{ ...next, afterMs: first.afterMs }, ...rest] : [];
    return rescaled;
  }

  /** Returns an injected fault, together with its other half if an election follows it or it is that election. */
  #withElection(index: number): readonly PlannedFault[] {
    const from = this.plan[index]?.awaitsTakeover ? Math.max(0, index - 1) : index;
    const count = this.plan[from + 1]?.awaitsTakeover ? 2 : 1;
    return this.plan.slice(from, from + count).map((fault) => ({ ...fault }));
  }

  #progress(): RaceProgress {
    const injected = this.plan.length;
    const { endMs } = this.#timing;
    if (Number.isFinite(endMs))
      return { injected, planned: undefined, remainingMs: Math.max(0, endMs - this.#nowMs) };
    const current = this.plan.slice(-1).filter(({ isAtStart }) => !isAtStart);
    const faults = [...current.map((fault) => ({ ...fault, afterMs: 0 })), ...this.#queue];
    const remainingMs = estimateDuration(faults, this.#timing);
    return { injected, planned: injected + this.#queue.length, remainingMs };
  }

  async #runQueue(isFutile = () => false): Promise<void> {
    for (let fault = this.#queue.shift(); fault !== undefined; fault = this.#queue.shift()) {
      await this.#runFault(fault);
      // A partition can still turn the verdict into a failure, because it exposes a copy that works without the server.
      const mayFail = this.#monitor.hasReported || this.#queue.some(({ kind }) => kind === "cut");
      if (!mayFail && !this.#isOver() && isFutile()) this.#finish("aborted");
    }
  }

  async #observeRecovery(): Promise<void> {
    await this.#waitUntil(() => this.#activeFaults.size === 0);
    const healedMs = this.#nowMs;
    // The last fault counts only if the leader after it is observed for a while.
    await this.#findLeader();
    await this.#waitFor(observationMs + this.#deps.workers.periodMs + pollIntervalMs);
    await this.#waitFor(this.#timing.takeoverMs, healedMs);
    await this.#findLeader();
  }

  async #runFault(fault: PlannedFault): Promise<void> {
    const { workers } = this.#deps;
    const isFirst = this.plan.every(({ isAtStart }) => isAtStart);
    await this.#awaitRecovery(fault.kind, isFirst);
    // Let the new leader work for a while, so that it overlaps with an old leader that fails to stop.
    await this.#waitFor(fault.afterMs, isFirst ? this.#timing.firstWorkMs : this.#nowMs);
    const sparesLeader = survivableFaultKinds.includes(fault.kind);
    await this.#waitFor(0, Math.max(this.#settledMs, sparesLeader ? 0 : this.#expiredMs));
    // Wait for an overlap to end, or this fault could cut it too short to count. Skip the wait once the race has failed.
    if (isFirst || !this.#monitor.hasReported) {
      await this.#waitUntil(
        () => workers.active.length <= 1,
        this.#nowMs + this.#timing.takeoverMs,
      );
    }
    const leader = await this.#findLeader();
    if (leader === undefined) return;
    await this.#inject(fault, leader).catch((error) => this.#fail(error));
    if (!backgroundFaultKinds.includes(fault.kind)) {
      await this.#awaitEnd([fault.kind]);
      this.#settledMs = this.#nowMs + getSettleMs(fault.kind, this.#timing.ttlMs);
    }
    if (survivableFaultKinds.includes(fault.kind))
      this.#expiredMs = this.#nowMs + this.#timing.ttlMs + expiryMarginMs;
  }

  /** Waits until no conflicting fault is active, a copy works, and the standbys campaign again. */
  async #awaitRecovery(kind: RaceFaultKind, isFirst: boolean): Promise<void> {
    if (exclusiveFaultKinds.includes(kind)) await this.#awaitEnd(backgroundFaultKinds);
    if (etcdFaultKinds.includes(kind)) await this.#awaitEnd(etcdFaultKinds);
    // A standby that is still starting would pass for a long TTL.
    if (isFirst && this.#measuringKill === undefined) return;
    await this.#waitUntil(() => this.#candidates.haveAllJoined, this.#nowMs + joinTimeoutMs);
    await this.#findLeader();
  }

  #awaitEnd(kinds: readonly RaceFaultKind[]): Promise<void> {
    return this.#waitUntil(() => ![...this.#activeFaults].some(({ kind }) => kinds.includes(kind)));
  }

  async #inject(fault: PlannedFault, leader: Copy): Promise<void> {
    const { harness, workers, hooks } = this.#deps;
    const { kind, isAtStart = false } = fault;
    const fromMs = this.#nowMs;
    if (deposingFaultKinds.includes(kind)) this.#lastDeposedMs = fromMs;
    const injected = await injectFault(fault, {
      harness,
      workers,
      leader,
      standbys: this.#candidates.listStandbys(leader),
      timing: this.#timing,
      wait: (timeoutMs, isDone = () => false) => this.#waitUntil(isDone, this.#nowMs + timeoutMs),
    });
    const { target } = injected;
    const index = this.plan.push(fault) - 1;
    const undoWhenDue = async () => {
      await this.#hold(fault, injected, fromMs).catch((error) => this.#fail(error));
      const completed = !this.#isOver();
      const sawTraffic = injected.sawTraffic();
      // There is no point in restarting a copy once the race is over.
      if (completed || !fatalFaultKinds.includes(kind))
        await injected.undo().catch((error) => this.#fail(error));
      this.observed[index] = {
        kind,
        target,
        fromMs,
        toMs: this.#nowMs,
        isAtStart,
        completed,
        sawTraffic,
        awaitsTakeover: fault.awaitsTakeover,
        hasShortDelay: fault.hasShortDelay,
      };
    };
    const undone = undoWhenDue().then(() => void this.#activeFaults.delete(active));
    const active: ActiveFault = { kind, target, undone };
    this.#activeFaults.add(active);
    hooks.onFault?.(
      { kind, target, fromMs, toMs: undefined },
      isAtStart ? undefined : this.#progress(),
    );
  }

  /** Waits for the planned duration of a fault, and then for a limited time until it has had its effect. */
  async #hold(fault: PlannedFault, injected: InjectedFault, fromMs: number): Promise<void> {
    const { kind, lastsMs, isAtStart, awaitsTakeover } = fault;
    const { workers, harness } = this.#deps;
    if (isAtStart) return this.#waitUntil(this.#isStartupOver);
    await (injected.hold?.() ?? this.#waitFor(lastsMs));
    const { takeoverMs, longestGapMs } = this.#timing;
    const tookOver = () => workers.hasSuccessor(injected.target ?? "", fromMs);
    if (awaitsTakeover || fault === this.#measuringKill) {
      const lagMs = () =>
        Math.min(
          idleAllowanceMs({ fromMs, toMs: this.#nowMs }, harness.record.lags),
          3 * longestGapMs,
        );
      const isOverdue = () => this.#nowMs > fromMs + longestGapMs + takeoverSlackMs + lagMs();
      return this.#waitUntil(() => tookOver() || isOverdue());
    }
    // A copy that restarts quickly may win the election again, so it stays down until the first handover.
    const needsTakeover =
      kind === "cut" ||
      kind === "freeze" ||
      (leaderFaultKinds.includes(kind) && !workers.sawHandover);
    if (!needsTakeover) return;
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
    if (this.#nowMs < this.#timing.firstWorkMs) return;
    const { tolerances, longestGapMs } = this.#timing;
    for (const violation of this.#monitor.poll({ ...tolerances, longestGapMs })) {
      // If every copy has stopped working, further faults cannot find anything.
      if (this.#deps.hooks.onMoment?.(violation) === false || violation.kind === "none") {
        this.failedAtMs ??= this.#nowMs;
        this.#finish("aborted");
      }
    }
  }
}
