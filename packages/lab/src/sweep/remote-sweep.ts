import { type Clock, ignoreTimeout, Wakeup, withTimeout } from "@leaderlab/clock";
import { conflict, notFound } from "../messages/refusals.ts";
import type { LabSweeps } from "./lab-sweeps.ts";
import type { SweepGain, SweepOptions, SweepReport } from "./sweep-options.ts";

/** How long a request for the next step waits, which is well below the usual HTTP timeouts. */
const longPollMs = 10_000;

type Callback = "run" | "check" | "restart";

/** What a client of the HTTP API has to do next. */
export type SweepStep =
  | ({ readonly action: Callback; readonly id: number } & Partial<SweepGain>)
  | { readonly action: "log"; readonly message: string }
  | { readonly action: "wait" }
  | ({ readonly action: "end"; readonly status: "pass" } & SweepReport)
  | { readonly action: "end"; readonly status: "fail" | "inconclusive"; readonly message: string };

/** The options of a sweep whose functions are in another process. */
export interface RemoteSweepOptions extends Pick<SweepOptions, "patience" | "outage" | "only"> {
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

  /** Starts the sweep. Throws if it cannot start. */
  constructor(
    sweeps: Pick<LabSweeps, "start">,
    realClock: Clock,
    { canRestart, ...options }: RemoteSweepOptions,
  ) {
    this.#realClock = realClock;
    const callbacks = {
      run: () => this.#call("run"),
      check: (gain: SweepGain) => this.#call("check", gain),
      restart: canRestart ? () => this.#call("restart") : undefined,
      log: (message: string) => this.#push({ action: "log", message }),
    };
    this.#ended = sweeps.start({ ...options, ...callbacks }, this.#canceled.signal).then(
      (report) => this.#push({ action: "end", status: "pass", ...report }),
      ({ code, message }) => {
        const status = code === "LAB_SWEEP_FAILED" ? "fail" : "inconclusive";
        this.#push({ action: "end", status, message });
      },
    );
  }

  /** Returns the next step for the client. Once the sweep has ended, every call returns its verdict. */
  async next(): Promise<SweepStep> {
    if (this.#steps.length === 0) {
      await withTimeout(this.#realClock, longPollMs, this.#wakeup.wait()).catch(ignoreTimeout);
    }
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
    this.#canceled.abort(conflict("the sweep was canceled"));
    return this.#ended;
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
