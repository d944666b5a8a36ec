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
/** Each check for violations reads the whole record, so the interval grows with it. */
const eventsPerCheckMs = 20;
/** How much longer than `takeoverMs` a fault may be held while it waits for a takeover. */
const takeoverSlackMs = 2000;
/** The fault-free time after SIGCONT. A woken copy may delete its successor's lock, which takes a while to show. */
const afterWakeMs = 1000;

/** Two of these at once would lose etcd's quorum or restart a member twice. */
const etcdFaultKinds: readonly RaceFaultKind[] = ["etcdAway", "memberAway"];

export interface FaultPlayerDeps {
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
export class FaultPlayer {
  /** The injected faults in order. Complete once `stop` has resolved. */
  readonly observed: ObservedFault[] = [];
  readonly played: PlannedFault[] = [];
  ending: RaceLog["ending"] | undefined;
  /** The first failure to inject or undo a fault. It ends the race. */
  error: Error | undefined;
  readonly #deps: FaultPlayerDeps;
  readonly #active = new Set<ActiveFault>();
  readonly #reported = new Set<string>();
  /** Nothing is due until `play` sets the real limits. */
  #timing: RaceTiming = {
    firstWorkMs: Number.POSITIVE_INFINITY,
    endMs: Number.POSITIVE_INFINITY,
    longestGapMs: Number.POSITIVE_INFINITY,
    takeoverMs: Number.POSITIVE_INFINITY,
  };
  #lastCheckMs = Number.NEGATIVE_INFINITY;
  /** When the last fault that ends a leader's term was injected. */
  #lastDeposedMs = Number.NEGATIVE_INFINITY;

  constructor(deps: FaultPlayerDeps) {
    this.#deps = deps;
  }

  /** Injects a fault before the copies start. */
  async playAtStart(fault: PlannedFault): Promise<void> {
    const [copy] = this.#deps.harness.copies;
    if (copy !== undefined) await this.#inject(fault, copy);
  }

  /** Plays the rounds until they or the time run out. */
  async play(rounds: Iterable<readonly PlannedFault[]>, timing: RaceTiming): Promise<void> {
    this.#timing = timing;
    for (const round of rounds) {
      for (const fault of round) await this.#playFault(fault);
      if (this.#isOver() || round.length === 0) break;
    }
    await this.#waitUntil(() => this.#active.size === 0);
    const healedMs = this.#nowMs;
    // The last fault counts only if the leader after it is observed for a while.
    await this.#findLeader();
    await this.#waitFor(observationMs + this.#deps.workers.periodMs + pollIntervalMs);
    await this.#waitFor(timing.takeoverMs, healedMs);
    await this.#findLeader();
    await this.stop();
  }

  /** Ends the race and undoes the active faults. */
  async stop(): Promise<void> {
    this.#end("finished");
    await Promise.all([...this.#active].map(({ undone }) => undone));
  }

  get #nowMs(): number {
    return this.#deps.harness.record.nowMs;
  }

  async #playFault(fault: PlannedFault): Promise<void> {
    const { workers } = this.#deps;
    const isFirst = this.played.every(({ isAtStart }) => isAtStart);
    if (!isFirst) await this.#findLeader();
    // The new leader works for a while, and so does the old one if it is buggy.
    await this.#waitFor(fault.afterMs, isFirst ? this.#timing.firstWorkMs : this.#nowMs);
    // The next fault could end an overlap before it is long enough to count. Once the race has failed, it may.
    if (isFirst || this.#reported.size === 0) {
      await this.#waitUntil(
        () => workers.active.length <= 1,
        this.#nowMs + this.#timing.takeoverMs,
      );
    }
    if (etcdFaultKinds.includes(fault.kind)) {
      await this.#waitUntil(
        () => ![...this.#active].some(({ kind }) => etcdFaultKinds.includes(kind)),
      );
    }
    const leader = await this.#findLeader();
    if (leader === undefined) return;
    await this.#inject(fault, leader).catch((error) => this.#fail(error));
    // What a frozen copy does on waking up shows only while its successor still works.
    await this.#waitUntil(() => !leader.isFrozen);
    if (fault.kind === "freeze") await this.#waitFor(afterWakeMs);
  }

  async #inject(fault: PlannedFault, leader: Copy): Promise<void> {
    const { harness, hooks } = this.#deps;
    const { kind, isAtStart = false } = fault;
    const fromMs = this.#nowMs;
    if (kind === "outage" || leaderFaultKinds.includes(kind)) this.#lastDeposedMs = fromMs;
    const injected = await injectFault(fault, leader, harness);
    const { target } = injected;
    const index = this.played.push(fault) - 1;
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
    const undone = undoWhenDue().then(() => void this.#active.delete(active));
    const active: ActiveFault = { kind, target, undone };
    this.#active.add(active);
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
    // A copy that restarts quickly may win the election again, so until the first handover it stays down.
    const needsTakeover =
      kind === "cut" ||
      kind === "freeze" ||
      (leaderFaultKinds.includes(kind) && !workers.sawHandover);
    if (!needsTakeover) return;
    const tookOver = () => workers.hasSuccessor(injected.target ?? "", fromMs);
    await this.#waitUntil(tookOver, fromMs + takeoverMs + takeoverSlackMs);
  }

  /**
   * Waits for a working copy that has no active fault. After a fault that ends a term it waits for the successor,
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
          ![...this.#active].some(({ target }) => target === name),
      );
      leader = harness.copies.find(({ name, isRunning }) => name === worker?.name && isRunning);
      return leader !== undefined;
    };
    await this.#waitUntil(() => findCandidate() || this.#active.size === 0);
    // Copies that stay up are reported as idle within `longestGapMs`. Only a crash loop reaches this deadline.
    await this.#waitUntil(findCandidate, this.#nowMs + 2 * (longestGapMs + takeoverMs));
    if (leader === undefined) this.#end("stalled");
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
    if (this.#deps.signal.aborted) this.#end("aborted");
    if (this.#nowMs >= this.#timing.endMs) this.#end("finished");
    return this.ending !== undefined;
  }

  #fail(error: Error): void {
    this.error ??= error;
    this.#end("aborted");
  }

  /** Only the first reason counts. */
  #end(reason: RaceLog["ending"]): void {
    this.ending ??= reason;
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
      if (this.#reported.has(key)) continue;
      this.#reported.add(key);
      // Once no copy works any more, there is nothing else to find.
      if (hooks.onMoment?.(violation) === false || violation.kind === "none") this.#end("aborted");
    }
  }
}
