import { createChainNetwork } from "@leaderlab/lnd-sim";
import { EtcdPrograms } from "../clients/etcd-programs.ts";
import type { Cluster } from "../cluster/running-cluster.ts";
import type { AnyClusterOptions } from "../cluster/start-cluster.ts";
import type { ActiveFault } from "../faults/active-fault.ts";
import type { FaultSpec } from "../faults/fault-table.ts";
import { supervise } from "../simulation/play-schedule.ts";
import { parseSpan } from "../time/parse-span.ts";
import { awaitEvent } from "../timeline/await-event.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";
import {
  describePattern,
  type ExpectationResult,
  judgeExpectations,
  judgeInvariants,
  matches,
  walletStates,
} from "./judge-expectation.ts";
import type { EventPattern, Scenario, ScenarioStep } from "./scenario.ts";
import { startClients } from "./scenario-clients.ts";
import { ScenarioNetwork } from "./scenario-network.ts";

/** The result of a scenario. */
export interface ScenarioOutcome {
  readonly verdicts: readonly ExpectationResult[];
  readonly holds: boolean;
}

const defaultAwaitTimeoutMs = 120_000;

/** Returns the cluster options that a scenario needs, for either runtime. */
export function scenarioCluster(scenario: Scenario): AnyClusterOptions {
  const { healthCheck = {}, lnd = {}, wrongPassword = [] } = scenario;
  const check = Object.entries(healthCheck).map(
    ([field, value]) => `--healthcheck.leader.${field}=${value}`,
  );
  const nodeName = (index: number) => `lnd-${index + 1}`;
  return {
    nodes: scenario.nodes,
    sessionTtlSeconds: Math.round((parseSpan(scenario.ttl) ?? 0) / 1000),
    startsNodes: scenario.startsNodes,
    ...(scenario.etcdMembers !== undefined && { etcdMembers: scenario.etcdMembers }),
    ...(scenario.proxy && { proxy: { timings: { checkIntervalMs: 2000 } } }),
    lndFlags: (index) => [...check, ...(lnd["*"] ?? []), ...(lnd[nodeName(index)] ?? [])],
    ...(scenario.peers.length > 0 && { createLightning: createChainNetwork }),
    hosts: (index) =>
      wrongPassword.includes(nodeName(index)) ? { unlockPassword: "mistyped" } : {},
  };
}

/** Runs a scenario on a cluster, and checks its expectations. The cluster keeps running. */
export async function runScenario(
  scenario: Scenario,
  cluster: Cluster,
  { slackMs = 0 }: { readonly slackMs?: number } = {},
): Promise<ScenarioOutcome> {
  const events: TimelineEvent[] = [...cluster.timeline.events];
  const unsubscribe = cluster.timeline.onEvent((event) => events.push(event));
  const stopSupervising = scenario.supervised ? supervise(cluster) : () => {};
  const stopClients = startClients(scenario, cluster);
  const programs = new EtcdPrograms(cluster);
  const verdicts: ExpectationResult[] = [];
  try {
    const network = await cluster.finish(ScenarioNetwork.open(scenario, cluster));
    await cluster.finish(runSteps(scenario.steps, cluster, { network, programs }));
  } catch (error) {
    verdicts.push({ expectation: "every step can be done", problem: (error as Error).message });
  }
  stopClients();
  programs.close();
  stopSupervising();
  unsubscribe();
  const record = { events, states: walletStates(cluster.nodes), slackMs };
  verdicts.push(...judgeExpectations(scenario.expect, record));
  verdicts.push(judgeInvariants(events));
  return { verdicts, holds: verdicts.every((verdict) => verdict.problem === undefined) };
}

/** State shared by all steps that run on the same cluster. */
export interface StepsOptions {
  /** The injected faults, by the name given in `as`. */
  readonly faults?: Map<string, ActiveFault>;
  /** The scenario's etcd clients. */
  readonly programs?: EtcdPrograms;
  /** The Lightning network. Undefined if the scenario has no peers. */
  readonly network?: ScenarioNetwork | undefined;
}

/** Runs the steps in order. Rejects with an error that names the step that failed. */
export async function runSteps(
  steps: readonly ScenarioStep[],
  cluster: Cluster,
  options: StepsOptions = {},
): Promise<void> {
  const { faults = new Map<string, ActiveFault>(), network } = options;
  const { programs = new EtcdPrograms(cluster) } = options;
  let afterSeq = 0;
  for (const [index, step] of steps.entries()) {
    try {
      if (step.after !== undefined) await cluster.clock.sleep(parseSpan(step.after) ?? 0);
      if (step.await !== undefined) {
        const timeoutMs =
          step.within === undefined ? defaultAwaitTimeoutMs : (parseSpan(step.within) ?? 0);
        afterSeq = (await waitFor(step.await, cluster, { afterSeq, timeoutMs })).seq;
      }
      await act(step, cluster, { faults, programs });
      await useNetwork(step, network);
    } catch (error) {
      throw new Error(`step ${index + 1}: ${(error as Error).message}`);
    }
  }
}

async function useNetwork(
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
  { timeline, clock }: Cluster,
  { afterSeq, timeoutMs }: { readonly afterSeq: number; readonly timeoutMs: number },
): Promise<TimelineEvent> {
  const timeout = new AbortController();
  const timer = clock.setTimer(timeoutMs, () =>
    timeout.abort(
      new Error(`${describePattern(pattern)} did not happen within ${timeoutMs / 1000} s`),
    ),
  );
  const predicate = (event: TimelineEvent) => matches(event, pattern);
  try {
    return await awaitEvent(timeline, predicate, { afterSeq, signal: timeout.signal });
  } finally {
    timer.cancel();
  }
}

async function act(
  step: ScenarioStep,
  cluster: Cluster,
  { faults, programs }: Required<Pick<StepsOptions, "faults" | "programs">>,
): Promise<void> {
  if (step.start !== undefined) await cluster.process(step.start).start();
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
  if (step.moveLeader !== undefined) await cluster.etcd.member(step.moveLeader).moveLeader();
  if (step.etcd !== undefined) programs.ask(step.etcd);
  if (step.inject !== undefined) {
    const fault = await cluster.inject(step.inject as FaultSpec);
    faults.set(step.as ?? fault.id, fault);
  }
  if (step.undo !== undefined) {
    const fault = faults.get(step.undo);
    if (fault === undefined) throw new Error(`undo: there is no fault named ${step.undo}`);
    await fault.undo();
  }
}
