import type { Lab } from "@leaderlab/lab-core";
import pLimit from "p-limit";
import type { FlowAdapter } from "../model/adapter.ts";
import { readMessage } from "../model/failure.ts";
import { KnownFailures } from "../model/known-failures.ts";
import type { Settings } from "../model/settings.ts";
import { App } from "./app.ts";
import { createObservations } from "./context.ts";
import { type FlowLab, startFlowLab } from "./flow-lab.ts";
import { Harness } from "./harness.ts";
import { awaitEnd } from "./real-time.ts";
import { onStopSignal } from "./stop-signals.ts";
import { watchPages } from "./watch-pages.ts";

/** How long Ctrl-C waits for the adapter, whose `start` or `kill` may hang. */
const stopTimeoutMs = 20_000;
/** How long one of the adapter's functions may take, unless the patience is longer. */
const callTimeoutMs = 300_000;

/** What is running. `open` goes from any phase to `app`, `removeApp` back to `lab`, and `close` to `idle`. */
type Phase =
  | { readonly name: "idle" }
  | { readonly name: "lab"; readonly flowLab: FlowLab }
  | { readonly name: "app"; readonly flowLab: FlowLab; readonly harness: Harness };

/** The lab and the app that the flows of one adapter share. */
export class Session {
  readonly adapter: FlowAdapter;
  readonly settings: Settings;
  readonly known: KnownFailures;
  /** It outlasts each lab and each installation of the app. */
  readonly seen = createObservations();
  /** Phases change one at a time, so that Ctrl-C can wait for a lab that is starting. */
  readonly #queue = pLimit(1);
  #phase: Phase = { name: "idle" };
  #stopListening: (() => void) | undefined;
  #interruption: Promise<void> | undefined;
  #hasUncaughtError = false;

  constructor(adapter: FlowAdapter, settings: Settings) {
    this.adapter = adapter;
    this.settings = settings;
    this.known = new KnownFailures(settings.knownFailures);
  }

  /** The running lab, if there is one. */
  get lab(): Lab | undefined {
    return this.#phase.name === "idle" ? undefined : this.#phase.flowLab.lab;
  }

  /** Whether the app runs, and has taken part in a flow. */
  get hasUsedApp(): boolean {
    return this.#phase.name === "app" && this.#phase.harness.accounts !== undefined;
  }

  /** Set once a signal has ended the session for good. It resolves if the process outlives that signal. */
  get interruption(): Promise<void> | undefined {
    return this.#interruption;
  }

  /** An uncaught error fails the whole run, but not every test runner stops the flow in which it occurs. */
  get hasUncaughtError(): boolean {
    return this.#hasUncaughtError;
  }

  /** Starts the lab and the app, unless they are running. */
  async open(): Promise<Harness> {
    if (this.#phase.name === "app") return this.#phase.harness;
    const harness = await this.#queue(async () => {
      if (this.#interruption) throw new Error("The flows were stopped.");
      const { settings, known } = this;
      this.#stopListening ??= this.#listen();
      const flowLab =
        this.#phase.name === "idle" ? await startFlowLab(settings.lab) : this.#phase.flowLab;
      if (this.#phase.name === "idle") watchPages(flowLab.lab, this.seen);
      this.#phase = { name: "lab", flowLab };
      const app = new App(this.adapter, flowLab, Math.max(callTimeoutMs, settings.patienceMs ?? 0));
      const harness = new Harness({ lab: flowLab.lab, app, settings, known, seen: this.seen });
      this.#phase = { name: "app", flowLab, harness };
      return harness;
    });
    // This is outside the queue, so that `close` can end a start that hangs.
    await harness.context.app.start();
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
        const phase = this.#phase;
        this.#phase = { name: "idle" };
        if (phase.name !== "idle") await phase.flowLab.stop();
        this.#stopListening?.();
        this.#stopListening = undefined;
      }
    });
  }

  async #removeApp(): Promise<void> {
    if (this.#phase.name !== "app") return;
    const { flowLab, harness } = this.#phase;
    this.#phase = { name: "lab", flowLab };
    await harness.context.app.remove();
  }

  #listen(): () => void {
    const onError = (error: unknown) => {
      if (!this.#hasUncaughtError) this.settings.log(`uncaught error: ${readMessage(error)}`);
      this.#hasUncaughtError = true;
    };
    process.on("uncaughtExceptionMonitor", onError);
    const stopListening = onStopSignal((pass) => {
      this.#interruption = awaitEnd(stopTimeoutMs, this.close()).then(pass);
    });
    return () => {
      stopListening();
      process.off("uncaughtExceptionMonitor", onError);
    };
  }
}
