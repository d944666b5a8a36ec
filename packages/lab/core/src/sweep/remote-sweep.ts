import { type Clock, ignoreTimeout, poll, Wakeup, withTimeout } from "@leaderlab/clock";
import type { LabError } from "../messages/lab-error.ts";
import { conflict, notFound } from "../messages/refusals.ts";
import type { LabSweeps } from "./lab-sweeps.ts";
import type { SweepGain, SweepOptions, SweepReport } from "./sweep-options.ts";

/** How long a request for the next step waits, which is well below the usual HTTP timeouts. */
const longPollMs = 10_000;
/** How long a client may take to ask for its next step, once another wants the lab. */
const livenessTimeoutMs = 15_000;
/** The same for a client whose last request broke off. */
const reconnectTimeoutMs = 1000;

type Callback = "setup" | "run" | "check" | "crash" | "restart";

/** What a client of the HTTP API has to do next. */
export type SweepStep =
  | ({ readonly action: Callback; readonly id: number } & Partial<SweepGain>)
  | { readonly action: "log"; readonly message: string }
  | { readonly action: "wait" }
  | ({ readonly action: "end"; readonly status: "pass" } & SweepReport)
  | ({ readonly action: "end"; readonly status: "fail" | "inconclusive" } & Pick<
      LabError,
      "message" | "fault" | "point" | "findings" | "failures" | "late"
    >);

/** The options of a sweep whose functions are in another process. */
export interface RemoteSweepOptions extends Omit<SweepOptions, Callback | "log" | "hasExited"> {
  readonly canSetUp?: boolean | undefined;
  readonly canCrash?: boolean | undefined;
  readonly canRestart?: boolean | undefined;
}

/**
 * Turns each call of a sweep's functions into a step for a client. The sweep limits all its waits,
 * so it ends by itself if the client disappears, and its steps cannot pile up.
 */
export class RemoteSweep {
  readonly #realClock: Clock;
  readonly #steps: SweepStep[] = [];
  readonly #pending = new Map<number, (error: string | undefined) => void>();
  readonly #wakeup = new Wakeup();
  readonly #canceled = new AbortController();
  readonly #ended: Promise<void>;
  #lastStepId = 0;
  #requestCount = 0;
  /** Aborts if the client closes the connection of its latest request. */
  #hangUp: AbortSignal | undefined;

  /** Starts the sweep. Throws if it cannot start. */
  constructor(
    sweeps: Pick<LabSweeps, "start">,
    realClock: Clock,
    { canSetUp, canCrash, canRestart, ...options }: RemoteSweepOptions,
  ) {
    this.#realClock = realClock;
    const callbacks = {
      run: () => this.#call("run"),
      check: ({ gainedMsat, gainedInRunMsat }: SweepGain) =>
        this.#call("check", { gainedMsat, gainedInRunMsat }),
      setup: canSetUp ? () => this.#call("setup") : undefined,
      crash: canCrash ? () => this.#call("crash") : undefined,
      restart: canRestart ? () => this.#call("restart") : undefined,
      log: (message: string) => this.#push({ action: "log", message }),
    };
    const { signal } = this.#canceled;
    this.#ended = sweeps.start({ ...options, ...callbacks }, { signal }).then(
      (report) => this.#push({ action: "end", status: "pass", ...report }),
      ({ code, message, fault, point, findings, failures, late }) => {
        const status = code === "LAB_SWEEP_FAILED" ? "fail" : "inconclusive";
        this.#push({ action: "end", status, message, fault, point, findings, failures, late });
      },
    );
  }

  /**
   * Removes and returns the next step. The last one, with the verdict, is never removed. A request
   * takes no step once its client has given it up, by hanging up or by asking again.
   */
  async next(hangUp?: AbortSignal): Promise<SweepStep> {
    const request = ++this.#requestCount;
    this.#hangUp = hangUp;
    if (this.#steps.length === 0) {
      await withTimeout(this.#realClock, longPollMs, this.#wakeup.wait()).catch(ignoreTimeout);
    }
    if (hangUp?.aborted || request !== this.#requestCount) return { action: "wait" };
    const [step = { action: "wait" } as const] = this.#steps;
    if (step.action !== "end") this.#steps.shift();
    return step;
  }

  /** Records the result of a step. */
  complete(id: number, error: string | undefined): void {
    const settle = this.#pending.get(id);
    if (settle === undefined) throw notFound(`the sweep is not waiting for step ${id}`);
    this.#pending.delete(id);
    settle(error);
  }

  /** Ends the sweep, and resolves when the lab can start another. */
  cancel(): Promise<void> {
    this.#canceled.abort(
      conflict("the sweep was canceled, or its client stopped asking for steps"),
    );
    return this.#ended;
  }

  /** Cancels the sweep if its client has stopped asking for steps, as when its test was killed. */
  async cancelIfAbandoned(): Promise<void> {
    const count = this.#requestCount;
    // This answers a request that is waiting, so a live client asks again at once.
    this.#wakeup.wake();
    const isOverOrAlive = () => this.#steps.at(-1)?.action === "end" || this.#requestCount > count;
    const timeoutMs = this.#hangUp?.aborted ? reconnectTimeoutMs : livenessTimeoutMs;
    if (!(await poll(this.#realClock, isOverOrAlive, { timeoutMs }))) await this.cancel();
  }

  #call(action: Callback, gain?: SweepGain): Promise<void> {
    const id = ++this.#lastStepId;
    return new Promise((resolve, reject) => {
      this.#pending.set(id, (error) =>
        error === undefined ? resolve() : reject(new Error(error)),
      );
      this.#push({ action, id, ...gain });
    });
  }

  #push(step: SweepStep): void {
    this.#steps.push(step);
    this.#wakeup.wake();
  }
}
