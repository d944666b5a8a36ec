import { rm } from "node:fs/promises";
import { isLeaderProxy, type ScenarioVerdict, type SourceText } from "@leaderlab/check-model";
import { type NodeAddresses, type ProxyEngineName, proxyEngines } from "@leaderlab/check-proxies";
import type { Clock, Random } from "@leaderlab/clock";
import { requirePosix } from "@leaderlab/files/system";
import { createRunFolder } from "@leaderlab/lnd-node/run-folder";
import pLimit from "p-limit";
import { findObstacle } from "./find-obstacle.ts";
import { findRoute } from "./find-route.ts";
import { measureStalls, type Stalls } from "./lab-health.ts";
import { defaultRestartMs, type LabScenario } from "./lab-scenarios.ts";
import { playScenario, waitForLeaderRouting } from "./play-scenario.ts";
import { detectTls, type ProxyEndpoints } from "./proxy-endpoints.ts";
import { ProxyError } from "./proxy-error.ts";
import { type ProxyLab, type ProxyLabOptions, startProxyLab } from "./proxy-lab.ts";
import { listAssumptions, placeholderProxy } from "./run-assumptions.ts";
import { startLeaderProxyProcess } from "./start-leader-proxy.ts";
import { type StartedProxy, startEngine } from "./start-proxy.ts";
import { supervise } from "./supervise.ts";

/** The proxy to put in front of a test cluster. */
export type ProxyUnderTest =
  /** A proxy that is started on this machine with a copy of the user's configuration. */
  | { readonly kind: "config"; readonly engine: ProxyEngineName; readonly source: SourceText }
  /**
   * A proxy that the user has already started. `endpoints` are the endpoints that clients connect
   * to, and `backends` are its backend addresses, on which the nodes will listen.
   */
  | {
      readonly kind: "running";
      readonly endpoints: ProxyEndpoints;
      readonly backends: readonly NodeAddresses[];
      /** @internal A gRPC address that may or may not use TLS, in place of `endpoints.grpc`. */
      readonly grpcAddress?: { readonly host: string; readonly port: number } | undefined;
    }
  /** `leaderlab proxy`. */
  | { readonly kind: "leader-proxy" };

export interface SessionOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly nodes?: number | undefined;
  /** The divisor for the proxy's idle timeouts. Default: 1. */
  readonly idleScale?: number | undefined;
  /** Whether a warning that load may have caused is left for a repeat to confirm. Default: false. */
  readonly isFirstRun?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** A cluster with a proxy in front of it, on which scenarios run one after another. */
export interface ProxySession {
  /** Plays a scenario. The proxy has `timeoutMs` to find the leader before it begins. */
  play(scenario: LabScenario, subject: string, timeoutMs: number): Promise<PlayedScenario>;
  /** Resolves with whether the leader responds at all within `timeoutMs`. */
  waitForLeader(timeoutMs: number): Promise<boolean>;
  /** Resolves with whether only the leader responds within `timeoutMs`, and before `giveUp` aborts. */
  waitForRecovery(timeoutMs: number, giveUp: AbortSignal): Promise<boolean>;
  stop(): Promise<void>;
}

export interface PlayedScenario {
  readonly verdict: ScenarioVerdict;
  /** Whether the proxy had found the leader when the scenario began. */
  readonly wasRouted: boolean;
}

/** How long a proxy has to find the leader before a scenario, unless `recoveryMs` is longer. */
export const warmUpTimeoutMs = 10_000;
/** HAProxy treats every server as up until its first health check, so a new proxy gets this long. */
const firstChecksMs = 3500;
/** Consecutive responses from the leader that show that a new proxy has found it. */
const warmUpResponses = 6;
/** Consecutive responses from the leader that count as recovery. Enough to rule out chance. */
const recoveredResponses = 20;

/** Starting nodes is the most CPU-intensive step, so clusters start one at a time. */
const startQueue = pLimit(1);

function startSequentially(options: ProxyLabOptions, signal: AbortSignal | undefined) {
  return startQueue(() => {
    signal?.throwIfAborted();
    return startProxyLab(options);
  });
}

/** Starts a cluster and the proxy. Rejects with a ProxyError if that is not possible. */
export async function startSession(
  proxy: ProxyUnderTest,
  options: SessionOptions,
): Promise<ProxySession> {
  const { clock, random, isFirstRun, signal } = options;
  signal?.throwIfAborted();
  const layout = await chooseLayout(proxy, options);
  const folder = createRunFolder("proxy");
  const cleanups = [() => rm(folder, { recursive: true, force: true })];
  /** Runs every cleanup once, newest first, even if one of them fails. */
  const stop = async (): Promise<void> => {
    await cleanups.pop()?.().finally(stop);
  };
  try {
    const lab = await startSequentially({ clock, random, folder, ...layout }, signal);
    cleanups.push(async () => lab[Symbol.asyncDispose]());
    let restartMs = defaultRestartMs;
    // Start the supervisor first: on a busy machine, the leader may lose its lease while the proxy starts.
    cleanups.push(supervise(lab.cluster, clock, () => restartMs).stop);
    const readyMs = clock.now() + firstChecksMs;
    const { endpoints, obstacle } = await startProxy(proxy, lab, options, cleanups);
    let previousSeq = 0;
    let stopMeasuring: (() => Stalls) | undefined;
    cleanups.push(async () => void stopMeasuring?.());
    const waitForRouting = (count: number, timeoutMs: number) =>
      waitForLeaderRouting(endpoints, clock, { count, timeoutMs, signal, sendsBurst: true });
    return {
      async play(scenario, subject, timeoutMs) {
        if (obstacle !== undefined) {
          const failure = { holds: false, demands: [obstacle], measures: [], lanes: [] };
          return { verdict: { scenario: scenario.title, subject, ...failure }, wasRouted: false };
        }
        // A failover has ended with a series of responses from the leader, so one more is enough.
        const wasRouted = await waitForRouting(previousSeq === 0 ? warmUpResponses : 1, timeoutMs);
        await clock.sleep(Math.max(0, readyMs - clock.now()), signal);
        restartMs = scenario.restartMs ?? defaultRestartMs;
        const earlierStallMs = stopMeasuring?.().longestMs ?? 0;
        stopMeasuring = measureStalls(clock);
        const playOptions = {
          lab,
          endpoints,
          subject,
          previousSeq,
          earlierStallMs,
          isFirstRun,
          signal,
        };
        const verdict = await playScenario(scenario, playOptions);
        previousSeq = lab.cluster.timeline.events.at(-1)?.seq ?? 0;
        return { verdict, wasRouted };
      },
      waitForLeader: (timeoutMs) => waitForRouting(1, timeoutMs),
      waitForRecovery: (timeoutMs, giveUp) =>
        waitForLeaderRouting(endpoints, clock, {
          count: recoveredResponses,
          timeoutMs,
          signal: giveUp,
        }).catch((error: unknown) => {
          if (!giveUp.aborted) throw error;
          signal?.throwIfAborted();
          return false;
        }),
      stop,
    };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** Chooses the nodes for a proxy. Rejects with a ProxyError if the proxy must not be run. */
async function chooseLayout(proxy: ProxyUnderTest, { nodes }: SessionOptions) {
  if (proxy.kind === "running") return { backends: proxy.backends };
  if (proxy.kind === "leader-proxy") return { nodes };
  requirePosix("starting a proxy", "Pass --lint-only to check its rules.");
  const engine = proxyEngines[proxy.engine];
  const obstacle = await findObstacle(engine, proxy.source);
  if (obstacle)
    throw new ProxyError(`${proxy.source.file} cannot be run here, because ${obstacle}`);
  const sharesPorts = engine.needsSharedPorts?.(proxy.source) === true;
  return { nodes, sharesPorts, hasPlainRest: listAssumptions(engine, proxy.source).hasPlainRest };
}

async function startProxy(
  proxy: ProxyUnderTest,
  lab: ProxyLab,
  { idleScale = 1, signal }: SessionOptions,
  cleanups: (() => Promise<void>)[],
): Promise<Omit<StartedProxy, "stop">> {
  if (proxy.kind === "running") {
    const { endpoints, grpcAddress } = proxy;
    if (grpcAddress === undefined) return { endpoints };
    // A proxy that passes TLS through completes no handshake until it has found the leader.
    const { clock } = lab;
    await waitForLeaderRouting(endpoints, clock, { count: 1, timeoutMs: warmUpTimeoutMs, signal });
    const guess = { ...grpcAddress, isTls: await detectTls(grpcAddress, clock) };
    const { endpoint } = await findRoute("grpc", [guess], "", { clock, signal });
    return { endpoints: { ...endpoints, grpc: endpoint } };
  }
  let leaderProxy = placeholderProxy;
  if (proxy.kind === "leader-proxy" || isLeaderProxy(proxy.source.text)) {
    const process = await startLeaderProxyProcess(lab);
    cleanups.push(process.stop);
    leaderProxy = process.addresses;
  }
  if (proxy.kind === "leader-proxy") {
    const { host, grpcPort, restPort } = leaderProxy;
    const grpc = { host, port: grpcPort, isTls: true };
    return { endpoints: { grpc, rest: { ...grpc, port: restPort } } };
  }
  const engine = proxyEngines[proxy.engine];
  const running = await startEngine(engine, proxy.source, lab, { leaderProxy, idleScale, signal });
  cleanups.push(running.stop);
  return running;
}
