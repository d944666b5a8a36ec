import { ignoreTimeout, poll, withTimeout } from "@leaderlab/clock";
import {
  awaitEvent,
  type Cluster,
  findLeader,
  isServing,
  type TimelineEvent,
} from "@leaderlab/lnd-cluster";
import { ProxyError } from "./proxy-error.ts";
import type { ProxyLab } from "./proxy-lab.ts";
import { proxyLimits } from "./proxy-limits.ts";
import type { TrafficRecorder } from "./traffic-recorder.ts";

/** The input of a scenario: a cluster, and the observations of each proxy's clients. */
export interface ScenarioContext {
  readonly lab: ProxyLab;
  readonly observations: readonly TrafficRecorder[];
}

export interface LabScenario {
  readonly title: string;
  /** Whether the first leader is replaced, so that its streams must end. */
  readonly closesStreams: boolean;
  readonly isSteady?: boolean;
  /** Divides the proxy's idle timeouts. If it is set, clients send no requests, so streams stay idle. */
  readonly idleScale?: number;
  run(context: ScenarioContext): Promise<void>;
}

/** How long a scenario waits for an expected event. Generous, to allow for a busy machine. */
const eventTimeoutMs = 30_000;
const observeMs = 2500;

/** The scenarios, by name. */
export const labScenarios = {
  steady: {
    title: "steady state",
    closesStreams: false,
    isSteady: true,
    run: ({ lab }) => lab.clock.sleep(4000),
  },
  idle: {
    title: "streams that are silent for an hour",
    closesStreams: false,
    isSteady: true,
    // An idle timeout of one hour becomes 6 s.
    idleScale: 600,
    run: ({ lab }) => lab.clock.sleep(5500),
  },
  graceful: {
    title: "failover by a graceful stop",
    closesStreams: true,
    async run({ lab, observations }) {
      const firstLeader = await waitForLeader(lab);
      await firstLeader.stop();
      await waitForClientsToFailOver(lab, observations, firstLeader.name);
      await waitForRestart(lab, firstLeader.name);
      await lab.clock.sleep(observeMs);
    },
  },
  kill: {
    title: "failover by kill -9",
    closesStreams: true,
    async run({ lab, observations }) {
      const firstLeader = await waitForLeader(lab);
      await firstLeader.kill();
      await waitForRestart(lab, firstLeader.name);
      await waitForClientsToFailOver(lab, observations, firstLeader.name);
      await lab.clock.sleep(observeMs);
    },
  },
  freeze: {
    title: "SIGSTOP of the leader, then SIGCONT",
    closesStreams: true,
    async run({ lab, observations }) {
      const firstLeader = await waitForLeader(lab);
      await firstLeader.pause();
      await waitForClientsToFailOver(lab, observations, firstLeader.name);
      await waitForStreamsToClose(lab, observations);
      await lab.clock.sleep(observeMs);
      await firstLeader.resume();
      await waitForRestart(lab, firstLeader.name);
      await lab.clock.sleep(observeMs / 2);
    },
  },
  partition: {
    title: "leader cut off from etcd: two leaders",
    closesStreams: false,
    async run({ lab, observations }) {
      const firstLeader = await waitForLeader(lab);
      const partitionFault = await lab.cluster.fault({
        kind: "blackhole",
        link: `${firstLeader.name}:etcd`,
      });
      await waitForNextLeader(lab, firstLeader.name);
      await lab.clock.sleep(observeMs);
      await partitionFault.undo();
      await waitForRestart(lab, firstLeader.name);
      await waitForClientsToFailOver(lab, observations, firstLeader.name);
      await lab.clock.sleep(observeMs / 2);
    },
  },
  etcdOutage: {
    title: "etcd down and the leader killed: no leader",
    closesStreams: true,
    async run({ lab, observations }) {
      const { cluster, clock } = lab;
      const firstLeader = await waitForLeader(lab);
      await cluster.etcd.stop();
      await firstLeader.kill();
      // Shorter than the TTL, so that standbys keep their positions in the election queue.
      await clock.sleep(1500);
      await cluster.etcd.start();
      await waitForClientsToFailOver(lab, observations, firstLeader.name);
      await clock.sleep(observeMs / 2);
    },
  },
  rolling: {
    title: "rolling restart",
    closesStreams: true,
    async run({ lab, observations }) {
      const firstLeader = await waitForLeader(lab);
      // Like a StatefulSet: highest ordinal first, and the next once that one is running again.
      for (const node of lab.cluster.nodes.toReversed()) {
        const afterSeq = lastSeq(lab.cluster);
        await node.stop();
        await waitForRestart(lab, node.name, afterSeq);
      }
      await waitForClientsToFailOver(lab, observations, firstLeader.name);
      await lab.clock.sleep(observeMs / 2);
    },
  },
} as const satisfies { readonly [name: string]: LabScenario };

export type LabScenarioName = keyof typeof labScenarios;

/** The names of all proxy scenarios. */
export const labScenarioNames = Object.keys(labScenarios) as readonly LabScenarioName[];

/** Throws for an unknown scenario, and for an empty list, which would pass without testing anything. */
export function validateScenarios(names: readonly string[]): void {
  const unknown = names.find((name) => !Object.hasOwn(labScenarios, name));
  if (names.length > 0 && unknown === undefined) return;
  const problem = unknown === undefined ? "scenarios is empty" : `unknown scenario "${unknown}"`;
  throw new ProxyError(`${problem}; choose from ${labScenarioNames.join(", ")}`);
}

/** Returns the serving node, once any failover has finished. Rejects with a ProxyError on timeout. */
async function waitForLeader({ cluster, clock }: ProxyLab) {
  const isLeaderServing = () => isServing(findLeader(cluster));
  if (await poll(clock, isLeaderServing, { timeoutMs: eventTimeoutMs })) return cluster.node("lnd");
  throw new ProxyError("no node of the lab serves");
}

function lastSeq({ timeline }: Cluster): number {
  return timeline.events.at(-1)?.seq ?? 0;
}

/** Waits until another node serves. A timeout is ignored here, because the verdict reports it. */
async function waitForNextLeader(lab: ProxyLab, name: string): Promise<void> {
  const isOtherNodeServing = (event: TimelineEvent) =>
    event.kind === "state" && event.state === "SERVER_ACTIVE" && event.node !== name;
  await withTimeout(lab.clock, eventTimeoutMs, (signal) =>
    awaitEvent(lab.cluster.timeline, isOtherNodeServing, { signal }),
  ).catch(ignoreTimeout);
}

async function waitForClientsToFailOver(
  lab: ProxyLab,
  observations: readonly TrafficRecorder[],
  name: string,
): Promise<void> {
  await waitForNextLeader(lab, name);
  const isFromOtherNode = ({ node }: { node: string | undefined }) =>
    node !== undefined && node !== name;
  await Promise.all(
    observations.map((observation) =>
      observation.until(isFromOtherNode, { sinceMs: observation.startMs, limitMs: 10_000 }),
    ),
  );
}

async function waitForStreamsToClose(
  { clock }: ProxyLab,
  observations: readonly TrafficRecorder[],
): Promise<void> {
  const haveEnded = () =>
    observations.every(({ streams }) => streams.every(({ endedMs }) => endedMs !== undefined));
  await poll(clock, haveEnded, { timeoutMs: proxyLimits.closeStreamsMs });
}

async function waitForRestart(lab: ProxyLab, name: string, afterSeq = 0): Promise<void> {
  const isExit = (event: TimelineEvent) =>
    (event.kind === "exited" || event.kind === "killed") && event.node === name;
  const isStart = (event: TimelineEvent) => event.kind === "nodeStarted" && event.node === name;
  const { timeline } = lab.cluster;
  await withTimeout(lab.clock, eventTimeoutMs, async (signal) => {
    const exit = await awaitEvent(timeline, isExit, { signal, afterSeq });
    await awaitEvent(timeline, isStart, { signal, afterSeq: exit.seq });
  }).catch(ignoreTimeout);
}
