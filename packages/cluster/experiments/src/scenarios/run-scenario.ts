import { formatSeconds, parseDuration } from "@leaderlab/clock";
import {
  type Cluster,
  type CommonClusterOptions,
  EtcdPrograms,
  findLeader,
  NodeCalls,
  ScenarioNetwork,
  toNodeName,
  withLeaderName,
} from "@leaderlab/cluster-core/memory";
import { awaitEvent, type TimelineEvent } from "@leaderlab/cluster-core/state";
import type { ActiveFault, FaultSpec } from "@leaderlab/cluster-faults";
import { clusterName } from "@leaderlab/lnd-sim";
import { explainAdminNoOp, explainNoOp } from "./explain-no-op.ts";
import { describePattern, judgeExpectations, matches, walletStates } from "./judge-expectation.ts";
import { judgeScenario, type ScenarioOutcome, StepLog } from "./judge-scenario.ts";
import { type EventPattern, type Scenario, type ScenarioStep, withDefaults } from "./scenario.ts";
import { startClients } from "./scenario-clients.ts";
import { scenarioFlags } from "./scenario-flags.ts";
import { startSupervisor } from "./scenario-supervisor.ts";

const defaultAwaitTimeoutMs = 120_000;

/** Returns the cluster options that a scenario needs, for either runtime. */
export function scenarioCluster(
  scenario: Scenario,
): CommonClusterOptions & { readonly lndFlags?: (index: number) => readonly string[] } {
  const { wrongPassword = [], noPasswordFile = [], peers = [] } = scenario;
  return {
    nodes: scenario.nodes,
    ttl: Math.round((parseDuration(scenario.ttl) ?? 0) / 1000),
    startsNodes: scenario.startsNodes,
    ...(scenario.etcdMembers !== undefined && { etcdMembers: scenario.etcdMembers }),
    ...(scenario.etcdFlags !== undefined && { etcdFlags: scenario.etcdFlags }),
    ...(scenario.database !== undefined && { db: scenario.database }),
    ...(scenario.fence && { fence: true }),
    ...(scenario.watchdog && { watchdog: true }),
    ...(scenario.handover && { handover: true }),
    ...(scenario.proxy && { proxy: { timings: { checkIntervalMs: 2000 } } }),
    lndFlags: (index) => scenarioFlags(scenario, toNodeName(index)),
    chain: peers.length > 0,
    // A scenario about the election can pay without describing channels.
    directPayments: true,
    hosts: (index) => ({
      ...(wrongPassword.includes(toNodeName(index)) && { unlockPassword: "mistyped" }),
      ...(noPasswordFile.includes(toNodeName(index)) && { hasPasswordFile: false }),
    }),
  };
}

/**
 * Runs a scenario on a cluster and evaluates its expectations. The cluster keeps running.
 *
 * @example
 * await using cluster = await startMemoryCluster({ seed: 1, ...scenarioCluster(scenario) });
 * const { verdict, missing } = await runScenario(scenario, cluster);
 */
export async function runScenario(
  input: Scenario,
  cluster: Cluster,
  { slackMs = 0 }: { readonly slackMs?: number } = {},
): Promise<ScenarioOutcome> {
  const scenario = withDefaults(input);
  const events: TimelineEvent[] = [...cluster.timeline.events];
  const unsubscribe = cluster.timeline.onEvent((event) => events.push(event));
  const stopSupervising = startSupervisor(scenario, cluster);
  const stopClients = startClients(scenario, cluster);
  const programs = new EtcdPrograms(cluster);
  const calls = new NodeCalls(cluster);
  const log = new StepLog();
  const problems: string[] = [];
  try {
    const network = await cluster.finish(ScenarioNetwork.open(scenario, cluster));
    await finishSteps(
      runSteps(scenario.steps, cluster, { network, programs, calls, log }),
      cluster,
    );
  } catch (error) {
    problems.push((error as Error).message);
  }
  stopClients();
  programs.close();
  calls.close();
  stopSupervising();
  unsubscribe();
  const lastEvent = events.at(-1);
  const endMs =
    lastEvent === undefined ? 0 : lastEvent.atMs + cluster.clock.unixNow() - lastEvent.unixMs;
  const record = {
    events,
    states: walletStates(cluster.nodes),
    slackMs,
    endMs,
    hasProbes: scenario.probes,
    hasFence: scenario.fence === true,
    hasWatchdog: scenario.watchdog === true,
  };
  const results = judgeExpectations(scenario.expect, record);
  return judgeScenario({ scenario, cluster, events, log, problems, results });
}

/** The time limit for a scenario's steps in a simulation. */
export const stepsLimitMs = 86_400_000;

/** The error of a simulated scenario that exceeds `stepsLimitMs`. */
export const stepsTooLongMessage = "the steps take more than a day; shorten them";

/** Waits for the steps in slices, because `cluster.finish` gives up after a virtual hour. */
async function finishSteps(steps: Promise<void>, cluster: Cluster): Promise<void> {
  if (cluster.time.mode !== "virtual") return cluster.finish(steps);
  const sliceMs = 1_800_000;
  let endSlice = () => {};
  let isDone = false;
  const onSettled = () => {
    isDone = true;
    endSlice();
  };
  steps.then(onSettled, onSettled);
  for (let elapsedMs = 0; !isDone; elapsedMs += sliceMs) {
    if (elapsedMs >= stepsLimitMs) throw new Error(stepsTooLongMessage);
    const slice = new Promise<void>((resolve) => {
      endSlice = resolve;
    });
    const timer = cluster.clock.setTimer(sliceMs, endSlice);
    await cluster.finish(slice);
    timer.cancel();
  }
  return steps;
}

/** State shared by all steps that run on the same cluster. */
export interface StepsOptions {
  /** The injected faults, by the name given in `as`. */
  readonly faults?: Map<string, ActiveFault>;
  /** The scenario's etcd clients. */
  readonly programs?: EtcdPrograms;
  /** The scenario's calls to nodes. */
  readonly calls?: NodeCalls;
  /** The Lightning network. Undefined if the scenario has no peers. */
  readonly network?: ScenarioNetwork | undefined;
  /** Records what the steps did. */
  readonly log?: StepLog;
}

/** Runs the steps in order. Rejects with an error that names the step that failed. */
export async function runSteps(
  steps: readonly ScenarioStep[],
  cluster: Cluster,
  options: StepsOptions = {},
): Promise<void> {
  const {
    faults = new Map<string, ActiveFault>(),
    network,
    calls = new NodeCalls(cluster),
  } = options;
  const { programs = new EtcdPrograms(cluster), log = new StepLog() } = options;
  let afterSeq = 0;
  let lastDisruptionMs = cluster.clock.now();
  for (const [index, step] of steps.entries()) {
    try {
      if (step.after !== undefined) await cluster.clock.sleep(parseDuration(step.after) ?? 0);
      if (step.await !== undefined) {
        const timeoutMs =
          step.within === undefined ? defaultAwaitTimeoutMs : (parseDuration(step.within) ?? 0);
        afterSeq = (await waitFor(step.await, cluster, { afterSeq, timeoutMs })).seq;
      }
      const reason =
        explainNoOp(step, cluster, (name) => programs.has(name)) ?? explainAdminNoOp(steps, index);
      if (reason !== undefined) log.skipped.push({ step: index + 1, reason });
      const actionStartMs = cluster.clock.now();
      log.actionTimesMs.push(actionStartMs);
      const fault = await performActions(resolveLeader(step, steps, cluster), cluster, {
        faults,
        programs,
        calls,
      });
      if (isDisruptive(step) && reason === undefined) {
        log.disruptions.push({ step: index + 1, ...(fault && { fault }) });
        lastDisruptionMs = actionStartMs;
      }
      await performLightningActions(step, network);
      log.completed += 1;
      log.observedMs = cluster.clock.now() - lastDisruptionMs;
    } catch (error) {
      throw new Error(`step ${index + 1}: ${(error as Error).message}`);
    }
  }
}

/** Names the leader where a step says `lnd`. The process steps do that through `cluster.process`. */
function resolveLeader(
  step: ScenarioStep,
  steps: readonly ScenarioStep[],
  cluster: Cluster,
): ScenarioStep {
  if (steps.some(({ etcd }) => etcd?.by === clusterName)) return step;
  const { unlock, call, admin, inject } = step;
  return {
    ...step,
    ...(unlock && { unlock: cluster.node(unlock).name }),
    ...(call && { call: withLeaderName(call, cluster) }),
    ...(admin && { admin: withLeaderName(admin, cluster) }),
    ...(inject && { inject: withLeaderName(inject, cluster) }),
  };
}

/** Returns true if the step injects a fault or disturbs a process. */
export function isDisruptive(step: ScenarioStep): boolean {
  const { kill, terminate, stop, restart, pause, wipe, inject, moveLeader, admin } = step;
  if (admin !== undefined && !["addUser", "disarmAlarm"].includes(admin.action)) return true;
  return (
    (kill ?? terminate ?? stop ?? restart ?? pause ?? wipe ?? inject ?? moveLeader) !== undefined
  );
}

async function performLightningActions(
  { pay, mine }: ScenarioStep,
  network: ScenarioNetwork | undefined,
): Promise<void> {
  if (pay === undefined && mine === undefined) return;
  if (network === undefined) throw new Error("pay and mine need peers in the scenario");
  if (pay !== undefined) await network.pay(pay);
  if (mine !== undefined) network.mine(mine);
}

async function waitFor(
  pattern: EventPattern,
  { timeline, clock, nodes }: Cluster,
  { afterSeq, timeoutMs }: { readonly afterSeq: number; readonly timeoutMs: number },
): Promise<TimelineEvent> {
  const timeout = new AbortController();
  const timer = clock.setTimer(timeoutMs, () =>
    timeout.abort(
      new Error(`${describePattern(pattern)} did not happen within ${formatSeconds(timeoutMs)}`),
    ),
  );
  const predicate = (event: TimelineEvent) => {
    const leader = pattern["node"] === clusterName ? findLeader({ nodes }) : undefined;
    return (
      matches(event, pattern) ||
      (leader !== undefined && matches(event, { ...pattern, node: leader.name }))
    );
  };
  try {
    return await awaitEvent(timeline, predicate, { afterSeq, signal: timeout.signal });
  } finally {
    timer.cancel();
  }
}

/** Performs a step's actions. Returns the fault that it injected, if any. */
async function performActions(
  step: ScenarioStep,
  cluster: Cluster,
  { faults, programs, calls }: Required<Pick<StepsOptions, "faults" | "programs" | "calls">>,
): Promise<ActiveFault | undefined> {
  if (step.start !== undefined) await cluster.process(step.start).start();
  if (step.terminate !== undefined) await cluster.process(step.terminate).terminate();
  if (step.stop !== undefined) await cluster.process(step.stop).stop();
  if (step.restart !== undefined) await cluster.process(step.restart).restart();
  if (step.kill !== undefined && !programs.kill(step.kill)) {
    await cluster.process(step.kill).kill();
  }
  if (step.pause !== undefined && !programs.setPaused(step.pause, true)) {
    await cluster.process(step.pause).pause();
  }
  if (step.resume !== undefined && !programs.setPaused(step.resume, false)) {
    await cluster.process(step.resume).resume();
  }
  if (step.wipe !== undefined) await cluster.process(step.wipe).wipe();
  if (step.moveLeader !== undefined) await cluster.etcd.member(step.moveLeader).moveLeader();
  if (step.admin !== undefined) await cluster.administer(step.admin);
  if (step.unlock !== undefined) calls.send({ node: step.unlock, method: "UnlockWallet" });
  if (step.call !== undefined) calls.send(step.call);
  if (step.etcd !== undefined) programs.send(step.etcd);
  const injectedFault = step.inject && (await cluster.fault(step.inject as FaultSpec));
  if (injectedFault !== undefined) faults.set(step.as ?? injectedFault.id, injectedFault);
  if (step.undo !== undefined) {
    const fault = faults.get(step.undo);
    if (fault === undefined) throw new Error(`undo: there is no fault named ${step.undo}`);
    await fault.undo();
  }
  return injectedFault;
}
