import { poll } from "@leaderlab/clock";
import { pluralize } from "@leaderlab/text";
import { type ArmedFault, nameFault } from "../points/faults/fault-kind.ts";
import type { Injection } from "../points/injection.ts";
import { maxTracedCalls } from "../points/injection.ts";
import { wasDisconnected } from "../points/traced-call.ts";
import { describeFault, type FaultDescription } from "./describe-fault.ts";
import type { Finding } from "./finding.ts";
import type { HappyPath } from "./happy-path.ts";
import type { Baseline } from "./record-baseline.ts";
import { countSpends, type SweepDeps } from "./sweep-deps.ts";
import { type Failure, inconclusive } from "./sweep-errors.ts";
import type { SweepSettings } from "./sweep-settings.ts";

/** How many runs may miss a point before it counts as not reached. */
const maxAttempts = 3;
const firstRetryMs = 100;
const maxRetryMs = 1000;
/** How long channels may take to become active after a failover. */
const reconnectTimeoutMs = 5000;

/** The result of playing one fault. */
export interface Trial {
  readonly fault: ArmedFault;
  readonly isReached: boolean;
  /** Whether `run` was still pending when the sweep went on. */
  readonly isAbandoned: boolean;
  /** What was wrong until the app was restarted, if it needed a restart. */
  lateFinding?: Finding | undefined;
  /** Whether the app exited by itself, and was restarted at once. */
  hasExited?: boolean;
  /** Whether the lab saw the fault take effect. */
  readonly isConfirmed: boolean;
  /** A note for the report, if the fault affected the app only in part. */
  readonly caveat: string | undefined;
  /** Whether the app made more calls during the fault than the lab traces. */
  readonly isTraceTruncated?: boolean;
  /** What went wrong. If this fault's point was not reached, the previous fault is blamed. */
  failure?: Failure;
  overspending?: Finding | undefined;
}

type Judge = () => Promise<readonly Finding[]>;

/** Plays one fault at a time, and judges the app after each. */
export class TrialRunner {
  readonly #path: HappyPath;
  readonly #baseline: Baseline;
  readonly #settings: SweepSettings;
  readonly #deps: SweepDeps;
  /** The latest fault that was injected. A failure is blamed on it. */
  #lastFault: FaultDescription | undefined;

  constructor(path: HappyPath, baseline: Baseline, settings: SweepSettings, deps: SweepDeps) {
    this.#path = path;
    this.#baseline = baseline;
    this.#settings = settings;
    this.#deps = deps;
  }

  /** Plays a fault. Rejects if the result can be blamed on no fault. */
  async play(fault: ArmedFault): Promise<Trial> {
    const trial = await this.#reach(fault);
    if (trial.overspending === undefined) return trial;
    // The app may have deferred an earlier payment, so only a replay proves that it paid twice.
    const replay = await this.#reach(fault);
    if (replay.failure) return replay;
    if (replay.overspending) return this.#fail(replay, [replay.overspending]);
    throw inconclusive(
      `the node overspent after "${nameFault(fault)}", but not in its replay. Your app pays twice at times, or defers payments. To rule out the latter, let check assert that nothing is pending.`,
      [trial.overspending],
    );
  }

  /** Sets aside what a failure has left open. Rejects unless the happy path then works again. */
  async resume(): Promise<void> {
    this.#deps.books.ignoreOpenItems();
    const findings = await this.#recover();
    this.#lastFault = undefined;
    if (findings.length === 0) return;
    throw inconclusive(
      "the happy path does not work again. To go on after a failure, give each run an account of its own, compare it with gainedInRunMsat, and supply restart.",
      findings,
    );
  }

  async #reach(fault: ArmedFault): Promise<Trial> {
    for (let attempt = 1; ; attempt++) {
      const trial = await this.#playOnce(fault);
      trial.hasExited = this.#path.hasExited;
      if (!trial.failure && trial.isTraceTruncated) {
        throw inconclusive(
          `your app made more than ${maxTracedCalls} calls after "${nameFault(fault)}", and the lab could not follow the rest. Make it poll or retry less often.`,
        );
      }
      if (trial.isReached || trial.failure || attempt === maxAttempts) return trial;
    }
  }

  /** Runs the happy path with a fault armed, and then until it works again. */
  async #playOnce(fault: ArmedFault): Promise<Trial> {
    await this.#settings.beforeFault?.(fault.kind.name);
    const judgeSpending = this.#watchSpending();
    const outcome = await this.#path.runWith(fault, this.#runTimeoutMs);
    const findings = await this.#path.judge();
    const { injection } = this.#deps.points;
    const trial: Trial = {
      fault,
      isReached: injection !== undefined,
      isAbandoned: outcome.kind === "pending",
      isConfirmed: injection?.isConfirmed === true,
      caveat: injection?.caveat,
      isTraceTruncated: injection?.isTraceTruncated === true,
    };

    // A restart ends the calls that the fault has spared. What the app does after it is described too.
    const appSaw = injection ? describeFault(injection).appSaw : "";
    const remaining = await this.#repair(trial, findings, () => this.#path.judge());
    if (injection) this.#lastFault = { ...describeFault(injection), appSaw };
    if (trial.failure) return trial;
    const spendFindings = judgeSpending();
    if (remaining.length > 0) return this.#fail(trial, [...remaining, ...spendFindings]);
    if (!trial.isReached && outcome.kind === "returned") return trial;

    const laterFindings = await this.#repair(trial, await this.#recover(), () => this.#recover());
    if (trial.failure) return trial;
    if (laterFindings.length > 0) return this.#fail(trial, [...laterFindings, ...spendFindings]);
    if (trial.isReached) [trial.overspending] = [...spendFindings, ...inLaterRun(judgeSpending())];
    return trial;
  }

  /**
   * Returns the findings that are left after a restart of the app, if the user has supplied one. A
   * supervisor restarts no app that keeps running, so under one, the need for that fails the trial.
   */
  async #repair(trial: Trial, findings: readonly Finding[], judge: Judge) {
    if (findings.length === 0 || this.#settings.restart === undefined) return findings;
    const { injection } = this.#deps.points;
    // The calls of the new process say nothing about the mistake of the old one.
    const beforeRestart = injection
      ? { ...describeFault(injection), allLaterCalls: [...injection.later] }
      : this.#lastFault;
    await this.#path.restart();
    const remaining = await judge();
    if (remaining.length === 0 && this.#settings.hasExited && beforeRestart) {
      const lasting = trial.isReached ? findings : inLaterRun(findings);
      trial.failure = { description: beforeRestart, findings: lasting, isRepairedByRestart: true };
    } else trial.lateFinding = remaining.length === 0 ? findings[0] : undefined;
    return remaining;
  }

  /**
   * Repeats the happy path until it works, and returns what is wrong otherwise. Without this, an app
   * that one fault has left without a subscription would fail at the next, whose replay would pass.
   */
  async #recover(): Promise<readonly Finding[]> {
    const { books, waits, points, realClock, signal } = this.#deps;
    const isConnected = async () =>
      (await books.refresh()) && books.activeChannelCount >= this.#baseline.activeChannelCount;
    await waits.poll(isConnected, { timeoutMs: reconnectTimeoutMs, signal });
    const untilMs = realClock.now() + this.#settings.patienceMs;
    const runOnce = async () => {
      // A run can take longer than the patience, so the last one has to start after the deadline.
      const isLast = realClock.now() >= untilMs;
      const { finding } = await this.#path.run(this.#runTimeoutMs);
      const findings = await this.#path.judge();
      if (finding === undefined || findings.length > 0) return findings;
      if (!isLast) return undefined;
      const isGone = points.injection !== undefined && hasStayedAway(points.injection);
      return [isGone ? { ...finding, kind: "disconnected" as const } : finding];
    };
    const findings = await poll(realClock, runOnce, {
      timeoutMs: Infinity,
      intervalMs: firstRetryMs,
      maxIntervalMs: maxRetryMs,
      signal,
    });
    return inLaterRun(findings ?? []);
  }

  get #runTimeoutMs(): number {
    return this.#settings.patienceMs + 2 * this.#baseline.durationMs;
  }

  /** Returns a function that judges the runs from now on. It compares counts, since amounts may vary. */
  #watchSpending(): () => Finding[] {
    const [getSpends, firstRun] = [countSpends(this.#deps), this.#path.runCount];
    return () => {
      const runCount = this.#path.runCount - firstRun;
      const [count, allowed] = [getSpends().succeeded, runCount * this.#baseline.spendCount];
      const runs = runCount > 1 ? ` in ${runCount} runs` : "";
      const text = `The node made ${pluralize(count, "payment or send", "payments or sends")}${runs}, but only ${allowed} without a fault.`;
      return count > allowed ? [{ kind: "spent", text }] : [];
    };
  }

  #fail(trial: Trial, findings: readonly Finding[]): Trial {
    const description = this.#lastFault;
    if (description === undefined)
      throw inconclusive("the happy path fails at times, even without a fault.", findings);
    // A run that has missed its point says nothing about that point.
    return {
      ...trial,
      failure: { description, findings: trial.isReached ? findings : inLaterRun(findings) },
    };
  }
}

/** Whether a failover has closed the app's connections, and none of its calls has reached a node since. */
function hasStayedAway({ fault, later }: Injection<ArmedFault>): boolean {
  return (
    fault.kind.isFailover === true &&
    later.every((call) => wasDisconnected(call) && call.lastState === undefined)
  );
}

function inLaterRun(findings: readonly Finding[]): Finding[] {
  return findings.map((finding) => ({ ...finding, isInLaterRun: true }));
}
