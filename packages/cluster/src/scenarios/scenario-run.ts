import { EtcdPrograms } from "../clients/etcd-programs.ts";
import type { Cluster } from "../cluster/running-cluster.ts";
import { startMemoryCluster } from "../cluster/start-memory-cluster.ts";
import type { ActiveFault } from "../faults/active-fault.ts";
import { supervise } from "../simulation/play-schedule.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";
import { type ExpectationResult, judgeExpectations, walletStates } from "./judge-expectation.ts";
import { doSteps, scenarioCluster } from "./run-scenario.ts";
import type { Expectation, Scenario, ScenarioStep } from "./scenario.ts";
import { type ScenarioProbes, startClients } from "./scenario-clients.ts";
import { ScenarioNetwork } from "./scenario-network.ts";

/** A step at a moment of the timeline. */
export interface TimedStep {
  readonly atMs: number;
  readonly step: ScenarioStep;
}

/** Everything that determines a run: the same one gives the same events. */
export interface ScenarioRunOptions {
  readonly scenario: Scenario;
  readonly seed: number;
  /** What the user does besides the scenario's steps. */
  readonly extraSteps?: readonly TimedStep[];
  readonly probes?: ScenarioProbes;
  /** Invoices are only dry runs, which saves signing them: most of the work of a run. */
  readonly isDryRun?: boolean;
}

/**
 * A scenario in memory that runs as far as it is asked to, so that it can be watched, continued, and begun again up to
 * a moment with other steps after it.
 */
export class ScenarioRun {
  readonly #cluster: Cluster;
  readonly #events: TimelineEvent[];
  readonly #problems: string[] = [];
  /** By the names that the steps gave them. */
  readonly #faults = new Map<string, ActiveFault>();
  readonly #programs: EtcdPrograms;
  /** Undefined without peers. Steps wait until the channels are open. */
  readonly #network: Promise<ScenarioNetwork | undefined> | undefined;
  #isDone = false;

  private constructor(cluster: Cluster, options: ScenarioRunOptions) {
    const { scenario, extraSteps = [], probes, isDryRun = false } = options;
    this.#cluster = cluster;
    this.#programs = new EtcdPrograms(cluster);
    this.#events = [...cluster.timeline.events];
    cluster.timeline.onEvent((event) => this.#events.push(event));
    if (scenario.supervised) supervise(cluster);
    startClients({ ...scenario, isDryRun }, cluster, probes);
    if (scenario.peers.length > 0) this.#network = ScenarioNetwork.open(scenario, cluster);
    void this.#do(scenario.steps).then(() => {
      this.#isDone = true;
    });
    for (const { atMs, step } of extraSteps) {
      cluster.clock.setTimer(atMs - this.nowMs, () => void this.#do([step]));
    }
  }

  /** Starts the cluster, and returns when every node has started. */
  static async start(options: ScenarioRunOptions): Promise<ScenarioRun> {
    const { scenario, seed } = options;
    const cluster = await startMemoryCluster({
      runtime: "memory",
      seed,
      ...scenarioCluster(scenario),
    });
    return new ScenarioRun(cluster, options);
  }

  /** The time on the timeline, which begins with the cluster's clock. */
  get nowMs(): number {
    return this.#cluster.clock.now();
  }

  get events(): readonly TimelineEvent[] {
    return this.#events;
  }

  /** Whether every step of the scenario has been done, or one has failed. */
  get isDone(): boolean {
    return this.#isDone;
  }

  /** The steps that could not be done, and why. */
  get problems(): readonly string[] {
    return this.#problems;
  }

  /** Runs on up to a time of the timeline. */
  async runTo(atMs: number): Promise<void> {
    if (atMs > this.nowMs) await this.#cluster.time.advance(atMs - this.nowMs);
  }

  /** Runs until the scenario's last step is done, or up to a time. */
  async runToEnd(limitMs: number): Promise<void> {
    while (!this.#isDone && this.nowMs < limitMs) await this.runTo(this.nowMs + 1000);
  }

  /** Checks expectations against what has happened so far. */
  judge(expectations: readonly Expectation[]): readonly ExpectationResult[] {
    const states = walletStates(this.#cluster.nodes);
    const record = { events: this.#events, states, slackMs: 0, endMs: this.nowMs };
    return judgeExpectations(expectations, record);
  }

  async #do(steps: readonly ScenarioStep[]): Promise<void> {
    try {
      const network = this.#network && (await this.#network);
      await doSteps(steps, this.#cluster, {
        faults: this.#faults,
        programs: this.#programs,
        network,
      });
    } catch (error) {
      this.#problems.push((error as Error).message);
    }
  }
}
