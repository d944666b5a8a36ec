import { rm } from "node:fs/promises";
import type { Clock, Random } from "@leaderlab/clock";
import { createRunFolder } from "@leaderlab/cluster/run-folder";
import { type ProxyEngineName, proxyEngines } from "../formats/proxies/proxy-formats.ts";
import type { ScenarioVerdict } from "../model/check-report.ts";
import { isLeaderProxy } from "../model/deployment/lnd-pools.ts";
import type { SourceText } from "../model/files/source-text.ts";
import { judgeScenario } from "../play/proxies/judge-scenario.ts";
import {
  type LabScenario,
  type LabScenarioName,
  labScenarioNames,
  labScenarios,
  validateScenarios,
} from "../play/proxies/lab-scenarios.ts";
import { startLeaderProxyProcess } from "../play/proxies/leader-proxy-place.ts";
import { Observation } from "../play/proxies/observation.ts";
import type { ProxyEndpoints } from "../play/proxies/proxy-endpoints.ts";
import {
  type NodeAddresses,
  type ProxyLab,
  type ProxyLabOptions,
  startProxyLab,
} from "../play/proxies/proxy-lab.ts";
import { ProxyProblem } from "../play/proxies/proxy-problem.ts";
import { inOrder } from "../play/proxies/scenario-facts.ts";
import { startEngine } from "../play/proxies/start-proxy.ts";
import { supervise } from "../play/proxies/supervise.ts";
import { ConcurrencyLimit } from "../play/run/concurrency-limit.ts";
import { unlessAborted } from "./unless-aborted.ts";

/** The proxy in front of a lab's cluster. */
export type ProxyUnderTest =
  /** A proxy on this machine, started with a copy of the user's configuration. */
  | { readonly kind: "config"; readonly engine: ProxyEngineName; readonly source: SourceText }
  /** The user's own running proxy; the lab's nodes listen at its backends' addresses. */
  | {
      readonly kind: "running";
      readonly entrances: ProxyEndpoints;
      readonly places: readonly NodeAddresses[];
    }
  /** `leaderlab proxy`. */
  | { readonly kind: "leader-proxy" };

/** A proxy to check, and its name in reports: the file's name, a URL. */
export interface NamedProxy {
  readonly proxy: ProxyUnderTest;
  readonly subject: string;
}

/** Options of the check. */
export interface CheckProxiesOptions {
  readonly clock: Clock;
  readonly random: Random;
  /** How many nodes the cluster has, at most 10; default 3. */
  readonly nodes?: number | undefined;
  /** Default: all. */
  readonly scenarios?: readonly LabScenarioName[];
  /** Ends it: nodes and proxies are stopped, and the promise rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

/** How long a supervisor takes to restart a node. */
const restartMs = 2000;
/**
 * How many scenarios of one proxy run at the same time. All nodes and clients share this process, and each further
 * proxy brings its own clients: a leader that is too busy to answer health checks would be blamed on the proxy.
 */
const maxAtOnce = 3;
/** The time limit of a scenario. */
const settleMs = 10_000;

/**
 * Puts a proxy in front of clusters of simulated lnds on this machine's sockets, lets them fail over in all ways, and
 * judges what clients see. Scenarios run at the same time, each with its own cluster and proxy; with the user's running
 * proxy, one after the other. Nothing of the user's is changed. Rejects with a ProxyProblem when it cannot run.
 */
export async function checkProxy(
  options: CheckProxiesOptions & NamedProxy,
): Promise<readonly ScenarioVerdict[]> {
  const { proxy, subject } = options;
  return checkProxies([{ proxy, subject }], options);
}

/** As `checkProxy`, with several proxies in front of the same clusters at once; verdicts by scenario, then by proxy. */
export async function checkProxies(
  proxies: readonly NamedProxy[],
  options: CheckProxiesOptions,
): Promise<readonly ScenarioVerdict[]> {
  if (proxies.length === 0) throw new ProxyProblem("no proxy was given");
  if (options.scenarios !== undefined) validateScenarios(options.scenarios);
  const isRunning = proxies.some(({ proxy }) => proxy.kind === "running");
  // Only the program that starts a proxy can shorten its times.
  const all = labScenarioNames.filter((name) => !(isRunning && name === "idle"));
  const { scenarios = all } = options;
  const limit = new ConcurrencyLimit(
    isRunning ? 1 : Math.ceil(maxAtOnce / Math.max(1, proxies.length)),
  );
  const settled = await Promise.allSettled(
    scenarios.map((name) => limit.take(() => runOne(name, proxies, options))),
  );
  return settled.flatMap((one) => {
    if (one.status === "rejected") throw one.reason as Error;
    return one.value;
  });
}

/** Starting nodes takes the most processor time, so labs are started one after the other. */
let lastStart: Promise<unknown> = Promise.resolve();

function startInTurn(options: ProxyLabOptions): Promise<ProxyLab> {
  const start = lastStart.then(() => startProxyLab(options));
  lastStart = start.catch(() => {});
  return start;
}

/** Something that runs during a scenario. */
interface Stoppable {
  stop(): Promise<void>;
}

async function runOne(
  name: LabScenarioName,
  proxies: readonly NamedProxy[],
  { clock, random, signal, nodes }: CheckProxiesOptions,
): Promise<readonly ScenarioVerdict[]> {
  signal?.throwIfAborted();
  const scenario: LabScenario = labScenarios[name];
  const folder = createRunFolder("proxy");
  const [places] = proxies.flatMap(({ proxy }) => (proxy.kind === "running" ? [proxy.places] : []));
  const started: Stoppable[] = [];
  try {
    const where = places === undefined ? { nodes } : { places };
    await using lab = await startInTurn({ clock, random, folder, ...where });
    try {
      // First of all: on a busy machine a leader may lose its lease while proxies start.
      started.push(supervise(lab.cluster, clock, restartMs));
      const endpoints: ProxyEndpoints[] = [];
      for (const { proxy } of proxies) {
        endpoints.push(await startProxy(proxy, lab, { scenario, started }));
      }
      await Promise.all(endpoints.map((one) => settle(one, clock)));
      const seen = await observe(scenario, lab, endpoints, signal);
      return seen.map((one, index) =>
        judgeScenario(scenario, { lab, seen: one }, proxies[index]?.subject ?? ""),
      );
    } finally {
      for (const one of started.toReversed()) await one.stop();
    }
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** The address of `leaderlab proxy` for configurations that do not use it: no process listens there. */
const absentProxy = { host: "127.0.0.1", grpcPort: 1, restPort: 1, adminPort: 1 };

/** Starts what a proxy under test needs, and returns where its clients connect. */
async function startProxy(
  proxy: ProxyUnderTest,
  lab: ProxyLab,
  { scenario, started }: { readonly scenario: LabScenario; readonly started: Stoppable[] },
): Promise<ProxyEndpoints> {
  if (proxy.kind === "running") return proxy.entrances;
  let leaderProxy = absentProxy;
  if (proxy.kind === "leader-proxy" || isLeaderProxy(proxy.source.text)) {
    const process = await startLeaderProxyProcess(lab);
    started.push(process);
    leaderProxy = process.place;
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

/** What the clients of each proxy see during a scenario. */
async function observe(
  scenario: LabScenario,
  lab: ProxyLab,
  endpoints: readonly ProxyEndpoints[],
  signal: AbortSignal | undefined,
): Promise<readonly Observation[]> {
  const { clock } = lab;
  const seen = endpoints.map((one) => new Observation(one, clock));
  for (const one of seen) {
    if (scenario.idleScale === undefined) one.start();
    one.openStreams();
  }
  const played = clock.sleep(1000).then(() => scenario.run({ lab, seen }));
  try {
    await unlessAborted(signal, played);
    return seen;
  } finally {
    await Promise.all(seen.map((one) => one.stop()));
  }
}

/** How many answers in a row show that a proxy has found the leader. */
const steadyAnswers = 6;

/**
 * A proxy may find out who leads before anything is judged: HAProxy treats every server as up until its first check.
 * One that does not find the leader is judged anyway.
 */
async function settle(endpoints: ProxyEndpoints, clock: Clock): Promise<void> {
  if (endpoints.grpc === undefined && endpoints.rest === undefined) {
    throw new ProxyProblem("the proxy listens for neither gRPC nor REST");
  }
  const early = new Observation(endpoints, clock);
  const untilMs = clock.now() + settleMs;
  early.start();
  const isSettled = () =>
    early.protocols.every((protocol) => {
      const last = inOrder(early.answers, protocol).slice(-steadyAnswers);
      return last.length === steadyAnswers && last.every(({ kind }) => kind === "leader");
    });
  while (!isSettled() && clock.now() < untilMs) await clock.sleep(100);
  await early.stop();
}
