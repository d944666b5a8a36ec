import type { TimedStep } from "@leaderlab/cluster/memory";
import { parseSpan } from "@leaderlab/cluster/scenarios";
import { type Deed, stepOf } from "../src/run-link.ts";
import type { RunSpec } from "../src/simulation/start-run.ts";
import { drawClusterForm } from "./cluster-form.ts";
import type { PageChild } from "./elements.ts";
import type { Player } from "./player.ts";
import type { SimulationClient } from "./simulation-client.ts";

/** When a new cluster is shown first: its first leader serves by then. */
const firstMs = 10_000;
/** After a day of the cluster's time a run does not go on. */
const longestMs = 86_400_000;

/** Where a run comes from, and what can be done to it. */
export interface RunSource {
  /** `Simulation`, `Live`, or a file's name. */
  readonly name: string;
  readonly ttlMs: number;
  /** Why something could not be done; empty when all is well. */
  readonly problem: string;
  /** Whether something can be done at the cursor. */
  readonly canAct: boolean;
  readonly earlier: readonly EarlierRun[];
  act(deed: Deed): Promise<void>;
  /** Commands for a terminal that ask a node or a member of etcd, each with its name. */
  commandsFor(name: string): readonly (readonly [name: string, command: string])[];
  /** Further controls that only this source has. */
  drawControls(selected: string): readonly PageChild[];
  /** Called with each frame: makes more of the run known. */
  keepAhead(): void | Promise<void>;
}

/** A run that was left for another one. */
export interface EarlierRun {
  readonly spec: RunSpec;
  readonly presentMs: number;
}

/**
 * A simulated cluster that a person breaks and repairs. Every action starts the run again from its seed, up to the
 * moment of the action: so an action in the past is one like any other.
 */
export class FreeRun implements RunSource {
  readonly name = "Simulation";
  readonly #player: Player;
  readonly #simulation: SimulationClient;
  #spec: RunSpec;
  readonly earlier: EarlierRun[] = [];
  /** Resolves when the simulation has answered; undefined while it is idle. */
  #work: Promise<void> | undefined;
  /** Why something could not be done; empty when all is well. */
  problem = "";

  constructor(player: Player, simulation: SimulationClient, spec: RunSpec) {
    this.#player = player;
    this.#simulation = simulation;
    this.#spec = spec;
  }

  get spec(): RunSpec {
    return this.#spec;
  }

  get canAct(): boolean {
    return !this.#player.isAwaited;
  }

  get ttlMs(): number {
    return parseSpan(this.#spec.scenario.ttl) ?? 0;
  }

  /** Events are computed this far beyond the present: further than a lease lasts. */
  get #aheadMs(): number {
    return 2 * this.ttlMs + 30_000;
  }

  /** Plays a run from a moment on. */
  async show(spec: RunSpec, atMs = Math.max(firstMs, ...spec.steps.map((step) => step.atMs))) {
    this.#player.await(spec.scenario);
    await this.#compute(async () => {
      const untilMs = atMs + this.#aheadMs;
      const { events, nowMs, problems } = await this.#simulation.ask("run", { spec, untilMs });
      this.#spec = spec;
      this.problem = problems[0] ?? "";
      this.#player.load(events, nowMs, atMs);
    });
  }

  /** Does something at the cursor, and plays on from there. */
  async act(deed: Deed): Promise<void> {
    while (this.#work !== undefined) await this.#work;
    const { cursorMs, presentMs, isPast } = this.#player;
    if (isPast) this.earlier.push({ spec: this.#spec, presentMs });
    const atMs = Math.round(cursorMs);
    const before = this.#spec.steps.filter((step) => step.atMs <= atMs);
    const step: TimedStep = { atMs, step: stepOf(deed) };
    await this.show({ ...this.#spec, steps: [...before, step] }, atMs);
    this.#player.setPlaying(true);
  }

  /** A simulated node has no address on this machine. */
  commandsFor(): readonly [] {
    return [];
  }

  drawControls(): readonly PageChild[] {
    return [drawClusterForm(this.#spec)];
  }

  /** Lets the simulation run on before the viewer comes to its end. */
  async keepAhead(): Promise<void> {
    const { knownMs, presentMs } = this.#player;
    if (this.#work || knownMs - presentMs > this.#aheadMs / 2 || knownMs >= longestMs) return;
    await this.#compute(async () => {
      const untilMs = presentMs + this.#aheadMs;
      const part = await this.#simulation.ask("extend", { untilMs });
      this.#player.extend(part.events, part.nowMs);
    });
  }

  #compute(task: () => Promise<void>): Promise<void> {
    const work = task()
      .catch((error: Error) => {
        this.problem = error.message;
      })
      .finally(() => {
        if (this.#work === work) this.#work = undefined;
      });
    this.#work = work;
    return work;
  }
}
