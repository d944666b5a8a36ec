import { constants } from "node:os";
import { withTimeout } from "@leaderlab/clock";
import type { Lab } from "@leaderlab/lab-core";
import pLimit from "p-limit";
import type { FlowAdapter } from "../model/adapter.ts";
import { KnownFailures, readMessage } from "../model/failure.ts";
import type { Settings } from "../model/settings.ts";
import { App } from "./app.ts";
import { startFlowLab } from "./flow-lab.ts";
import { Harness } from "./harness.ts";
import { clock } from "./real-time.ts";

const stopSignals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
/** How long Ctrl-C waits for the adapter, whose `start` or `kill` may hang. */
const stopTimeoutMs = 20_000;
/** How long one of the adapter's functions may take, unless the patience is longer. */
const callTimeoutMs = 300_000;

/** The lab and the app that the flows of one adapter share. */
export class Session {
  readonly adapter: FlowAdapter;
  readonly settings: Settings;
  readonly known: KnownFailures;
  /** Whether the adapter's `kill` has been seen to work. */
  hasVerifiedKill = false;
  /** Whether the app has ever credited a deposit. Until then, a failure to set up would hit every flow. */
  hasFunded = false;
  /** An uncaught error fails the whole run, but not every test runner stops the flow in which it occurs. */
  hasUncaughtError = false;
  /** Labs start and stop one at a time, so that Ctrl-C can wait for one that is starting. */
  readonly #queue = pLimit(1);
  #lab: Lab | undefined;
  #harness: Harness | undefined;

  constructor(adapter: FlowAdapter, settings: Settings) {
    this.adapter = adapter;
    this.settings = settings;
    this.known = new KnownFailures(settings.knownFailures);
  }

  /** The running lab, if there is one. */
  get lab(): Lab | undefined {
    return this.#lab;
  }

  /** Starts the lab and the app, unless they are running. */
  async open(): Promise<Harness> {
    if (this.#harness) return this.#harness;
    const harness = await this.#queue(async () => {
      this.#listen("on");
      this.#lab ??= await startFlowLab(this.settings.lab);
      const { settings, known } = this;
      const app = new App(
        this.adapter,
        this.#lab,
        Math.max(callTimeoutMs, settings.patienceMs ?? 0),
      );
      this.#harness = new Harness({ lab: this.#lab, app, settings, known });
      return this.#harness;
    });
    // This is outside the queue, so that `close` can end a start that hangs.
    await harness.app.start();
    return harness;
  }

  /** Removes the app with its data, so that the next flow gets a new one. The lab keeps its history. */
  removeApp(): Promise<void> {
    return this.#queue(() => this.#removeApp());
  }

  /** Stops the app and the lab. */
  close(): Promise<void> {
    return this.#queue(async () => {
      try {
        await this.#removeApp();
      } finally {
        await this.#lab?.stop();
        this.#lab = undefined;
        this.#listen("off");
      }
    });
  }

  async #removeApp(): Promise<void> {
    const app = this.#harness?.app;
    this.#harness = undefined;
    await app?.remove();
  }

  /** Test runners skip their hooks after a signal, which would leave the app running. */
  #listen(action: "on" | "off"): void {
    for (const signal of stopSignals) {
      process.off(signal, this.#onSignal);
      if (action === "on") process.on(signal, this.#onSignal);
    }
    process.off("uncaughtExceptionMonitor", this.#onUncaughtError);
    if (action === "on") process.on("uncaughtExceptionMonitor", this.#onUncaughtError);
  }

  readonly #onUncaughtError = (error: unknown) => {
    if (!this.hasUncaughtError) this.settings.log(`uncaught error: ${readMessage(error)}`);
    this.hasUncaughtError = true;
  };

  readonly #onSignal = (signal: (typeof stopSignals)[number]) => {
    const exit = () => process.exit(128 + constants.signals[signal]);
    const closed = this.close();
    // No later flow may start anything.
    void this.#queue(async () => exit());
    withTimeout(clock, stopTimeoutMs, closed).catch(exit);
  };
}
