import { abortable, formatRoundedSeconds, poll } from "@leaderlab/clock";
import { pluralize } from "@leaderlab/options";
import { statusCodes } from "@leaderlab/rpc";
import type { LabWaits } from "../nodes/lab-waits.ts";
import type { ArmedFailure, Failover } from "../points/failover.ts";
import type { LabPoints } from "../points/lab-points.ts";
import { type Point, parsePoint } from "../points/point-names.ts";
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
  /** The latest failover, and how many of its later calls came before a restart or another run. */
  #last: { readonly failover: Failover; ownCallCount: number } | undefined;
  /** The streams that the app keeps open between runs. */
  #subscriptions: readonly string[] = [];

  constructor(settings: SweepSettings, deps: SweepDeps) {
    this.#settings = settings;
    this.#deps = deps;
    this.#path = new HappyPath(settings, deps);
  }

  /** Rejects with a LabError at the first failure, or if the sweep proves nothing. */
  async run(): Promise<SweepReport> {
    const { kinds, onlyPoint, outageMs } = this.#settings;
    const log = (line: string) =>
      abortable(Promise.resolve(this.#settings.log(line)), this.#deps.signal);
    const recorded = await this.#record();
    const points = onlyPoint === undefined ? recorded : [onlyPoint];
    const failures = kinds.flatMap((by) => points.map((point) => ({ point, by, outageMs })));
    const trials: Trial[] = [];
    for (const failure of failures) {
      await log(`sweep ${trials.length + 1}/${failures.length}: ${nameFailure(failure)}`);
      const trial = await this.#reach(failure);
      if (trial.overspending) throw await this.#confirm(failure, trial.overspending);
      trials.push(trial);
    }
    const report = createReport(trials, recorded, this.#settings);
    await log(report.message);
    return report;
  }

  /** Runs the happy path without a failover, and returns its points. */
  async #record(): Promise<readonly string[]> {
    const { points, books, realClock } = this.#deps;
    const clean = this.#clean;
    const passed = new Set<string>();
    const initialMsat = books.worthMsat;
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
      clean.spendCount = Math.max(clean.spendCount, countSpends().attempted);
      for (const point of points.status.passed) passed.add(point);
    }
    clean.activeChannelCount = books.activeChannelCount;
    this.#subscriptions = points.subscriptions;
    const inCalls = [...passed].filter((point) => parsePoint(point).method !== undefined);
    // A health check that runs in the background is no evidence, and neither is a read that fails.
    const isEvidence = ({ kind, state }: Point) =>
      kind === "before" ||
      (state !== undefined && !(state in statusCodes)) ||
      books.worthMsat !== initialMsat;
    if (!inCalls.map(parsePoint).some(isEvidence)) {
      throw inconclusive(
        "your app passed no point that changes anything or reports a change. Connect it to the lab's address, and let run wait for its calls.",
      );
    }
    if (passed.size > maxSweptPoints) {
      throw inconclusive(`the happy path has more than ${maxSweptPoints} points. Split it up.`);
    }
    // A bug often shows at several points, and `unpaid` and `in-flight` are the easiest to understand.
    return [...passed].filter((point) => !inCalls.includes(point)).concat(inCalls);
  }

  async #reach(failure: ArmedFailure): Promise<Trial> {
    for (let attempt = 1; ; attempt++) {
      const trial = await this.#play(failure);
      if (trial.isReached || attempt === maxAttempts) return trial;
    }
  }

  /** Replays a failover that has overspent, because the app may have deferred an earlier payment. */
  async #confirm(failure: ArmedFailure, finding: Finding): Promise<Error> {
    const { overspending } = await this.#reach(failure);
    if (overspending) return this.#reject([overspending]);
    return inconclusive(
      `the node overspent after "${nameFailure(failure)}", but not in its replay. Your app pays twice at times, or defers payments. To rule out the latter, let check assert that nothing is pending.`,
      [finding],
    );
  }

  /** Runs the happy path with a failure armed, and then until it works again. */
  async #play(failure: ArmedFailure): Promise<Trial> {
    const { points } = this.#deps;
    await this.#awaitSubscriptions();
    await points.reset(failure);
    const judgeSpending = this.#watchSpending();
    const outcome = await this.#path.run(this.#runTimeoutMs);
    const findings = await this.#path.judge();
    const { failover } = points;
    if (failover) this.#last = { failover, ownCallCount: failover.later.length };
    const isAbandoned = outcome.kind === "pending";
    const trial: Trial = { failure, isReached: failover !== undefined, isAbandoned, isLate: false };
    await this.#requireRepair(trial, findings, () => this.#path.judge(), judgeSpending);
    if (failover === undefined && outcome.kind === "returned") return trial;
    const spent = judgeSpending();
    await this.#requireRepair(
      trial,
      await this.#recover(),
      () => this.#recover(),
      () => spent,
    );
    const spentLater = judgeSpending().map((finding) => ({ ...finding, isInLaterRun: true }));
    if (failover) [trial.overspending] = [...spent, ...spentLater];
    return trial;
  }

  /**
   * Waits until the app has reopened its subscriptions, and forgets those that stay closed. An app that
   * also polls can work again long before its streams do.
   */
  async #awaitSubscriptions(): Promise<void> {
    const { points, realClock, signal } = this.#deps;
    const isOpen = (method: string) => points.subscriptions.includes(method);
    const timeoutMs = this.#settings.patienceMs;
    await poll(realClock, () => this.#subscriptions.every(isOpen), { timeoutMs, signal });
    this.#subscriptions = this.#subscriptions.filter(isOpen);
  }

  /** Rejects if there are findings, unless they are gone after a restart of the app. */
  async #requireRepair(
    trial: Trial,
    findings: readonly Finding[],
    judgeAgain: () => Promise<readonly Finding[]>,
    listOthers: () => readonly Finding[],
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
        const hasReconnected = this.#last?.failover.hasReconnected ?? true;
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
  #countSpends(): ReturnType<NodeBooks["countPayments"]> {
    const { books, points } = this.#deps;
    const [countPayments, sendCount] = [books.countPayments(), points.onChainSendCount];
    return () => {
      const { attempted, succeeded } = countPayments();
      const sent = points.onChainSendCount - sendCount;
      return { attempted: attempted + sent, succeeded: succeeded + sent };
    };
  }

  /** Returns a function that judges the runs from now on. It compares counts, since amounts may vary. */
  #watchSpending(): () => Finding[] {
    const [countSpends, firstRun] = [this.#countSpends(), this.#path.runCount];
    return () => {
      const runCount = this.#path.runCount - firstRun;
      const [count, allowed] = [countSpends().succeeded, runCount * this.#clean.spendCount];
      const runs = runCount > 1 ? ` in ${runCount} runs` : "";
      const text = `The node made ${pluralize(count, "payment or send", "payments or sends")}${runs}, but only ${allowed} without a failover.`;
      return count > allowed ? [{ kind: "spent", text }] : [];
    };
  }

  #reject(findings: readonly Finding[]): Error {
    // A run that has missed its point says nothing about that point.
    const isInLaterRun = this.#deps.points.failover === undefined;
    const all = findings.map((finding) => ({ isInLaterRun, ...finding }));
    return toVerdictError(this.#last, all, this.#settings);
  }
}

function describeRun(outcome: RunOutcome, timeoutMs: number): Finding {
  return outcome.kind === "threw"
    ? { kind: "stalled", text: `run failed: ${describeError(outcome.error)}`, cause: outcome.error }
    : { kind: "stalled", text: `run did not return within ${formatRoundedSeconds(timeoutMs, 0)}.` };
}
