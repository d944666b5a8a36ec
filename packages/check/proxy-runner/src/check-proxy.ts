import { formatList, isTimed, type ScenarioVerdict } from "@leaderlab/check-model";
import { type Clock, LinkedAbortController, type Random } from "@leaderlab/clock";
import { withRecovery } from "./evaluate-scenario.ts";
import { findLabFailure } from "./lab-health.ts";
import {
  idleMinute,
  type LabScenario,
  type LabScenarioName,
  labScenarioNames,
  labScenarios,
  validateScenarios,
} from "./lab-scenarios.ts";
import {
  type ProxySession,
  type ProxyUnderTest,
  startSession,
  warmUpTimeoutMs,
} from "./proxy-session.ts";

export type { ProxyUnderTest };

/** A proxy to check, with the name that reports use for it, such as a file name or URL. */
export interface NamedProxy {
  readonly proxy: ProxyUnderTest;
  readonly subject: string;
}

/** Options for `checkProxy`. */
export interface CheckProxyOptions extends NamedProxy {
  readonly clock: Clock;
  readonly random: Random;
  /** Number of nodes in the cluster, at most 10. Default: 3. */
  readonly nodes?: number | undefined;
  /** How long to wait for the proxy to recover after a failed scenario. Default: no wait. */
  readonly recoveryMs?: number | undefined;
  /** Whether this verdict of the steady state makes the other scenarios pointless. */
  readonly endsCheck?: ((verdict: ScenarioVerdict) => boolean) | undefined;
  /** Called with a line of text at the start, and after each run of a scenario. */
  readonly onScenario?: ((line: string) => void) | undefined;
  /** The scenarios to run. Must not be empty. Default: all. */
  readonly scenarios?: readonly LabScenarioName[];
  /** Stops the nodes and proxies, and rejects the promise with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * The order in which scenarios begin. The steady state comes first, because it finds most mistakes.
 * The rolling restart is the first failover, because on a new cluster it makes the last node lead.
 * The rest go from the longest to the shortest. The scenarios of a group share a cluster.
 */
const runOrder: readonly (readonly LabScenarioName[])[] = [
  ["steady"],
  ["idle"],
  ["rolling"],
  ["freeze"],
  ["partition"],
  ["etcdOutage"],
  ["kill", "failback"],
  ["graceful"],
];

/**
 * Number of clusters that get requests at the same time. All nodes and clients share this process,
 * and a leader that is too busy to answer health checks would be blamed on the proxy.
 */
const maxBusyClusters = 3;
/** How long to retry scenarios after lab failures before reporting them as inconclusive. */
const maxRepeatMs = 180_000;
/** How long a proxy may avoid a healthy leader after one connection to it has broken. */
const maxLostWriteOutageMs = 60_000;

/**
 * Puts a proxy in front of clusters of simulated lnd nodes on real sockets, sends an app's traffic,
 * triggers each kind of failover, and evaluates what clients see. The user's files are not modified.
 * Rejects with a ProxyError if the check cannot run.
 */
export async function checkProxy(options: CheckProxyOptions): Promise<readonly ScenarioVerdict[]> {
  if (options.scenarios !== undefined) validateScenarios(options.scenarios);
  return new ProxyCheck(options).run();
}

/**
 * Runs the scenarios of one proxy. A cluster is reused while its scenarios pass, as a real one lives
 * through many failovers, and a failure counts on whichever cluster it is seen.
 */
export class ProxyCheck {
  readonly #options: CheckProxyOptions;
  readonly #startSession: typeof startSession;
  readonly #isRunning: boolean;
  readonly #names: readonly LabScenarioName[];
  readonly #verdicts = new Map<LabScenarioName, ScenarioVerdict>();
  /** The scenarios that came before each one on its cluster. */
  readonly #histories = new Map<LabScenarioName, readonly LabScenarioName[]>();
  readonly #stopController: LinkedAbortController;
  readonly #waitController: LinkedAbortController;
  #recoveryMs: number | undefined;
  #finalVerdict: ScenarioVerdict | undefined;

  constructor(options: CheckProxyOptions, start = startSession) {
    const { proxy, scenarios = labScenarioNames, signal } = options;
    this.#options = options;
    this.#startSession = start;
    this.#isRunning = proxy.kind === "running";
    this.#names = scenarios;
    this.#stopController = new LinkedAbortController(signal);
    this.#waitController = new LinkedAbortController(this.#stopController.signal);
    this.#recoveryMs = options.recoveryMs;
  }

  async run(): Promise<readonly ScenarioVerdict[]> {
    const { signal } = this.#stopController;
    const { subject, onScenario } = this.#options;
    onScenario?.(`${subject} [0/${this.#names.length}] starting the simulated nodes`);
    const groups = runOrder
      .map((group) => group.filter((name) => this.#names.includes(name)))
      .filter((group) => group.length > 0);
    // The idle scenario has a copy of the proxy with shorter timeouts, and costs almost nothing. A
    // running proxy has one cluster, whose failovers must end every stream, so there it takes its turn.
    const idle = groups.filter((group) => group.includes("idle") && !this.#isRunning);
    const queue = groups.filter((group) => !idle.includes(group));
    const queues = Array.from({ length: this.#isRunning ? 1 : maxBusyClusters }, () => queue);
    const abort = (error: unknown) => this.#stopController.abort(error);
    await Promise.all([...queues, idle].map((item) => this.#drain(item).catch(abort)));
    if (!signal.aborted) await this.#repeatLabFailures(groups.flat()).catch(abort);
    this.#stopController.unlink();
    if (this.#finalVerdict !== undefined) return [this.#finalVerdict];
    signal.throwIfAborted();
    return this.#names.flatMap((name) => this.#verdicts.get(name) ?? []);
  }

  /**
   * Repeats the scenarios in which the lab itself failed, one at a time to reduce the load. The first
   * repeat follows the same scenarios as before, because the failure may need them.
   */
  async #repeatLabFailures(names: readonly LabScenarioName[]): Promise<void> {
    const { clock } = this.#options;
    const hasLabFailed = (name: LabScenarioName) =>
      findLabFailure(this.#verdicts.get(name) ?? { demands: [] }) !== undefined;
    // These replays have a time limit of their own, so that they cannot use up that of the others.
    const replayDeadlineMs = clock.now() + maxRepeatMs;
    for (const [name, history] of this.#histories) {
      if (history.length > 0 && hasLabFailed(name) && clock.now() < replayDeadlineMs)
        await this.#drain([[...history, name]], name);
    }
    const deadlineMs = clock.now() + maxRepeatMs;
    for (const name of names)
      while (hasLabFailed(name) && clock.now() < deadlineMs) await this.#drain([[name]], name);
  }

  /**
   * Takes groups of scenarios from a queue, which other calls may share, until it is empty. With
   * `repeated`, only that scenario gets a new verdict.
   */
  async #drain(queue: (readonly LabScenarioName[])[], repeated?: LabScenarioName): Promise<void> {
    const { proxy, clock, random, nodes } = this.#options;
    const { signal } = this.#stopController;
    const isFirstRun = repeated === undefined;
    const sessionOptions = { clock, random, nodes, isFirstRun, signal };
    let session: ProxySession | undefined;
    let played: LabScenarioName[] = [];
    try {
      for (let group = queue.shift(); group !== undefined; group = queue.shift()) {
        for (const name of group) {
          const scenario = this.#getScenario(name);
          const { idleScale } = scenario;
          session ??= await this.#startSession(proxy, { ...sessionOptions, idleScale });
          const verdict =
            (await this.#prepare(session, scenario, played)) ??
            (await this.#play(session, scenario));
          if (isFirstRun) this.#histories.set(name, [...played]);
          if (isFirstRun || name === repeated) this.#record(name, withHistory(verdict, played));
          played.push(name);
          if (verdict.holds) continue;
          await session.stop();
          session = undefined;
          played = [];
        }
      }
    } finally {
      await session?.stop();
    }
  }

  /** Plays the scenario that this one follows, if necessary. Returns a verdict if it cannot go on from there. */
  async #prepare(
    session: ProxySession,
    { follows, title }: LabScenario,
    played: readonly LabScenarioName[],
  ): Promise<ScenarioVerdict | undefined> {
    if (follows === undefined || played.at(-1) === follows) return undefined;
    const verdict = await this.#play(session, labScenarios[follows]);
    const hasRecovered = verdict.demands.some(({ id, holds }) => id === "recovers" && holds);
    return verdict.holds || hasRecovered ? undefined : { ...verdict, scenario: title };
  }

  #getScenario(name: LabScenarioName): LabScenario {
    return name === "idle" && this.#isRunning ? idleMinute : labScenarios[name];
  }

  /** Plays a scenario. If it misses a time limit, waits for the proxy to recover. */
  async #play(session: ProxySession, scenario: LabScenario): Promise<ScenarioVerdict> {
    const recoveryMs = this.#recoveryMs;
    const timeoutMs = Math.max(warmUpTimeoutMs, recoveryMs ?? 0);
    const play = () => session.play(scenario, this.#options.subject, timeoutMs);
    const { verdict, wasRouted } = await play();
    if (recoveryMs === undefined || findLabFailure(verdict)) return verdict;
    const mayBeSlow = verdict.demands.some(({ id, holds }) => !holds && isTimed(id));
    if (!mayBeSlow) {
      const hasLostWrite = verdict.demands.some(({ id }) => id === "writes-once");
      const limitMs = Math.min(recoveryMs, maxLostWriteOutageMs);
      if (!hasLostWrite || (await session.waitForLeader(limitMs))) return verdict;
      this.#stopWaiting();
      return withRecovery(verdict, false, limitMs, " after one connection to the leader broke");
    }
    const { signal } = this.#waitController;
    const hasRecovered = wasRouted && (await session.waitForRecovery(recoveryMs, signal));
    if (!hasRecovered && signal.aborted) return verdict;
    if (!hasRecovered) this.#stopWaiting();
    // A proxy may not have finished its first health checks, but nothing else excuses the steady state.
    if (hasRecovered && scenario.isSteady) return (await play()).verdict;
    return withRecovery(verdict, hasRecovered, recoveryMs);
  }

  /** A single failure to recover is already an error, so the other scenarios skip the wait. */
  #stopWaiting(): void {
    this.#recoveryMs = undefined;
    this.#waitController.abort();
  }

  #record(name: LabScenarioName, verdict: ScenarioVerdict): void {
    const { onScenario, endsCheck } = this.#options;
    this.#verdicts.set(name, verdict);
    const judged = [...this.#verdicts.values()].filter((item) => !findLabFailure(item));
    const count = `${judged.length}/${this.#names.length}`;
    onScenario?.(`${verdict.subject} [${count}] ${verdict.scenario}: ${describeRun(verdict)}`);
    if (name !== "steady" || findLabFailure(verdict) !== undefined || !endsCheck?.(verdict)) return;
    this.#finalVerdict = verdict;
    this.#stopController.abort(new Error("the steady state has failed"));
  }
}

/** Names the earlier scenarios in a missed requirement, because a new cluster may not miss it. */
function withHistory(verdict: ScenarioVerdict, played: readonly LabScenarioName[]) {
  if (played.length === 0 || findLabFailure(verdict) !== undefined) return verdict;
  const titles = played.map((name) => `"${labScenarios[name].title}"`);
  const history = ` (on a cluster that had been through ${formatList(titles)})`;
  const demands = verdict.demands.map((demand) =>
    demand.holds ? demand : { ...demand, detail: `${demand.detail}${history}` },
  );
  return { ...verdict, demands };
}

function describeRun(verdict: ScenarioVerdict): string {
  const cause = findLabFailure(verdict);
  if (cause !== undefined) return `no verdict, because ${cause}`;
  const unmet = verdict.demands.find(({ holds }) => !holds) ?? verdict.tolerated?.[0];
  return unmet === undefined ? "passed" : `missed "${unmet.name}"`;
}
