import { formatRoundedSeconds } from "@leaderlab/clock";
import { pluralize } from "@leaderlab/options";
import type { LabWaits } from "../nodes/lab-waits.ts";
import type { ArmedFailure, Failover } from "../points/failover.ts";
import type { LabPoints } from "../points/lab-points.ts";
import { parsePoint } from "../points/point-names.ts";
import { describeError, type Finding } from "./finding.ts";
import { callbackTimeoutMs, HappyPath, type HappyPathDeps, type RunOutcome } from "./happy-path.ts";
import type { NodeBooks } from "./node-books.ts";
import type { SweepReport } from "./sweep-options.ts";
import type { SweepSettings } from "./sweep-settings.ts";
import { createReport, inconclusive, nameFailure, type Trial, toVerdictError } from "./verdicts.ts";

/** The second run shows that the happy path can be repeated, and finds points that are races. */
const cleanRuns = 2;
/** How many runs may miss a point before it counts as not reached. */
const maxAttempts = 3;
/** The most points that a sweep plays. */
const maxSweptPoints = 200;
const retryIntervalMs = 100;
/** How long channels may take to become active after a failover. */
const reconnectTimeoutMs = 5000;

/** The dependencies of `Sweep`. */
export interface SweepDeps extends HappyPathDeps {
  readonly points: LabPoints;
  readonly books: NodeBooks;
  readonly waits: Pick<LabWaits, "poll">;
}

/** Records the points of a happy path, and then runs it with a failover at each of them. */
export class Sweep {
  readonly #settings: SweepSettings;
  readonly #deps: SweepDeps;
  readonly #path: HappyPath;
  /** The most that a run without a failover has taken and spent. */
  readonly #clean = { durationMs: 0, spendCount: 0, activeChannelCount: 0 };
  #lastFailover: Failover | undefined;

  constructor(settings: SweepSettings, deps: SweepDeps) {
    this.#settings = settings;
    this.#deps = deps;
    this.#path = new HappyPath(settings, deps);
  }

  /** Rejects with a LabError at the first failure, or if the sweep proves nothing. */
  async run(): Promise<SweepReport> {
    const { kinds, onlyPoint, outageMs, log } = this.#settings;
    const recorded = await this.#record();
    const points = onlyPoint === undefined ? recorded : [onlyPoint];
    const failures = kinds.flatMap((by) => points.map((point) => ({ point, by, outageMs })));
    const trials: Trial[] = [];
    for (const failure of failures) {
      log(`sweep ${trials.length + 1}/${failures.length}: ${nameFailure(failure)}`);
      let trial = await this.#play(failure);
      for (let n = 1; n < maxAttempts && !trial.isReached; n++) trial = await this.#play(failure);
      // The app may have deferred a payment of an earlier run, so overspending has to happen twice.
      if (trial.overspending) trial = await this.#play(failure);
      if (trial.overspending) throw this.#reject([trial.overspending]);
      trials.push(trial);
    }
    const report = createReport(trials, recorded, this.#settings);
    log(report.message);
    return report;
  }

  /** Runs the happy path without a failover, and returns its points. */
  async #record(): Promise<readonly string[]> {
    const { points, books, realClock } = this.#deps;
    const clean = this.#clean;
    const passed = new Set<string>();
    for (let count = 0; count < cleanRuns; count++) {
      await points.reset();
      const [startMs, countSpends] = [realClock.now(), this.#countSpends()];
      const timeoutMs = Math.max(callbackTimeoutMs, this.#settings.patienceMs);
      const outcome = await this.#path.run(timeoutMs);
      clean.durationMs = Math.max(clean.durationMs, realClock.now() - startMs);
      const findings =
        outcome.kind === "returned" ? await this.#path.judge() : [describeRun(outcome, timeoutMs)];
      if (findings.length > 0) {
        const when = count === 0 ? "" : " when it is repeated";
        throw inconclusive(`the happy path fails${when}, even without a failover.`, findings);
      }
      clean.spendCount = Math.max(clean.spendCount, countSpends());
      for (const point of points.status.passed) passed.add(point);
    }
    clean.activeChannelCount = books.activeChannelCount;
    const inCalls = [...passed].filter((point) => parsePoint(point).method !== undefined);
    if (inCalls.length === 0) {
      throw inconclusive(
        "your app passed no point. Connect it to the lab's address, and let run wait for its calls.",
      );
    }
    if (passed.size > maxSweptPoints) {
      throw inconclusive(`the happy path has more than ${maxSweptPoints} points. Split it up.`);
    }
    // A bug often shows at several points, and `unpaid` and `in-flight` are the easiest to understand.
    return [...passed].filter((point) => !inCalls.includes(point)).concat(inCalls);
  }

  /** Runs the happy path with a failure armed, and then until it works again. */
  async #play(failure: ArmedFailure): Promise<Trial> {
    const { points } = this.#deps;
    await points.reset(failure);
    const countSpends = this.#countSpends();
    const outcome = await this.#path.run(this.#runTimeoutMs);
    const findings = await this.#path.judge();
    const { failover } = points;
    this.#lastFailover = failover ?? this.#lastFailover;
    const isAbandoned = outcome.kind === "pending";
    const trial: Trial = { failure, isReached: failover !== undefined, isAbandoned, isLate: false };
    const spent = () => this.#judgeSpending(countSpends());
    await this.#requireRepair(trial, findings, async () => this.#path.judge(), spent);
    [trial.overspending] = failover ? spent() : [];
    if (trial.overspending) failover?.stopTracing();
    if (failover === undefined && outcome.kind === "returned") return trial;
    await this.#requireRepair(trial, await this.#recover(), () => this.#recover());
    return trial;
  }

  /** Rejects if there are findings, unless they are gone after a restart of the app. */
  async #requireRepair(
    trial: Trial,
    findings: readonly Finding[],
    judgeAgain: () => Promise<readonly Finding[]>,
    listOthers: () => readonly Finding[] = () => [],
  ): Promise<void> {
    if (findings.length === 0) return;
    let remaining = findings;
    if (this.#settings.restart !== undefined) {
      await this.#path.restart().catch((cause) => {
        this.#deps.signal.throwIfAborted();
        const text = `restart failed: ${describeError(cause)}`;
        throw inconclusive("your app did not restart.", [{ kind: "stalled", text, cause }]);
      });
      remaining = await judgeAgain();
    }
    if (remaining.length > 0) throw this.#reject([...remaining, ...listOthers()]);
    trial.isLate = true;
  }

  /**
   * Repeats the happy path until it works, and returns what is wrong otherwise. Without this, an app
   * that is left deaf by one failover would fail at the next point, whose replay would then pass.
   */
  async #recover(): Promise<readonly Finding[]> {
    const { books, waits, realClock, signal } = this.#deps;
    await waits.poll(() => books.activeChannelCount >= this.#clean.activeChannelCount, {
      timeoutMs: reconnectTimeoutMs,
      signal,
    });
    const untilMs = realClock.now() + this.#settings.patienceMs;
    for (let delayMs = retryIntervalMs; ; delayMs = Math.min(2 * delayMs, 1000)) {
      const isLast = realClock.now() >= untilMs;
      const outcome = await this.#path.run(this.#runTimeoutMs);
      const findings = [...(await this.#path.judge())];
      if (isLast && outcome.kind !== "returned" && findings.length === 0) {
        const hasReconnected = this.#lastFailover?.hasReconnected ?? true;
        const kind = hasReconnected ? "stalled" : "disconnected";
        findings.push({ ...describeRun(outcome, this.#runTimeoutMs), kind });
      }
      if (outcome.kind === "returned" || findings.length > 0) {
        return findings.map((finding) => ({ ...finding, isInLaterRun: true }));
      }
      await realClock.sleep(delayMs, signal);
    }
  }

  get #runTimeoutMs(): number {
    return this.#settings.patienceMs + 2 * this.#clean.durationMs;
  }

  /** Returns a function that counts the node's payments and on-chain sends from now on. */
  #countSpends(): () => number {
    const { books, points } = this.#deps;
    const [countPayments, sendCount] = [books.countPayments(), points.onChainSendCount];
    return () => countPayments() + points.onChainSendCount - sendCount;
  }

  /** It compares counts, because a happy path may choose other amounts each time. */
  #judgeSpending(count: number): Finding[] {
    const { spendCount } = this.#clean;
    const text = `The node made ${pluralize(count, "payment")}, but only ${spendCount} without a failover.`;
    return count > spendCount ? [{ kind: "spent", text }] : [];
  }

  #reject(findings: readonly Finding[]): Error {
    // A run that has missed its point says nothing about that point.
    const isInLaterRun = this.#deps.points.failover === undefined;
    const all = findings.map((finding) => ({ isInLaterRun, ...finding }));
    return toVerdictError(this.#lastFailover, all, this.#settings);
  }
}

function describeRun(outcome: RunOutcome, timeoutMs: number): Finding {
  return outcome.kind === "threw"
    ? { kind: "stalled", text: `run failed: ${describeError(outcome.error)}`, cause: outcome.error }
    : { kind: "stalled", text: `run did not return within ${formatRoundedSeconds(timeoutMs, 0)}.` };
}
