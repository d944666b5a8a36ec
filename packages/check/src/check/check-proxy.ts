import { rm } from "node:fs/promises";
import { abortable, type Clock, poll, type Random } from "@leaderlab/clock";
import { requirePosix } from "@leaderlab/files/system";
import { createRunFolder } from "@leaderlab/lnd-sim/run-folder";
import { type ProxyEngineName, proxyEngines } from "../formats/proxies/proxy-formats.ts";
import { evaluateScenario, withRecovery } from "../harness/proxies/evaluate-scenario.ts";
import { findLabFailure, measureLab } from "../harness/proxies/lab-health.ts";
import {
  type LabScenario,
  type LabScenarioName,
  labScenarioNames,
  labScenarios,
  validateScenarios,
} from "../harness/proxies/lab-scenarios.ts";
import { sortResponses } from "../harness/proxies/leader-terms.ts";
import type { ProxyEndpoints } from "../harness/proxies/proxy-endpoints.ts";
import { ProxyError } from "../harness/proxies/proxy-error.ts";
import {
  type NodeAddresses,
  type ProxyLab,
  type ProxyLabOptions,
  startProxyLab,
} from "../harness/proxies/proxy-lab.ts";
import { startLeaderProxyProcess } from "../harness/proxies/start-leader-proxy.ts";
import { startEngine } from "../harness/proxies/start-proxy.ts";
import { supervise } from "../harness/proxies/supervise.ts";
import { TrafficRecorder } from "../harness/proxies/traffic-recorder.ts";
import { ConcurrencyLimit } from "../harness/run/concurrency-limit.ts";
import type { ScenarioVerdict } from "../model/check-report.ts";
import { isLeaderProxy } from "../model/deployment/lnd-pools.ts";
import type { SourceText } from "../model/files/source-text.ts";

/** The proxy to put in front of a test cluster. */
export type ProxyUnderTest =
  /** A proxy that is started on this machine with a copy of the user's configuration. */
  | { readonly kind: "config"; readonly engine: ProxyEngineName; readonly source: SourceText }
  /**
   * A proxy that the user has already started. `entrances` are the endpoints that clients connect
   * to, and `places` are its backend addresses, on which the nodes will listen.
   */
  | {
      readonly kind: "running";
      readonly entrances: ProxyEndpoints;
      readonly places: readonly NodeAddresses[];
    }
  /** `leaderlab proxy`. */
  | { readonly kind: "leader-proxy" };

/** A proxy to check, with the name that reports use for it, such as a file name or URL. */
export interface NamedProxy {
  readonly proxy: ProxyUnderTest;
  readonly subject: string;
}

/** Options for `checkProxy` and `checkProxies`. */
export interface CheckProxiesOptions {
  readonly clock: Clock;
  readonly random: Random;
  /** Number of nodes in the cluster, at most 10. Default: 3. */
  readonly nodes?: number | undefined;
  /** @internal How long to wait for the proxy to recover after a failed scenario. Default: no wait. */
  readonly recoveryMs?: number | undefined;
  /** @internal Called with a line of text after each run of a scenario. */
  readonly onScenario?: ((line: string) => void) | undefined;
  /** The scenarios to run. Must not be empty. Default: all. */
  readonly scenarios?: readonly LabScenarioName[];
  /** Stops the nodes and proxies, and rejects the promise with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

const restartMs = 2000;
/**
 * Number of scenarios that run concurrently for one proxy. All nodes and clients share this
 * process, and a leader that is too busy to answer health checks would be blamed on the proxy.
 */
const maxConcurrentScenarios = 3;
/** How long to retry scenarios after lab failures before reporting them as inconclusive. */
const maxRepeatMs = 180_000;
/** The warm-up's timeout, and how many consecutive responses from the leader complete it. */
const warmUpLimits = { timeoutMs: 10_000, responses: 6 };

/** Consecutive responses from the leader that count as recovery. Enough to rule out chance. */
const recoveredResponses = 20;

/**
 * Puts a proxy in front of clusters of simulated lnd nodes on real sockets, triggers each kind of
 * failover, and evaluates what clients see. Scenarios run concurrently, each with its own cluster
 * and proxy, except against an already running proxy. The user's files are not modified. Rejects
 * with a ProxyError if the check cannot run.
 */
export async function checkProxy(
  options: CheckProxiesOptions & NamedProxy,
): Promise<readonly ScenarioVerdict[]> {
  const { proxy, subject } = options;
  return checkProxies([{ proxy, subject }], options);
}

/** Like `checkProxy`, for several proxies at once. Verdicts are ordered by scenario, then by proxy. */
export async function checkProxies(
  proxies: readonly NamedProxy[],
  options: CheckProxiesOptions,
): Promise<readonly ScenarioVerdict[]> {
  if (proxies.length === 0) throw new ProxyError("no proxy was given");
  if (options.scenarios !== undefined) validateScenarios(options.scenarios);
  const isRunning = proxies.some(({ proxy }) => proxy.kind === "running");
  // The idle scenario shortens the proxy's timeouts, which requires starting it ourselves.
  const defaultScenarios = labScenarioNames.filter((name) => !(isRunning && name === "idle"));
  const { scenarios = defaultScenarios } = options;
  const limit = new ConcurrencyLimit(
    isRunning ? 1 : Math.ceil(maxConcurrentScenarios / Math.max(1, proxies.length)),
  );
  let { recoveryMs } = options;
  const run = async (name: LabScenarioName) => {
    const verdicts = await runScenario(name, proxies, { ...options, recoveryMs });
    // A single failure to recover is already an error, so later scenarios skip the wait.
    if (verdicts.every(hasMissedRecovery)) recoveryMs = undefined;
    const count = `${scenarios.indexOf(name) + 1}/${scenarios.length}`;
    for (const verdict of verdicts)
      options.onScenario?.(
        `${verdict.subject} [${count}] ${verdict.scenario}: ${describeRun(verdict)}`,
      );
    return { name, verdicts };
  };
  const settled = await Promise.allSettled(scenarios.map((name) => limit.take(() => run(name))));
  const runs = settled.map((item) => {
    if (item.status === "rejected") throw item.reason as Error;
    return item.value;
  });
  // Retry the scenarios in which the lab itself failed, one at a time to reduce the load.
  const deadlineMs = options.clock.now() + maxRepeatMs;
  for (const item of runs) {
    while (item.verdicts.some(findLabFailure) && options.clock.now() < deadlineMs) {
      const { verdicts } = await run(item.name);
      item.verdicts = item.verdicts.map((old, index) =>
        findLabFailure(old) === undefined ? old : (verdicts[index] ?? old),
      );
    }
  }
  return runs.flatMap(({ verdicts }) => verdicts);
}

const hasMissedRecovery = (verdict: ScenarioVerdict) =>
  findLabFailure(verdict) === undefined &&
  verdict.demands.some(({ id, holds }) => id === "recovers" && !holds);

function describeRun(verdict: ScenarioVerdict): string {
  const cause = findLabFailure(verdict);
  if (cause !== undefined) return `no verdict, because ${cause}`;
  const unmet = verdict.demands.find(({ holds }) => !holds);
  return unmet === undefined ? "passed" : `missed "${unmet.name}"`;
}

/** Starting nodes is the most CPU-intensive step, so clusters start one at a time. */
let lastStart: Promise<unknown> = Promise.resolve();

function startSequentially(options: ProxyLabOptions): Promise<ProxyLab> {
  const start = lastStart.then(() => startProxyLab(options));
  lastStart = start.catch(() => {});
  return start;
}

interface Stoppable {
  stop(): Promise<void>;
}

async function runScenario(
  name: LabScenarioName,
  proxies: readonly NamedProxy[],
  { clock, random, signal, nodes, recoveryMs }: CheckProxiesOptions,
): Promise<readonly ScenarioVerdict[]> {
  signal?.throwIfAborted();
  const scenario: LabScenario = labScenarios[name];
  const folder = createRunFolder("proxy");
  const [places] = proxies.flatMap(({ proxy }) => (proxy.kind === "running" ? [proxy.places] : []));
  const started: Stoppable[] = [];
  try {
    const configs = proxies.flatMap(({ proxy }) => (proxy.kind === "config" ? [proxy] : []));
    if (configs.length > 0)
      requirePosix("starting a proxy", "Pass --lint-only to check its rules.");
    const sharesPorts = configs.some(({ engine, source }) =>
      proxyEngines[engine].needsSharedPorts?.(source),
    );
    const layout = places === undefined ? { nodes, sharesPorts } : { places };
    await using lab = await startSequentially({ clock, random, folder, ...layout });
    const stopMeasuring = measureLab(lab, scenario);
    try {
      // Start the supervisor first: on a busy machine, the leader may lose its lease while the proxies start.
      started.push(supervise(lab.cluster, clock, restartMs));
      const endpoints: ProxyEndpoints[] = [];
      for (const { proxy } of proxies) {
        endpoints.push(await startProxy(proxy, lab, { scenario, started }));
      }
      await Promise.all(endpoints.map((item) => waitForLeaderRouting(item, clock, warmUpLimits)));
      const observations = await observe(scenario, lab, endpoints, signal);
      const stalls = await stopMeasuring();
      const verdicts = observations.map((observation, index) =>
        evaluateScenario(scenario, { lab, observation, stalls }, proxies[index]?.subject ?? ""),
      );
      return await Promise.all(
        verdicts.map(async (verdict, index) => {
          const proxy = endpoints[index];
          if (verdict.holds || recoveryMs === undefined || proxy === undefined) return verdict;
          const limits = { timeoutMs: recoveryMs, responses: recoveredResponses, signal };
          const hasRecovered = await waitForLeaderRouting(proxy, clock, limits);
          return withRecovery(verdict, hasRecovered, recoveryMs);
        }),
      );
    } finally {
      await stopMeasuring();
      for (const item of started.toReversed()) await item.stop();
    }
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** An unused address, for configurations that do not refer to `leaderlab proxy`. */
export const placeholderProxy = { host: "127.0.0.1", grpcPort: 1, restPort: 1, adminPort: 1 };

async function startProxy(
  proxy: ProxyUnderTest,
  lab: ProxyLab,
  { scenario, started }: { readonly scenario: LabScenario; readonly started: Stoppable[] },
): Promise<ProxyEndpoints> {
  if (proxy.kind === "running") return proxy.entrances;
  let leaderProxy = placeholderProxy;
  if (proxy.kind === "leader-proxy" || isLeaderProxy(proxy.source.text)) {
    const process = await startLeaderProxyProcess(lab);
    started.push(process);
    leaderProxy = process.addresses;
  }
  if (proxy.kind === "leader-proxy") {
    const { host, grpcPort, restPort } = leaderProxy;
    return {
      grpc: { host, port: grpcPort, isTls: true },
      rest: { host, port: restPort, isTls: true },
    };
  }
  const { idleScale = 1 } = scenario;
  const engine = proxyEngines[proxy.engine];
  const running = await startEngine(engine, proxy.source, lab, { leaderProxy, idleScale });
  started.push(running);
  return running.endpoints;
}

/** Runs a scenario and records what the clients of each proxy see. */
async function observe(
  scenario: LabScenario,
  lab: ProxyLab,
  endpoints: readonly ProxyEndpoints[],
  signal: AbortSignal | undefined,
): Promise<readonly TrafficRecorder[]> {
  const { clock } = lab;
  const observations = endpoints.map((item) => new TrafficRecorder(item, clock));
  for (const item of observations) {
    if (scenario.idleScale === undefined) item.start({ backsOff: true });
    item.openStreams();
  }
  const stateStreams = observations
    .flatMap(({ streams }) => streams)
    .filter(({ name }) => /state/i.test(name));
  const haveStarted = () =>
    stateStreams.every(({ messageCount, endedMs }) => messageCount > 0 || endedMs !== undefined);
  try {
    await clock.sleep(1000, signal);
    // Only a stream that has reached the leader before the fault can show whether it is closed.
    if (scenario.closesStreams)
      await poll(clock, haveStarted, { timeoutMs: warmUpLimits.timeoutMs, signal });
    signal?.throwIfAborted();
    await abortable(scenario.run({ lab, observations }), signal);
    return observations;
  } finally {
    await Promise.all(observations.map((item) => item.stop()));
  }
}

/**
 * Resolves with whether a proxy finds the leader in time. Every scenario begins with this, because
 * HAProxy treats every server as up until its first health check.
 */
async function waitForLeaderRouting(
  endpoints: ProxyEndpoints,
  clock: Clock,
  { timeoutMs, responses, signal }: typeof warmUpLimits & Pick<CheckProxiesOptions, "signal">,
): Promise<boolean> {
  if (endpoints.grpc === undefined && endpoints.rest === undefined) {
    throw new ProxyError("the proxy listens for neither gRPC nor REST");
  }
  const warmUp = new TrafficRecorder(endpoints, clock);
  warmUp.start();
  const routesToLeader = () =>
    warmUp.protocols.every((protocol) => {
      const last = sortResponses(warmUp.responses, protocol).slice(-responses);
      return last.length === responses && last.every(({ kind }) => kind === "leader");
    });
  const hasFoundLeader = await poll(clock, routesToLeader, { timeoutMs, signal }).finally(() =>
    warmUp.stop(),
  );
  signal?.throwIfAborted();
  return hasFoundLeader === true;
}
