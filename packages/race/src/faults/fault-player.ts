import type { Clock } from "@leaderlab/clock";
import type { ProgramCopy } from "../copies/program-copy.ts";
import type { WorkersNow } from "../evidence/workers-now.ts";
import type { Stage } from "../open-stage.ts";
import type { RaceHooks } from "../race-hooks.ts";
import { beginFault } from "./play-fault.ts";
import type { PlannedFault, PlayedFault, RaceFaultKind } from "./race-fault.ts";

const lookEveryMs = 50;
/** Looking through a whole run takes a while. */
const judgeEveryMs = 500;
/** A round without a length of its own ends after this at the latest. */
const longestRoundMs = 600_000;

/** Faults that happen to every copy. */
const isForAll: ReadonlySet<RaceFaultKind> = new Set(["slow", "etcdAway", "outage", "memberAway"]);
/** Faults after which another copy is to work. */
const endsTerms: ReadonlySet<RaceFaultKind> = new Set([
  "cut",
  "freeze",
  "kill",
  "terminate",
  "outage",
]);

/** What faults are played on. */
export interface FaultPlayerParts {
  readonly stage: Stage;
  readonly workers: WorkersNow;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly hooks: Pick<RaceHooks, "onFault" | "onMoment">;
}

/** What is expected of a program, by its leases. */
export interface ExpectedTimes {
  /** How long nobody may work while a copy could. */
  readonly longestGapMs: number;
  /** How long another copy needs at most to take over from one that disappeared. */
  readonly takeOverMs: number;
}

/** Where faults come from. */
export interface FaultSource {
  next(isFirst: boolean): readonly PlannedFault[];
  /** Whether there is always another round. */
  readonly repeats: boolean;
}

/** Plays faults one after the other, each on a copy that works and is not disturbed yet. */
export class FaultPlayer {
  readonly faults: PlayedFault[] = [];
  readonly played: PlannedFault[] = [];
  readonly #parts: FaultPlayerParts;
  readonly #ending = new AbortController();
  /** Aborts when a copy has worked for a moment. */
  readonly #started = new AbortController();
  readonly #disturbed = new Set<string>();
  readonly #lasting = new Set<Promise<void>>();
  readonly #noticed = new Set<string>();
  #judgedMs = 0;
  #expected: ExpectedTimes = { longestGapMs: Number.POSITIVE_INFINITY, takeOverMs: 0 };
  #problem: unknown;
  /** When the last fault began that another copy must take over after. */
  #struckMs = Number.NEGATIVE_INFINITY;

  constructor(parts: FaultPlayerParts) {
    this.#parts = parts;
    const end = () => this.#end();
    if (parts.signal.aborted) end();
    parts.signal.addEventListener("abort", end, { once: true });
  }

  /** Begins a fault before the copies start. */
  async playAtStart(fault: PlannedFault): Promise<void> {
    const [copy] = this.#parts.stage.copies;
    const lasting = { ...fault, lastsMs: longestRoundMs };
    if (copy !== undefined) await this.#begin(fault, copy, lasting, this.#started.signal);
  }

  /**
   * Plays the faults once a copy works. Ends when the time is over, or after the last round and what follows from it.
   * Rejects when a copy cannot be started again.
   */
  async play(source: FaultSource, expected: ExpectedTimes, durationMs = longestRoundMs) {
    const { clock } = this.#parts;
    this.#expected = expected;
    const timers = [
      clock.setTimer(durationMs, () => this.#end()),
      clock.setTimer(this.played[0]?.lastsMs ?? 0, () => this.#started.abort()),
    ];
    await this.#playRound(source.next(true));
    while (source.repeats && !this.#isOver) await this.#playRound(source.next(false));
    await this.#healed();
    await this.#wait(expected.takeOverMs);
    await this.#findTarget();
    for (const timer of timers) timer.cancel();
    this.#end();
    await Promise.all(this.#lasting);
    if (this.#problem !== undefined) throw this.#problem;
  }

  async #playRound(round: readonly PlannedFault[]): Promise<void> {
    const { signal } = this.#ending;
    for (const fault of round) {
      // The one that took over works for a while: so does the former one, if it is wrong.
      if ((await this.#findTarget()) === undefined) return;
      await this.#wait(fault.afterMs);
      await this.#watchOverlap();
      const copy = await this.#findTarget();
      if (copy === undefined) return;
      await this.#begin(fault, copy, fault, signal);
      // What a copy does when it wakes up shows only while the one that took over still works.
      while (copy.isFrozen && !this.#isOver) await this.#wait(lookEveryMs);
    }
  }

  /** While two copies work, the next fault would end the overlap, perhaps before it is long enough to count. */
  async #watchOverlap(): Promise<void> {
    const { stage, workers } = this.#parts;
    const untilMs = stage.record.nowMs + this.#expected.takeOverMs;
    while (workers.all.length > 1 && stage.record.nowMs < untilMs && !this.#isOver) {
      await this.#wait(lookEveryMs);
    }
  }

  async #healed(): Promise<void> {
    while (this.#lasting.size > 0 && !this.#isOver) await this.#wait(lookEveryMs);
  }

  #end(): void {
    this.#ending.abort();
    this.#started.abort();
  }

  get #isOver(): boolean {
    return this.#ending.signal.aborted;
  }

  async #begin(
    fault: PlannedFault,
    copy: ProgramCopy,
    lasts: PlannedFault,
    signal: AbortSignal,
  ): Promise<void> {
    const { stage, clock, hooks } = this.#parts;
    const { record } = stage;
    const fromMs = record.nowMs;
    if (!isForAll.has(fault.kind)) this.#disturbed.add(copy.name);
    if (endsTerms.has(fault.kind)) this.#struckMs = fromMs;
    const { target, over } = await beginFault(lasts, copy, { stage, clock, signal });
    const index = this.faults.length;
    const played: PlayedFault = { kind: fault.kind, target, fromMs, toMs: undefined };
    this.faults.push(played);
    this.played.push(fault);
    hooks.onFault?.(played);
    const ended = over.catch((error) => {
      this.#problem ??= error;
      this.#end();
    });
    const lasting = ended.then(() => {
      this.faults[index] = { ...played, toMs: record.nowMs };
      this.#disturbed.delete(copy.name);
      this.#lasting.delete(lasting);
    });
    this.#lasting.add(lasting);
  }

  /**
   * The copy that works, once there is one; undefined when the run is over, or nobody works for too long. After a fault
   * that ends a term of work it is the one that took over: until then the former one has not shown all of its mistakes.
   */
  async #findTarget(): Promise<ProgramCopy | undefined> {
    const { stage, workers } = this.#parts;
    const { takeOverMs } = this.#expected;
    while (!this.#isOver) {
      const isLate = stage.record.nowMs > this.#struckMs + takeOverMs;
      const worker = workers.all.find(
        ({ name, sinceMs }) => !this.#disturbed.has(name) && (isLate || sinceMs > this.#struckMs),
      );
      const copy = stage.copies.find((one) => one.name === worker?.name);
      if (copy?.isRunning === true) return copy;
      await this.#wait(lookEveryMs);
    }
    return undefined;
  }

  /** Lets time pass, and looks at what copies do. */
  async #wait(ms: number): Promise<void> {
    const { clock } = this.#parts;
    for (let leftMs = ms; leftMs > 0 && !this.#isOver; leftMs -= judgeEveryMs) {
      await clock.sleep(Math.min(leftMs, judgeEveryMs), this.#ending.signal).catch(() => {});
      this.#judge();
    }
  }

  #judge(): void {
    const { stage, hooks } = this.#parts;
    const { longestGapMs } = this.#expected;
    const { record } = stage;
    const { nowMs } = record;
    if (nowMs - this.#judgedMs < judgeEveryMs) return;
    this.#judgedMs = nowMs;
    for (const moment of record.moments({ longestGapMs })) {
      const key = `${moment.kind} ${moment.fromMs}`;
      if (this.#noticed.has(key)) continue;
      this.#noticed.add(key);
      // Once nobody works any more, nothing else can be found.
      if (hooks.onMoment?.(moment) === false || moment.kind === "none") this.#end();
    }
  }
}
