import { rmSync } from "node:fs";
import { createHostClock, createSystemRandom, formatSeconds } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import type { Cluster } from "@leaderlab/cluster-core";
import {
  clusterOptionTable,
  defaultElectionPrefix,
  startClusterOn,
} from "@leaderlab/cluster-core/runtime";
import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import { createRunFolder } from "@leaderlab/lnd-node/run-folder";
import { checkOptions } from "@leaderlab/options";
import { type Environment, Launcher, RealRunError } from "@leaderlab/real-lnd/programs";
import { walletStates } from "../scenarios/judge-expectation.ts";
import type { ScenarioOutcome } from "../scenarios/judge-scenario.ts";
import { runScenario, scenarioCluster } from "../scenarios/run-scenario.ts";
import type { Scenario } from "../scenarios/scenario.ts";
import { checkElection, nameCheckedInvariants } from "./check-election.ts";
import { checkLndVersion, checkRealScenario } from "./check-real-scenario.ts";
import { CpuMeter, type CpuStarvation } from "./cpu-meter.ts";
import { ElectionMonitor } from "./election-monitor.ts";
import { computeTimeLimitMs } from "./estimate-duration.ts";
import {
  findPrograms,
  type ProgramCommands,
  type ProgramVersions,
  readVersions,
} from "./find-programs.ts";
import { judgeStarvedRun } from "./judge-starved-run.ts";
import type { RealDeps } from "./real-deps.ts";
import { RealRuntime } from "./real-runtime.ts";

/** Options for `runRealScenario`. */
export interface RealRunOptions {
  readonly programs?: ProgramCommands;
  /** The programs' environment, including PATH. Default: that of this process. */
  readonly env?: Environment;
  /** Ends the run early. It then rejects with the signal's reason, once everything has stopped. */
  readonly signal?: AbortSignal;
  /** Called when the programs have been identified, before any of them runs as a server. */
  readonly onStart?: (versions: ProgramVersions) => void;
  readonly onEvent?: ((event: TimelineEvent) => void) | undefined;
  /** Called for each line that a program prints. `program` is its name in the scenario. */
  readonly onLog?: ((program: string, line: string) => void) | undefined;
}

/** What happened on the real programs. */
export interface RealRun {
  readonly events: readonly TimelineEvent[];
  /** When the last step ended, in timeline milliseconds. */
  readonly endMs: number;
  /** Each node's wallet state at the end, or `down`. */
  readonly states: Readonly<Record<string, string>>;
  readonly outcome: ScenarioOutcome;
  readonly versions: ProgramVersions;
  /** The last 200 lines that each program printed. */
  readonly logs: Readonly<Record<string, readonly string[]>>;
  readonly cpu: CpuStarvation;
}

/** The tolerance for upper time bounds, because events are observed from outside. */
const slackMs = 500;

/**
 * Runs a scenario on real lnd, etcd and Postgres processes, on regtest and loopback, in a temporary
 * folder. Rejects with a RealRunError if the scenario or a program is unsuitable. However it ends,
 * no process and no file is left.
 */
export async function runRealScenario(
  scenario: Scenario,
  options: RealRunOptions = {},
): Promise<RealRun> {
  const { programs: commands = {}, env = process.env, signal, onLog } = options;
  checkRealScenario(scenario, commands);
  const programs = findPrograms(scenario, commands, env);
  signal?.throwIfAborted();
  const folder = createRunFolder("real");
  // Ending this clock cancels the timers of an interrupted scenario.
  const clock = createHostClock(createRealClock());
  const cpuMeter = new CpuMeter(clock);
  const trackProcess = (pid: number) => cpuMeter.track(pid);
  const launcher = new Launcher({ clock, env, folder, onLog, trackProcess });
  const monitor = new ElectionMonitor(clock, defaultElectionPrefix);
  let abort = (_error: unknown) => {};
  const aborted = new Promise<never>((_resolve, reject) => {
    abort = reject;
  });
  const onSignal = () => abort(signal?.reason);
  signal?.addEventListener("abort", onSignal);
  const random = createSystemRandom();
  const deps = { clock, random, folder, programs, launcher, cpuMeter, monitor, abort };
  const session = new RealSession(scenario, deps, options);
  try {
    return await Promise.race([aborted, session.run()]);
  } finally {
    signal?.removeEventListener("abort", onSignal);
    await session.close();
    clock.end();
    rmSync(folder, { recursive: true, force: true });
  }
}

/** One run, which can be closed at any point. */
class RealSession {
  readonly #scenario: Scenario;
  readonly #deps: RealDeps;
  readonly #options: RealRunOptions;
  readonly #runtime: RealRuntime;
  readonly #events: TimelineEvent[] = [];
  #cluster: Promise<Cluster> | undefined;
  /** When the timeline began. */
  #startMs = 0;
  #isClosed = false;

  constructor(scenario: Scenario, deps: RealDeps, options: RealRunOptions) {
    this.#scenario = scenario;
    this.#deps = deps;
    this.#options = options;
    this.#runtime = new RealRuntime(deps);
  }

  async run(): Promise<RealRun> {
    const { programs, launcher, clock, abort } = this.#deps;
    const versions = await readVersions(programs, launcher);
    checkLndVersion(this.#scenario, versions.lnd);
    this.#options.onStart?.(versions);
    const limitMs = computeTimeLimitMs(this.#scenario);
    const advice = "A stop step waits for an exit; use terminate for a shutdown that may hang.";
    clock.setTimer(limitMs, () =>
      abort(new RealRunError(`the run did not end within ${formatSeconds(limitMs, 0)}. ${advice}`)),
    );
    const { etcdMembers = 1, etcdFlags = [] } = this.#scenario;
    this.#cluster = this.#runtime
      .startServers(etcdMembers, etcdFlags)
      .then(() => this.#startCluster());
    const cluster = await this.#cluster;
    const outcome = await runScenario(this.#scenario, cluster, { slackMs });
    const cpu = this.#deps.cpuMeter.stop();
    return {
      events: [...this.#events],
      endMs: clock.now() - this.#startMs,
      states: walletStates(cluster.nodes),
      outcome: judgeStarvedRun(nameCheckedInvariants(outcome), cpu),
      versions,
      logs: structuredClone(launcher.logs),
      cpu,
    };
  }

  /** Kills the programs first, because nothing is gained by waiting for their shutdowns. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#deps.launcher.close();
    // These fail only because the programs are gone, which must not hide the run's own result.
    await this.#cluster?.then((cluster) => cluster.stop()).catch(() => {});
    await this.#runtime.close();
  }

  #startCluster(): Promise<Cluster> {
    const { monitor, clock } = this.#deps;
    this.#startMs = clock.now();
    const options = checkOptions(
      "startCluster",
      scenarioCluster(this.#scenario),
      clusterOptionTable,
    );
    return startClusterOn(this.#runtime, options, {
      checkFromOutside: (options) => {
        checkElection(options, monitor, clock);
        options.timeline.onEvent((event) => {
          if (this.#isClosed) return;
          this.#events.push(event);
          this.#options.onEvent?.(event);
        });
      },
    });
  }
}
