import { parseDuration } from "@leaderlab/clock";
import type { TimedStep } from "@leaderlab/experiments/memory";
import {
  type Action,
  getRunSettings,
  maxRunMs,
  readLink,
  toStep,
  writeLink,
} from "../../src/run-link.ts";
import { changeSettings, type ReplaySettings } from "../../src/setting-change.ts";
import type { RunSpec } from "../../src/simulation/start-run.ts";
import { type Harm, measureHarm } from "../../src/view/harm.ts";
import type { Run } from "../../src/view/run.ts";
import { listActiveSafeguards, type Safeguards } from "../../src/view/safeguards.ts";
import type { SimulationClient } from "../../src/worker/simulation-client.ts";
import { Player } from "../player/player.ts";
import { Store } from "../ui/store.ts";
import { RunHistory } from "./run-history.ts";
import type { RunSource } from "./run-source.ts";

/** The time at which a new cluster is first shown. Its first leader is serving by then. */
const initialMs = 10_000;

/** How far beyond the present to simulate, which must exceed a lease's TTL. */
const getLookaheadMs = ({ scenario }: RunSpec) => 2 * (parseDuration(scenario.ttl) ?? 0) + 30_000;

/** A replay is simulated as far as the run before it, up to this long after the last action. */
const maxComparedMs = 300_000;

/** A run's settings, and the downtime and split brain measured with them. */
interface Outcome {
  readonly settings: ReplaySettings;
  readonly harm: Harm;
  /** The safeguards that intervened. */
  readonly active: readonly (keyof Safeguards)[];
  /** What the user saw on etcd, if the run was simulated again on Postgres for the comparison. */
  readonly harmOnEtcd?: Harm;
}

function measure(settings: ReplaySettings, events: Run["events"], endMs: number): Outcome {
  const harm = measureHarm(events, endMs, { isFenced: settings.fence === true });
  return { settings, harm, active: listActiveSafeguards(events) };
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
  readonly history = new RunHistory();
  /** The pending request to the worker, if any. */
  #pendingRequest: Promise<void> | undefined;
  /** The last error, or an empty string. */
  problem = "";
  /** The outcomes of the same faults before and after the last change of a setting. */
  comparison: { readonly before: Outcome; readonly after: Outcome } | undefined;

  constructor(simulation: SimulationClient) {
    super();
    this.#simulation = simulation;
  }

  get link(): string {
    return writeLink(this.#spec, this.player.cursorMs);
  }

  /** The URL fragment that returns to the run from another screen. A run without actions starts over. */
  get returnLink(): string {
    return writeLink(this.#spec, this.#spec.steps.length > 0 ? this.player.presentMs : undefined);
  }

  get spec(): RunSpec {
    return this.#spec;
  }

  get canAct(): boolean {
    return !this.player.isPlaceholder;
  }

  get ttlMs(): number {
    return getRunSettings(this.#spec.scenario).ttlMs;
  }

  /** Replaces the run with the one that a URL fragment describes. */
  async open(hash: string): Promise<void> {
    const { spec, atMs, problems } = readLink(hash);
    this.#keep();
    this.player.load([], 0, 0);
    this.player.setPlaying(false);
    await this.#show(spec, atMs);
    this.#keep();
    if (problems.length > 0) this.problem = `This link is invalid: ${problems.join("; ")}.`;
    this.player.setPlaying(atMs === undefined);
  }

  /** Simulates a run and shows it from `atMs`. With `before`, it is compared with that outcome. */
  async #show(
    spec: RunSpec,
    atMs = Math.max(initialMs, ...spec.steps.map((step) => step.atMs)),
    before?: Outcome,
  ) {
    const lastMs = Math.max(atMs, ...spec.steps.map((step) => step.atMs));
    const comparedMs = before ? Math.min(this.player.knownMs - lastMs, maxComparedMs) : 0;
    const untilMs = lastMs + Math.max(getLookaheadMs(spec), comparedMs);
    this.player.showPlaceholder(spec.scenario);
    await this.#compute(async () => {
      const { events, nowMs, problems } = await this.#simulation.request("run", { spec, untilMs });
      this.#spec = spec;
      this.problem = problems[0]?.replace(/^step \d+/, "An action was skipped") ?? "";
      this.player.open({ ...getRunSettings(spec.scenario), events, nowMs }, atMs);
      this.#compareWith(before);
    });
  }

  /** Takes an action at the cursor and resumes playback. */
  async act(action: Action): Promise<void> {
    while (this.#pendingRequest !== undefined) await this.#pendingRequest;
    const { cursorMs, presentMs, isPast } = this.player;
    const previous = this.#spec;
    const atMs = Math.round(cursorMs);
    const earlierSteps = this.#spec.steps.filter((step) => step.atMs <= atMs);
    const step: TimedStep = { atMs, step: toStep(action) };
    const isBranch = isPast || earlierSteps.length < previous.steps.length;
    if (isBranch) this.history.keep({ spec: previous, atMs: presentMs });
    await this.#play({ ...previous, steps: [...earlierSteps, step] }, atMs);
    this.#keep(isBranch ? undefined : previous);
  }

  /** Lists the run on screen in the history, if the user has acted in it. */
  #keep(replaced?: RunSpec): void {
    if (this.#spec.steps.length === 0 || this.player.knownMs === 0) return;
    this.history.keep({ spec: this.#spec, atMs: this.player.presentMs }, replaced);
    this.notify();
  }

  /** Changes the lease or a safeguard, and plays the same actions again from the first one. */
  async replayWith(change: Partial<ReplaySettings>): Promise<void> {
    while (this.#pendingRequest !== undefined) await this.#pendingRequest;
    const previous = this.#spec;
    const { steps } = previous;
    // An outage that never ends would look longer in the run that was simulated further.
    const lastMs = Math.max(0, ...steps.map(({ atMs }) => atMs));
    const untilMs = lastMs + Math.max(maxComparedMs, getLookaheadMs(previous));
    const endMs = Math.min(this.player.knownMs, untilMs);
    let before = steps.length > 0 ? this.#measure(endMs) : undefined;
    const scenario = {
      ...previous.scenario,
      // The fence needs Postgres. The data stays there, so that the switch changes only the fence.
      ...(previous.scenario.fence && { database: "postgres" as const }),
      ...changeSettings(previous.scenario, change),
    };
    // The switch moves at once, while the run is still being simulated.
    this.#spec = { ...previous, scenario };
    this.player.setPlaying(false);
    if (before && scenario.fence && scenario.database !== "postgres")
      before = await this.#measureOnPostgres(previous, endMs, before);
    await this.#play(this.#spec, steps[0]?.atMs, before);
    this.#keep(previous);
  }

  #measure(endMs = this.player.knownMs): Outcome {
    return measure(this.#spec.scenario, this.player.knownEvents, endMs);
  }

  /** Simulates a run on etcd again on Postgres, so that the fence gets no credit for the database. */
  async #measureOnPostgres(
    run: RunSpec,
    untilMs: number,
    onEtcd: Outcome,
  ): Promise<Outcome | undefined> {
    const spec = { ...run, scenario: { ...run.scenario, database: "postgres" as const } };
    let outcome: Outcome | undefined;
    await this.#compute(async () => {
      const { events } = await this.#simulation.request("run", { spec, untilMs });
      outcome = { ...measure(run.scenario, events, untilMs), harmOnEtcd: onEtcd.harm };
    });
    return outcome;
  }

  #compareWith(before: Outcome | undefined): void {
    this.comparison = before && { before, after: this.#measure() };
    this.notify();
  }

  readLog(node: string): Promise<readonly string[]> {
    return this.#simulation.request("log", { node, untilMs: this.player.cursorMs });
  }

  async #play(spec: RunSpec, atMs: number | undefined, before?: Outcome): Promise<void> {
    await this.#show(spec, atMs, before);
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
    await this.simulateTo(presentMs + getLookaheadMs(this.#spec));
    this.#compareWith(this.comparison?.before);
  }

  readonly simulateTo = async (requestedMs: number): Promise<void> => {
    while (this.#pendingRequest !== undefined) await this.#pendingRequest;
    const untilMs = Math.min(maxRunMs, requestedMs);
    if (untilMs <= this.player.knownMs) return;
    await this.#compute(async () => {
      const update = await this.#simulation.request("extend", { untilMs });
      this.player.extend(update.events, update.nowMs);
    });
  };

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
