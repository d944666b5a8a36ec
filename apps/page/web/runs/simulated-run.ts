import { parseDuration } from "@leaderlab/clock";
import type { TimedStep } from "@leaderlab/experiments/memory";
import {
  type Action,
  allowsWatchdog,
  maxRunMs,
  readLink,
  toStep,
  writeLink,
} from "../../src/run-link.ts";
import type { RunSpec } from "../../src/simulation/start-run.ts";
import { describeDowntime } from "../../src/view/describe-downtime.ts";
import { getSafeguards } from "../../src/view/safeguards.ts";
import type { SimulationClient } from "../../src/worker/simulation-client.ts";
import { Player } from "../player/player.ts";
import { Store } from "../ui/store.ts";
import type { RunSource } from "./run-source.ts";

/** The time at which a new cluster is first shown. Its first leader is serving by then. */
const initialMs = 10_000;

/** How far beyond the present to simulate, which must exceed a lease's TTL. */
const getLookaheadMs = ({ scenario }: RunSpec) => 2 * (parseDuration(scenario.ttl) ?? 0) + 30_000;

/** A run that the user branched away from. */
export interface EarlierRun {
  readonly spec: RunSpec;
  readonly presentMs: number;
}

/**
 * A simulated cluster that the user can break and repair. Every action replays the run from its
 * seed, so acting in the past works the same way as acting in the present.
 */
export class SimulatedRun extends Store implements RunSource {
  readonly name = "Simulation";
  readonly player = new Player();
  readonly #simulation: SimulationClient;
  #spec = readLink("").spec;
  readonly earlier: EarlierRun[] = [];
  /** The pending request to the worker, if any. */
  #pendingRequest: Promise<void> | undefined;
  /** The last error, or an empty string. */
  problem = "";
  /** The longest downtime of this run, and of the same faults before a setting was changed. */
  downtime: { readonly now: string; readonly before?: string } = { now: "" };

  constructor(simulation: SimulationClient) {
    super();
    this.#simulation = simulation;
  }

  get link(): string {
    return writeLink(this.#spec, Math.round(this.player.cursorMs));
  }

  get spec(): RunSpec {
    return this.#spec;
  }

  get canAct(): boolean {
    return !this.player.isPlaceholder;
  }

  get ttlMs(): number {
    return parseDuration(this.#spec.scenario.ttl) ?? 0;
  }

  /** Replaces the run with the one that a URL fragment describes. */
  async open(hash: string): Promise<void> {
    const { spec, atMs, problems } = readLink(hash);
    this.player.load([], 0, 0);
    this.player.setPlaying(false);
    await this.show(spec, atMs);
    if (problems.length > 0) this.problem = `This link is invalid: ${problems.join("; ")}.`;
    this.player.setPlaying(atMs === undefined);
  }

  /** Simulates a run and shows it from `atMs`. */
  async show(spec: RunSpec, atMs = Math.max(initialMs, ...spec.steps.map((step) => step.atMs))) {
    this.player.showPlaceholder(spec.scenario);
    await this.#compute(async () => {
      const untilMs = Math.max(atMs, ...spec.steps.map((step) => step.atMs)) + getLookaheadMs(spec);
      const { events, nowMs, problems } = await this.#simulation.request("run", { spec, untilMs });
      this.#spec = spec;
      this.downtime = { now: describeDowntime(events, nowMs) };
      this.problem = problems[0]?.replace(/^step \d+/, "An action was skipped") ?? "";
      this.player.load(events, nowMs, atMs);
      this.player.safeguards = getSafeguards(spec.scenario);
    });
  }

  /** Takes an action at the cursor and resumes playback. */
  async act(action: Action): Promise<void> {
    while (this.#pendingRequest !== undefined) await this.#pendingRequest;
    const { cursorMs, presentMs, isPast } = this.player;
    const previous = { spec: this.#spec, presentMs };
    const atMs = Math.round(cursorMs);
    const earlierSteps = this.#spec.steps.filter((step) => step.atMs <= atMs);
    const step: TimedStep = { atMs, step: toStep(action) };
    await this.#play({ ...this.#spec, steps: [...earlierSteps, step] }, atMs);
    if (isPast || earlierSteps.length < previous.spec.steps.length) this.earlier.push(previous);
  }

  /** Changes the lease or a safeguard, and plays the same actions again from the first one. */
  async replayWith(settings: { ttl?: string; fence?: boolean; watchdog?: boolean }): Promise<void> {
    while (this.#pendingRequest !== undefined) await this.#pendingRequest;
    const { steps } = this.#spec;
    const before = this.downtime.now;
    const scenario = { ...this.#spec.scenario, ...settings };
    if (!allowsWatchdog(scenario.ttl)) scenario.watchdog = false;
    // The switch moves at once, while the run is still being simulated.
    this.#spec = { ...this.#spec, scenario };
    this.player.setPlaying(false);
    await this.#play(this.#spec, steps[0]?.atMs);
    if (steps.length > 0) this.downtime = { ...this.downtime, before };
    this.notify();
  }

  readLog(node: string): Promise<readonly string[]> {
    return this.#simulation.request("log", { node, untilMs: this.player.cursorMs });
  }

  async #play(spec: RunSpec, atMs: number | undefined): Promise<void> {
    await this.show(spec, atMs);
    this.player.setPlaying(true);
    history.replaceState(null, "", `#${writeLink(this.#spec)}`);
  }

  /** Extends the simulation before playback reaches its end. */
  async prefetch(): Promise<void> {
    const { knownMs, presentMs } = this.player;
    if (
      this.#pendingRequest ||
      knownMs - presentMs > getLookaheadMs(this.#spec) / 2 ||
      knownMs >= maxRunMs
    )
      return;
    await this.#compute(async () => {
      const untilMs = Math.min(maxRunMs, presentMs + getLookaheadMs(this.#spec));
      const update = await this.#simulation.request("extend", { untilMs });
      this.player.extend(update.events, update.nowMs);
    });
  }

  #compute(task: () => Promise<void>): Promise<void> {
    const pendingRequest = task()
      .catch((error: Error) => {
        this.problem = error.message;
        this.notify();
      })
      .finally(() => {
        if (this.#pendingRequest === pendingRequest) this.#pendingRequest = undefined;
      });
    this.#pendingRequest = pendingRequest;
    return pendingRequest;
  }
}
