import { proxyLimits } from "@leaderlab/check-model";
import { ignoreTimeout, poll, withTimeout } from "@leaderlab/clock";
import {
  awaitEvent,
  type ClusterNode,
  findLeader,
  isServing,
  type TimelineEvent,
} from "@leaderlab/cluster-core";
import { addInvoices, makeAppCalls } from "./app-traffic.ts";
import { ProxyError } from "./proxy-error.ts";
import { getRestEndpoint, labTimings, type ProxyLab } from "./proxy-lab.ts";
import { type RequestResult, requestTimeoutMs } from "./requests.ts";
import type { TrafficRecorder } from "./traffic-recorder.ts";

/** The input of a scenario: a cluster, and what the proxy's clients see. */
export interface ScenarioContext {
  readonly lab: ProxyLab;
  readonly observation: TrafficRecorder;
  /** The node that leads when the scenario begins. */
  readonly leader: ClusterNode;
  /** The last event of the timeline before the scenario. */
  readonly afterSeq: number;
  readonly signal?: AbortSignal | undefined;
}

export interface LabScenario {
  readonly title: string;
  /** Whether the first leader is replaced, so that its streams must end. */
  readonly closesStreams: boolean;
  readonly isSteady?: boolean;
  /** Divides the proxy's idle timeouts. If it is set, clients send no requests, so streams stay idle. */
  readonly idleScale?: number;
  /**
   * How long the successor would have waited for the old leader's lease, which the scenario revokes
   * instead. The proxy gets that much more time. Default: 0.
   */
  readonly skippedMs?: number;
  /** How long a node stays down after it has exited. Default: `defaultRestartMs`. */
  readonly restartMs?: number;
  /** The scenario that must have been played on the same cluster just before. Default: none. */
  readonly follows?: "kill";
  run(context: ScenarioContext): Promise<void>;
}

export const defaultRestartMs = 500;

/** How long a scenario waits for an expected event. Generous, to allow for a busy machine. */
const eventTimeoutMs = 30_000;
/** How long two nodes lead in the partition. Most health checks run at least once in that time. */
const splitBrainMs = 2500;
const steadyMs = 5000;
/** This many responses in a row from the new leader end a failover. */
const settledResponses = 6;
const skippedMs = labTimings.ttlSeconds * 1000;

/** The scenarios, by name. */
export const labScenarios = {
  steady: { title: "steady state", closesStreams: false, isSteady: true, run: sendAppTraffic },
  idle: {
    title: "streams that are silent for an hour",
    closesStreams: false,
    isSteady: true,
    // An idle timeout of one hour becomes 6 s.
    idleScale: 600,
    run: ({ lab, signal }) => lab.clock.sleep(6500, signal),
  },
  graceful: {
    title: "failover by a graceful stop",
    closesStreams: true,
    async run(context) {
      await context.leader.stop();
      await waitUntilSettled(context);
    },
  },
  kill: {
    title: "failover by kill -9",
    closesStreams: true,
    skippedMs,
    async run(context) {
      await expireLeaseAfter(context.lab, context.leader, async () => {
        await context.leader.kill();
        // On a busy proxy, a request finds the dead node before a health check does.
        context.observation.sendNow();
      });
      await waitUntilSettled(context);
    },
  },
  freeze: {
    title: "SIGSTOP of the leader, then SIGCONT",
    closesStreams: true,
    skippedMs,
    async run(context) {
      await expireLeaseAfter(context.lab, context.leader, () => context.leader.pause());
      await waitForClientsToLeave(context);
      await context.leader.resume();
      await waitForSteadyRouting(context);
    },
  },
  partition: {
    title: "leader cut off from etcd: two leaders",
    closesStreams: false,
    async run(context) {
      const { lab, leader, signal } = context;
      const link = `${leader.name}:etcd`;
      const partition = await expireLeaseAfter(lab, leader, () =>
        lab.cluster.fault({ kind: "blackhole", link }),
      );
      await waitForNextLeader(context);
      await lab.clock.sleep(splitBrainMs, signal);
      await partition.undo();
      await waitUntilSettled(context);
    },
  },
  etcdOutage: {
    title: "etcd down and the leader killed: no leader",
    closesStreams: true,
    skippedMs,
    // Requests may reach a standby for a while once the old leader has restarted as one. Keeping it
    // down for longer shows whether a proxy without a leader sends requests to the other standbys.
    restartMs: 2000,
    async run(context) {
      const { lab, leader, signal } = context;
      await expireLeaseAfter(lab, leader, async () => {
        await lab.cluster.etcd.stop();
        await leader.kill();
        // Shorter than the TTL, so that standbys keep their positions in the election queue.
        await lab.clock.sleep(1500, signal);
        await lab.cluster.etcd.start();
      });
      await waitUntilSettled(context);
    },
  },
  rolling: {
    title: "rolling restart",
    closesStreams: true,
    async run(context) {
      const { lab, leader } = context;
      // Like a StatefulSet: highest ordinal first, and the next once that one is running again.
      for (const standby of lab.cluster.nodes.filter((node) => node !== leader).toReversed()) {
        // A standby does not resign, so its old key would delay the failover.
        await expireLeaseAfter(lab, standby, () => standby.stop());
        await waitForRestart(context, standby.name);
      }
      await leader.stop();
      await waitUntilSettled(context);
    },
  },
  failback: {
    title: "failback: a former leader leads again",
    closesStreams: true,
    follows: "kill",
    async run(context) {
      const { lab, leader } = context;
      const former = lab.cluster.timeline.events.findLast(
        (event) => event.kind === "killed" && event.node !== leader.name,
      );
      // The other standbys restart, which puts the former leader at the head of the election queue.
      const others = lab.cluster.nodes.filter(
        (node) => node !== leader && !(former?.kind === "killed" && former.node === node.name),
      );
      await Promise.all(others.map((node) => expireLeaseAfter(lab, node, () => node.stop())));
      await leader.stop();
      await waitUntilSettled(context);
      for (const { name } of others) await waitForRestart(context, name);
    },
  },
} as const satisfies { readonly [name: string]: LabScenario };

/** Replaces `idle` for a proxy whose timeouts cannot be scaled. It outlasts the common default of 60 s. */
export const idleMinute: LabScenario = {
  ...labScenarios.idle,
  title: "streams that are silent for a minute",
  run: ({ lab, signal }) => lab.clock.sleep(65_000, signal),
};

export type LabScenarioName = keyof typeof labScenarios;

/** The names of all proxy scenarios. */
export const labScenarioNames = Object.keys(labScenarios) as readonly LabScenarioName[];

/** The scenarios that need no second node. */
export const trafficScenarioNames: readonly LabScenarioName[] = ["steady", "idle"];

/** Throws for an unknown scenario, and for an empty list, which would pass without testing anything. */
export function validateScenarios(names: readonly string[]): void {
  const unknown = names.find((name) => !Object.hasOwn(labScenarios, name));
  if (names.length > 0 && unknown === undefined) return;
  const problem = unknown === undefined ? "scenarios is empty" : `unknown scenario "${unknown}"`;
  throw new ProxyError(`${problem}; choose from ${labScenarioNames.join(", ")}`);
}

/** Returns the serving node, once any failover has finished. Rejects with a ProxyError on timeout. */
export async function waitForLeader({ cluster, clock }: ProxyLab, signal?: AbortSignal) {
  const isLeaderServing = () => isServing(findLeader(cluster));
  if (await poll(clock, isLeaderServing, { timeoutMs: eventTimeoutMs, signal }))
    return cluster.node("lnd");
  throw new ProxyError("no node of the lab serves");
}

async function sendAppTraffic({ lab, observation, leader, signal }: ScenarioContext) {
  const { clock } = lab;
  await addInvoices({ protocol: "rest", endpoint: getRestEndpoint(lab, leader), clock, signal });
  const addedMs = clock.now();
  await observation.until(() => true, { timeoutMs: requestTimeoutMs, signal });
  // Any other response fails the scenario. The calls would then only time out, or reach a real node.
  if (await observation.until(({ kind }) => kind === "leader", { timeoutMs: steadyMs, signal }))
    for (const target of observation.targets)
      observation.appCalls.push(...(await makeAppCalls(target, lab.seenCalls)));
  await clock.sleep(Math.max(0, addedMs + steadyMs - clock.now()), signal);
}

/** Injects a fault, and then revokes a node's lease instead of waiting for it to expire. */
async function expireLeaseAfter<T>(lab: ProxyLab, node: ClusterNode, fault: () => Promise<T>) {
  const { leaseId } = node;
  const result = await fault();
  // If the node has already restarted, this would revoke its new lease. Let the old one expire then.
  if (node.leaseId === leaseId)
    await lab.cluster.administer({ action: "revokeLease", node: node.name }).catch(() => {});
  return result;
}

/** Waits for an event. A timeout is ignored here, because the verdict reports it. */
function waitForEvent(
  { lab, afterSeq, signal }: ScenarioContext,
  predicate: (event: TimelineEvent) => boolean,
) {
  const wait = (timeout: AbortSignal) =>
    awaitEvent(lab.cluster.timeline, predicate, { signal: timeout, afterSeq });
  return withTimeout(lab.clock, eventTimeoutMs, wait, { signal }).catch(ignoreTimeout);
}

const waitForNextLeader = (context: ScenarioContext) =>
  waitForEvent(
    context,
    (event) =>
      event.kind === "state" &&
      event.state === "SERVER_ACTIVE" &&
      event.node !== context.leader.name,
  );

/** Waits until a node that the scenario has ended is a candidate again. */
const waitForRestart = (context: ScenarioContext, name: string) =>
  waitForEvent(context, (event) => event.kind === "queued" && event.node === name);

const isFromSuccessor = ({ leader }: ScenarioContext, { node }: RequestResult) =>
  node !== undefined && node !== leader.name;

/** Waits until clients have reached the new leader, and their streams to the old one have ended. */
async function waitForClientsToLeave(context: ScenarioContext): Promise<void> {
  const { lab, observation, signal } = context;
  await waitForNextLeader(context);
  const leaseEndMs = lab.clock.now() + skippedMs;
  await observation.until((response) => isFromSuccessor(context, response), {
    timeoutMs: skippedMs + proxyLimits.reachMs + 2000,
    signal,
  });
  const haveEnded = () =>
    observation.streams.every(({ messageCount, endedMs }) => !messageCount || endedMs);
  const timeoutMs = Math.max(0, leaseEndMs - lab.clock.now()) + proxyLimits.closeStreamsMs;
  await poll(lab.clock, haveEnded, { timeoutMs, signal });
}

/** Waits until the old leader is a standby, and only the new one responds. */
async function waitForSteadyRouting(context: ScenarioContext): Promise<void> {
  const { lab, observation, leader, signal } = context;
  await waitForRestart(context, leader.name);
  const sinceMs = lab.clock.now();
  await observation.until(
    (response) => response.fromMs >= sinceMs && isFromSuccessor(context, response),
    { count: settledResponses, timeoutMs: proxyLimits.reachMs, signal },
  );
}

async function waitUntilSettled(context: ScenarioContext): Promise<void> {
  await waitForClientsToLeave(context);
  await waitForSteadyRouting(context);
}
