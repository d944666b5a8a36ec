import {
  abortable,
  type Clock,
  formatRoundedSeconds,
  formatSeconds,
  ignoreTimeout,
  poll,
  withTimeout,
} from "@leaderlab/clock";
import { AppSurvivedError } from "../points/faults/crash.ts";
import type { ArmedFault } from "../points/faults/fault-kind.ts";
import type { LabPoints } from "../points/lab-points.ts";
import { isSubscription } from "../points/traced-call.ts";
import { describeError, type Finding, judgeOpenItems } from "./finding.ts";
import type { NodeBooks } from "./node-books.ts";
import { Supervisor } from "./supervisor.ts";
import { inconclusive } from "./sweep-errors.ts";
import type { SweepSettings } from "./sweep-settings.ts";

/** The pause between two checks. It doubles while they fail. */
const firstIntervalMs = 10;
const maxIntervalMs = 250;
/** How long after a fault the patience starts, if the app has subscriptions to reopen. */
const resubscribeGraceMs = 2000;
/** The least time that the first `run`, or any other of the user's functions, may take. */
const minCallbackTimeoutMs = 60_000;

/** The dependencies of `HappyPath`. */
export interface HappyPathDeps {
  readonly points: Pick<LabPoints, "injection" | "recovery" | "subscriptions" | "reset" | "disarm">;
  readonly books: Pick<NodeBooks, "worthMsat" | "listOpenItems" | "refresh" | "describeUnknowns">;
  /** A clock that is never paused. */
  readonly realClock: Clock;
  /** Aborts when the sweep has to end. */
  readonly signal: AbortSignal;
}

/** How a run has ended. `finding` describes it, unless it has returned. */
export type RunOutcome =
  | { readonly kind: "returned"; readonly finding?: undefined }
  | { readonly kind: "threw" | "pending"; readonly finding: Finding };

/** Calls the user's functions, and decides when the app has had enough time. */
export class HappyPath {
  /** How many runs have begun. */
  runCount = 0;
  /** The streams that the app keeps open between runs. A verdict waits for them. */
  subscriptions: readonly string[] = [];
  /** The subscriptions that have stayed closed since the app last started. */
  readonly #abandonedSubscriptions = new Set<string>();
  readonly #settings: SweepSettings;
  readonly #deps: HappyPathDeps;
  readonly #supervisor: Supervisor;
  readonly #initialMsat: number;
  #beforeRunMsat: number;
  /** The fault that was armed last. It is undefined in the first runs, which have none. */
  #fault: ArmedFault | undefined;
  /** The last fault that has been waited for. */
  #awaited: LabPoints["injection"];
  /** The last fault that has ended, with all that it had left to do. */
  #recovered: LabPoints["injection"];
  #deadlineMs = 0;
  /** When the grace period for resubscribing ends. Timeouts count from no earlier than this. */
  #graceEndMs = 0;

  constructor(settings: SweepSettings, deps: HappyPathDeps) {
    this.#settings = settings;
    this.#deps = deps;
    this.#supervisor = new Supervisor(deps);
    this.#initialMsat = deps.books.worthMsat;
    this.#beforeRunMsat = this.#initialMsat;
  }

  /** How long one of the user's functions may take without a fault. */
  get callbackTimeoutMs(): number {
    return Math.max(minCallbackTimeoutMs, this.#settings.patienceMs);
  }

  /** Whether the app has exited by itself since the last fault was armed, and was restarted. */
  get hasExited(): boolean {
    return this.#supervisor.restartCount > 0;
  }

  /** From now on, restarts the app whenever it has exited, if the settings can tell that. */
  startSupervisor(): void {
    const { hasExited } = this.#settings;
    const mayAsk = () =>
      this.#recovered !== undefined && this.#recovered === this.#deps.points.injection;
    if (hasExited)
      this.#supervisor.start(
        () => hasExited(mayAsk()),
        () => this.restart(),
      );
  }

  /**
   * Calls `setup`, `afterSetup` and `run`. It abandons a function after `timeoutMs`, which starts
   * over after a fault.
   */
  async run(timeoutMs: number, afterSetup?: () => Promise<void>): Promise<RunOutcome> {
    this.#deps.signal.throwIfAborted();
    this.runCount += 1;
    await this.#deps.books.refresh();
    this.#beforeRunMsat = this.#deps.books.worthMsat;
    if (this.#settings.setup) {
      const outcome = await this.#callOrAbandon("setup", timeoutMs);
      if (outcome.finding) return outcome;
    }
    await afterSetup?.();
    return this.#callOrAbandon("run", timeoutMs);
  }

  /** Like `run`, with a new recording of points, and with a fault armed. */
  async runWith(fault: ArmedFault, timeoutMs: number): Promise<RunOutcome> {
    const { points } = this.#deps;
    this.#fault = fault;
    this.#supervisor.reset();
    await points.reset();
    return this.run(timeoutMs, () => points.reset(fault));
  }

  /** Waits until nothing is wrong twice in a row, or returns what is wrong when the patience ends. */
  async judge(): Promise<readonly Finding[]> {
    const { points, realClock, signal } = this.#deps;
    let intervalMs = firstIntervalMs;
    let previous: readonly Finding[] | undefined;
    for (let passes = 0; ; await realClock.sleep(intervalMs, signal)) {
      if (await this.#awaitFault()) {
        this.#resetDeadline(this.#settings.patienceMs);
        passes = 0;
      }
      await this.#awaitSubscriptions();
      await this.#supervisor.restarting;
      const isLast = previous !== undefined && realClock.now() >= this.#deadlineMs;
      const findings = await this.#inspect();
      // The app may pass the armed point after `run` has ended, or during `check`.
      if (this.#hasNewFault) continue;
      passes = findings.length === 0 ? passes + 1 : 0;
      if (isLast || passes === 2) {
        points.disarm();
        const unknowns = this.#deps.books.describeUnknowns();
        if (unknowns !== undefined) throw inconclusive(unknowns);
        // An event may still be on its way, so it counts only if it was missing the last time too.
        const isLasting = ({ kind, text }: Finding) =>
          (kind !== "invoice" && kind !== "payment" && kind !== "deposit") ||
          previous?.some((each) => each.text === text);
        return findings.filter(isLasting);
      }
      previous = findings;
      intervalMs = passes > 0 ? firstIntervalMs : Math.min(2 * intervalMs, maxIntervalMs);
    }
  }

  /** Kills the app. If `crash` fails, it rejects with the sweep's verdict. */
  crash(): Promise<void> {
    return this.#control("crash", "your app was not killed.");
  }

  /** Restarts the app, which then gets the whole patience again. It rejects like `crash`. */
  async restart(): Promise<void> {
    await this.#control("restart", "your app did not restart.");
    this.#abandonedSubscriptions.clear();
    this.#extendDeadline(this.#settings.patienceMs);
  }

  async #callOrAbandon(name: "setup" | "run", timeoutMs: number): Promise<RunOutcome> {
    const { realClock, signal } = this.#deps;
    let outcome: RunOutcome | undefined;
    const ended = (async () => this.#settings[name]?.())().then(
      () => (outcome = { kind: "returned" }),
      (cause) => (outcome = { kind: "threw", finding: describeFailure(name, cause) }),
    );
    this.#resetDeadline(timeoutMs);
    while (outcome === undefined && realClock.now() < this.#deadlineMs) {
      await withTimeout(realClock, maxIntervalMs, ended, { signal }).catch(ignoreTimeout);
      if (await this.#awaitFault()) this.#resetDeadline(timeoutMs);
      await this.#supervisor.restarting;
    }
    // An abandoned run has used up the patience.
    if (outcome !== undefined) this.#resetDeadline(this.#settings.patienceMs);
    const text = `${name} did not return within ${formatRoundedSeconds(timeoutMs, 0)}.`;
    return outcome ?? { kind: "pending", finding: { kind: "stalled", text } };
  }

  #resetDeadline(ms: number): void {
    this.#deadlineMs = Math.max(this.#deps.realClock.now(), this.#graceEndMs) + ms;
  }

  /** A restart during a run must not take away the longer time that the run has. */
  #extendDeadline(ms: number): void {
    const beforeMs = this.#deadlineMs;
    this.#resetDeadline(ms);
    this.#deadlineMs = Math.max(beforeMs, this.#deadlineMs);
  }

  get #hasNewFault(): boolean {
    const { injection } = this.#deps.points;
    return injection !== undefined && injection !== this.#awaited;
  }

  /** Waits for a fault that has begun since the last call, and returns whether there was one. */
  async #awaitFault(): Promise<boolean> {
    if (!this.#hasNewFault) return false;
    const { points, realClock, signal } = this.#deps;
    this.#awaited = points.injection;
    await abortable(points.recovery, signal).catch((error) => {
      throw error instanceof AppSurvivedError ? inconclusive(error.message) : error;
    });
    this.#recovered = this.#awaited;
    if (this.#awaited?.interrupted.some(isSubscription))
      this.#graceEndMs = realClock.now() + Math.min(resubscribeGraceMs, this.#settings.patienceMs);
    return true;
  }

  /**
   * Waits until the app has reopened its subscriptions, whose replays can still change its books, and
   * whose points the next run needs. It waits only once for one that stays closed.
   */
  async #awaitSubscriptions(): Promise<void> {
    const { points, realClock, signal } = this.#deps;
    const listMissing = () =>
      this.subscriptions.filter(
        (method) =>
          !points.subscriptions.includes(method) && !this.#abandonedSubscriptions.has(method),
      );
    const isDone = () => this.#hasNewFault || listMissing().length === 0;
    const options = { timeoutMs: this.#settings.patienceMs, intervalMs: firstIntervalMs, signal };
    if (await poll(realClock, isDone, options)) return;
    for (const method of listMissing()) this.#abandonedSubscriptions.add(method);
  }

  async #inspect(): Promise<Finding[]> {
    const { books } = this.#deps;
    if (!(await books.refresh()))
      return [
        { kind: "unresolved", text: "Your node did not answer, so its books cannot be read." },
      ];
    const { worthMsat } = books;
    const context = {
      gainedMsat: worthMsat - this.#initialMsat,
      gainedInRunMsat: worthMsat - this.#beforeRunMsat,
      ...(this.#fault && { fault: this.#fault.kind.name, point: this.#fault.point }),
    };
    const ending = await this.#call("check", () => this.#settings.check(context));
    const findings: Finding[] = [];
    if ("cause" in ending)
      findings.push({ ...describeFailure("check", ending.cause), kind: "check" });
    // A comparison that is returned, and not asserted, must not pass by accident.
    else if (ending.result === false)
      findings.push({ kind: "check", text: "check returned false." });
    return [...findings, ...judgeOpenItems(books.listOpenItems())];
  }

  async #control(name: "crash" | "restart", problem: string): Promise<void> {
    // Users pass functions such as `start(port = 3000)`, so these must never get an argument.
    const ending = await this.#call(name, () => this.#settings[name]?.());
    if ("cause" in ending) throw inconclusive(problem, [describeFailure(name, ending.cause)]);
  }

  /** Returns how a function has ended. One that hangs says nothing about the app, and ends the sweep. */
  #call(name: string, callback: () => unknown): Promise<{ result: unknown } | { cause: unknown }> {
    const { realClock, signal } = this.#deps;
    const timeoutMs = this.callbackTimeoutMs;
    const ending = (async () => callback())().then(
      (result) => ({ result }),
      (cause) => ({ cause }),
    );
    const createError = () =>
      inconclusive(
        `${name} did not return within ${formatSeconds(timeoutMs)}. Give its requests a timeout.`,
      );
    return withTimeout(realClock, timeoutMs, ending, { signal, createError });
  }
}

function describeFailure(name: string, cause: unknown): Finding {
  return { kind: "stalled", text: `${name} failed: ${describeError(cause)}`, cause };
}
