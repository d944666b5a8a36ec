import {
  abortable,
  type Clock,
  formatSeconds,
  ignoreTimeout,
  poll,
  withTimeout,
} from "@leaderlab/clock";
import type { LabPoints } from "../points/lab-points.ts";
import { describeError, type Finding, judgeOpenItems } from "./finding.ts";
import type { NodeBooks } from "./node-books.ts";
import type { SweepSettings } from "./sweep-settings.ts";

/** The pause between two checks. It doubles while they fail. */
const firstIntervalMs = 10;
const maxIntervalMs = 250;
/** How long a verdict waits for the app's subscriptions, whose replays can still change its books. */
const resubscribeTimeoutMs = 2000;
/** The least time that `check`, `restart` or the first `run` may take. */
export const callbackTimeoutMs = 60_000;

/** The dependencies of `HappyPath`. */
export interface HappyPathDeps {
  readonly points: Pick<LabPoints, "failover" | "recovery" | "disarm">;
  readonly books: Pick<NodeBooks, "worthMsat" | "listOpenItems">;
  /** A clock that is never paused. */
  readonly realClock: Clock;
  /** Aborts when the sweep has to end. */
  readonly signal: AbortSignal;
}

/** How a call of `run` has ended. */
export type RunOutcome =
  | { readonly kind: "returned" | "pending" }
  | { readonly kind: "threw"; readonly error: unknown };

/** Calls the user's functions, and decides when the app has had enough time. */
export class HappyPath {
  /** How many times `run` has been called. */
  runCount = 0;
  readonly #settings: Pick<SweepSettings, "run" | "check" | "restart" | "patienceMs">;
  readonly #deps: HappyPathDeps;
  readonly #initialMsat: number;
  #beforeRunMsat: number;
  /** The last failover that has been waited for. */
  #awaited: LabPoints["failover"];
  #deadlineMs = 0;

  constructor(
    settings: Pick<SweepSettings, "run" | "check" | "restart" | "patienceMs">,
    deps: HappyPathDeps,
  ) {
    this.#settings = settings;
    this.#deps = deps;
    this.#initialMsat = deps.books.worthMsat;
    this.#beforeRunMsat = this.#initialMsat;
  }

  /** Calls `run`, and abandons it after `timeoutMs`, which starts over after a failover. */
  async run(timeoutMs: number): Promise<RunOutcome> {
    const { books, realClock, signal } = this.#deps;
    signal.throwIfAborted();
    this.runCount += 1;
    this.#beforeRunMsat = books.worthMsat;
    let outcome: RunOutcome | undefined;
    const ended = (async () => this.#settings.run())().then(
      () => (outcome = { kind: "returned" }),
      (error) => (outcome = { kind: "threw", error }),
    );
    this.#allow(timeoutMs);
    while (outcome === undefined && realClock.now() < this.#deadlineMs) {
      await withTimeout(realClock, maxIntervalMs, ended, { signal }).catch(ignoreTimeout);
      if (await this.#awaitFailover()) this.#allow(timeoutMs);
    }
    // An abandoned run has used up the patience.
    if (outcome !== undefined) this.#allow(this.#settings.patienceMs);
    return outcome ?? { kind: "pending" };
  }

  /** Waits until nothing is wrong twice in a row, or returns what is wrong when the patience ends. */
  async judge(): Promise<readonly Finding[]> {
    const { points, realClock, signal } = this.#deps;
    let intervalMs = firstIntervalMs;
    let previous: readonly Finding[] | undefined;
    for (let passes = 0; ; await realClock.sleep(intervalMs, signal)) {
      if (await this.#awaitFailover()) {
        this.#allow(this.#settings.patienceMs);
        passes = 0;
      }
      const isLast = previous !== undefined && realClock.now() >= this.#deadlineMs;
      const findings = await this.#inspect();
      // The app may pass the armed point after `run` has ended, or during `check`.
      if (this.#hasNewFailover) continue;
      passes = findings.length === 0 ? passes + 1 : 0;
      if (isLast || passes === 2) {
        points.disarm();
        // An event may still be on its way, so it counts only if it was missing the last time too.
        const isLasting = ({ kind, text }: Finding) =>
          (kind !== "invoice" && kind !== "payment") ||
          previous?.some((each) => each.text === text);
        return findings.filter(isLasting);
      }
      previous = findings;
      intervalMs = passes > 0 ? firstIntervalMs : Math.min(2 * intervalMs, maxIntervalMs);
    }
  }

  /** Restarts the app, which then gets the whole patience again. Rejects if `restart` does. */
  async restart(): Promise<void> {
    await this.#call(() => this.#settings.restart?.());
    this.#allow(this.#settings.patienceMs);
  }

  #allow(ms: number): void {
    this.#deadlineMs = this.#deps.realClock.now() + ms;
  }

  get #hasNewFailover(): boolean {
    const { failover } = this.#deps.points;
    return failover !== undefined && failover !== this.#awaited;
  }

  /** Waits for a failover that has begun since the last call, and returns whether there was one. */
  async #awaitFailover(): Promise<boolean> {
    if (!this.#hasNewFailover) return false;
    const { points, realClock, signal } = this.#deps;
    const { failover } = points;
    this.#awaited = failover;
    await abortable(points.recovery, signal);
    const timeoutMs = Math.min(resubscribeTimeoutMs, this.#settings.patienceMs);
    await poll(realClock, () => failover?.hasResubscribed, {
      timeoutMs,
      intervalMs: firstIntervalMs,
      signal,
    });
    return true;
  }

  async #inspect(): Promise<Finding[]> {
    const { books, signal } = this.#deps;
    const { worthMsat } = books;
    const gain = {
      gainedMsat: worthMsat - this.#initialMsat,
      gainedInRunMsat: worthMsat - this.#beforeRunMsat,
    };
    const findings: Finding[] = [];
    try {
      // A comparison that is returned, and not asserted, must not pass by accident.
      const result = await this.#call(() => this.#settings.check(gain));
      if (result === false) findings.push({ kind: "check", text: "check returned false." });
    } catch (cause) {
      signal.throwIfAborted();
      findings.push({ kind: "check", text: `check failed: ${describeError(cause)}`, cause });
    }
    return [...findings, ...judgeOpenItems(books.listOpenItems())];
  }

  #call(callback: () => unknown): Promise<unknown> {
    const { realClock, signal } = this.#deps;
    const timeoutMs = Math.max(callbackTimeoutMs, this.#settings.patienceMs);
    const createError = () => new Error(`it did not return within ${formatSeconds(timeoutMs)}`);
    return withTimeout(realClock, timeoutMs, (async () => callback())(), { signal, createError });
  }
}
