import {
  type Cluster,
  EtcdPrograms,
  type EtcdSample,
  NodeCalls,
  ScenarioNetwork,
  sampleEtcd,
  startMemoryClusterWith,
  type TraceRecord,
  Tracer,
} from "@leaderlab/cluster-core/memory";
import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import type { ActiveFault } from "@leaderlab/cluster-faults";
import { type ExpectationResult, judgeExpectations, walletStates } from "./judge-expectation.ts";
import { judgeScenario, type ScenarioOutcome, StepLog } from "./judge-scenario.ts";
import { runSteps, scenarioCluster } from "./run-scenario.ts";
import {
  type Expectation,
  type ParsedScenario,
  type Scenario,
  type ScenarioStep,
  withDefaults,
} from "./scenario.ts";
import { type ScenarioProbes, startClients } from "./scenario-clients.ts";
import { startSupervisor } from "./scenario-supervisor.ts";

/** A step scheduled for a specific time on the timeline. */
export interface TimedStep {
  readonly atMs: number;
  readonly step: ScenarioStep;
}

/** The inputs of a run. The same options always produce the same events. */
export interface ScenarioRunOptions {
  readonly scenario: Scenario;
  readonly seed: number;
  /** Steps to run in addition to the scenario's own, such as a user's actions on the page. */
  readonly extraSteps?: readonly TimedStep[];
  readonly probes?: ScenarioProbes;
  /**
   * Whether to look invoices up instead of creating them. This skips signing, which is most of the
   * cost of a run.
   */
  readonly isDryRun?: boolean;
  /**
   * See `HostEnvironment.abridgesStartup`. Default: false.
   * @internal
   */
  readonly abridgesStartup?: boolean;
  /**
   * Receives each line that a node logs, with its time on the timeline.
   * @internal
   */
  readonly onLog?: ((node: string, atMs: number, line: string) => void) | undefined;
  /** Whether to record the mechanism behind the events in `trace`. Default: false. */
  readonly traces?: boolean;
  /** Like `traces`, but also records each etcd member's keys in `etcdTrace`. Default: false. */
  readonly tracesEtcd?: boolean;
}

/**
 * An in-memory scenario run that advances only on request. It can be inspected midway, continued,
 * or rerun with different steps from some point on.
 */
export class ScenarioRun {
  /**
   * Sessions, keep-alives, connections, watches, leader checks, leases and raft logs over time, in
   * up to 50,000 records. Empty unless `traces` or `tracesEtcd` is set.
   */
  readonly trace: readonly TraceRecord[];
  /** The contents of etcd over time. Empty unless `tracesEtcd` is set. */
  readonly etcdTrace: readonly EtcdSample[];
  readonly #cluster: Cluster;
  readonly #scenario: ParsedScenario;
  readonly #log = new StepLog();
  readonly #events: TimelineEvent[];
  readonly #problems: string[] = [];
  /** The injected faults, by the name given in `as`. */
  readonly #faults = new Map<string, ActiveFault>();
  readonly #programs: EtcdPrograms;
  readonly #calls: NodeCalls;
  /** Resolves when the channels are open; steps wait for it. Undefined if there are no peers. */
  readonly #network: Promise<ScenarioNetwork | undefined> | undefined;
  #isDone = false;

  private constructor(cluster: Cluster, options: ScenarioRunOptions, tracer?: Tracer) {
    const { extraSteps = [], probes, isDryRun = false } = options;
    const scenario = withDefaults(options.scenario);
    this.#cluster = cluster;
    this.#scenario = scenario;
    this.#programs = new EtcdPrograms(cluster);
    this.#calls = new NodeCalls(cluster);
    this.#events = [...cluster.timeline.events];
    cluster.timeline.onEvent((event) => this.#events.push(event));
    this.trace = tracer?.records ?? [];
    this.etcdTrace =
      tracer && options.tracesEtcd ? sampleEtcd(tracer, this.#programs.leaseOwners) : [];
    startSupervisor(scenario, cluster);
    startClients({ ...scenario, isDryRun }, cluster, probes);
    if (scenario.peers.length > 0) this.#network = ScenarioNetwork.open(scenario, cluster);
    void this.#runSteps(scenario.steps, this.#log).then(() => {
      this.#isDone = true;
    });
    for (const { atMs, step } of extraSteps) {
      cluster.clock.setTimer(atMs - this.nowMs, () => void this.#runSteps([step]));
    }
  }

  /** Starts the cluster and resolves when every node has started. */
  static async start(options: ScenarioRunOptions): Promise<ScenarioRun> {
    const { scenario, seed, abridgesStartup = false, onLog } = options;
    const tracer = options.traces || options.tracesEtcd ? new Tracer() : undefined;
    const clusterOptions = scenarioCluster(scenario);
    let cluster: Cluster | undefined;
    cluster = await startMemoryClusterWith({
      seed,
      ...clusterOptions,
      ...(onLog && {
        hosts: (index) => ({
          ...clusterOptions.hosts?.(index),
          monitor: {
            onCall: () => {},
            log: (level, subsystem, text) =>
              onLog(
                `lnd-${index + 1}`,
                cluster?.clock.now() ?? 0,
                `[${level}] ${subsystem}: ${text}`,
              ),
          },
        }),
      }),
      tracer,
      abridgesStartup,
    });
    return new ScenarioRun(cluster, options, tracer);
  }

  /** The current time on the timeline, in milliseconds. */
  get nowMs(): number {
    return this.#cluster.clock.now();
  }

  get events(): readonly TimelineEvent[] {
    return this.#events;
  }

  /** Whether all steps have finished, or one has failed. */
  get isDone(): boolean {
    return this.#isDone;
  }

  /** When each of the scenario's steps so far finished waiting and began its action. */
  get actionTimesMs(): readonly number[] {
    return this.#log.actionTimesMs;
  }

  /** An error message for each step that failed. */
  get problems(): readonly string[] {
    return this.#problems;
  }

  /** Advances the run to time `atMs`. */
  async runTo(atMs: number): Promise<void> {
    if (atMs > this.nowMs) await this.#cluster.time.advance(atMs - this.nowMs);
  }

  /** Advances the run until the last step has finished, or until time `limitMs`. */
  async runToEnd(limitMs: number): Promise<void> {
    while (!this.#isDone && this.nowMs < limitMs) await this.runTo(this.nowMs + 1000);
  }

  /** Evaluates expectations against what has happened so far, or against a selection of it. */
  judge(expectations: readonly Expectation[], events = this.events): readonly ExpectationResult[] {
    const states = walletStates(this.#cluster.nodes);
    const record = {
      events,
      states,
      slackMs: 0,
      endMs: this.nowMs,
      hasProbes: this.#scenario.probes,
      hasFence: this.#scenario.fence === true,
      hasWatchdog: this.#scenario.watchdog === true,
    };
    return judgeExpectations(expectations, record);
  }

  /**
   * Returns the verdict on the run so far, which is never a pass while steps remain. By default, the
   * scenario's expectations are evaluated now; pass `results` if they were evaluated earlier.
   */
  outcome(results = this.judge(this.#scenario.expect)): ScenarioOutcome {
    const outcome = judgeScenario({
      scenario: this.#scenario,
      cluster: this.#cluster,
      events: this.#events,
      log: this.#log,
      problems: this.#problems,
      results,
    });
    if (this.#isDone) return outcome;
    const missing = ["the steps have not finished; advance the run to its end"];
    return { ...outcome, holds: false, verdict: "inconclusive", missing };
  }

  async #runSteps(steps: readonly ScenarioStep[], log = new StepLog()): Promise<void> {
    try {
      const network = this.#network && (await this.#network);
      await runSteps(steps, this.#cluster, {
        faults: this.#faults,
        programs: this.#programs,
        calls: this.#calls,
        network,
        log,
      });
    } catch (error) {
      this.#problems.push((error as Error).message);
    }
  }
}
