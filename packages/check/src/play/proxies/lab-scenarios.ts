import { awaitEvent, type Cluster, type TimelineEvent } from "@leaderlab/cluster";
import type { Observation } from "./observation.ts";
import type { ProxyLab } from "./proxy-lab.ts";
import { proxyLimits } from "./proxy-limits.ts";
import { ProxyProblem } from "./proxy-problem.ts";
import { within } from "./within.ts";

/** What a scenario works with: a cluster, and the observations of each proxy's clients. */
export interface ScenarioStage {
  readonly lab: ProxyLab;
  readonly seen: readonly Observation[];
}

/** A scenario for a cluster behind a proxy. */
export interface LabScenario {
  readonly title: string;
  /** Whether the first leader is replaced, so that its streams must end. */
  readonly cutsStreams: boolean;
  /** Whether the scenario has no failure at all. */
  readonly isSteady?: boolean;
  /** Set when clients send no requests, so that streams stay idle: a proxy's idle times are divided by this. */
  readonly idleScale?: number;
  run(stage: ScenarioStage): Promise<void>;
}

/** How long a scenario waits for an event that must come; longer than it takes on a busy machine. */
const patienceMs = 30_000;
/** How long an overlap, or a time without a leader, is observed. */
const lookMs = 2500;

/** The scenarios, by name. */
export const labScenarios = {
  steady: {
    title: "steady state",
    cutsStreams: false,
    isSteady: true,
    run: ({ lab }) => lab.clock.sleep(4000),
  },
  idle: {
    title: "streams that are silent for an hour",
    cutsStreams: false,
    isSteady: true,
    // Idle limits are divided by 600: one of an hour becomes 6 s.
    idleScale: 600,
    run: ({ lab }) => lab.clock.sleep(5500),
  },
  graceful: {
    title: "failover by a graceful stop",
    cutsStreams: true,
    async run({ lab, seen }) {
      const first = await leaderOf(lab);
      await first.stop();
      await reachNext(lab, seen, first.name);
      await untilStarted(lab, first.name);
      await lab.clock.sleep(lookMs);
    },
  },
  kill: {
    title: "failover by kill -9",
    cutsStreams: true,
    async run({ lab, seen }) {
      const first = await leaderOf(lab);
      await first.kill();
      await untilStarted(lab, first.name);
      await reachNext(lab, seen, first.name);
      await lab.clock.sleep(lookMs);
    },
  },
  freeze: {
    title: "SIGSTOP of the leader, then SIGCONT",
    cutsStreams: true,
    async run({ lab, seen }) {
      const first = await leaderOf(lab);
      await first.pause();
      await reachNext(lab, seen, first.name);
      await untilCut(lab, seen);
      await lab.clock.sleep(lookMs);
      await first.resume();
      await untilStarted(lab, first.name);
      await lab.clock.sleep(lookMs / 2);
    },
  },
  partition: {
    title: "leader cut off from etcd: two leaders",
    cutsStreams: false,
    async run({ lab, seen }) {
      const first = await leaderOf(lab);
      const cut = await lab.cluster.inject({ kind: "blackhole", link: `${first.name}:etcd` });
      await awaitNext(lab, first.name);
      await lab.clock.sleep(lookMs);
      await cut.undo();
      await untilStarted(lab, first.name);
      await reachNext(lab, seen, first.name);
      await lab.clock.sleep(lookMs / 2);
    },
  },
  etcdOutage: {
    title: "etcd down and the leader killed: no leader",
    cutsStreams: true,
    async run({ lab, seen }) {
      const { cluster, clock } = lab;
      const first = await leaderOf(lab);
      await cluster.etcd.stop();
      await first.kill();
      // Less than the TTL, so that waiting nodes keep their places in the queue.
      await clock.sleep(1500);
      await cluster.etcd.start();
      await reachNext(lab, seen, first.name);
      await clock.sleep(lookMs / 2);
    },
  },
  rolling: {
    title: "rolling restart",
    cutsStreams: true,
    async run({ lab, seen }) {
      const first = await leaderOf(lab);
      // Like a StatefulSet: the last one first, and the next once that one runs again.
      for (const node of lab.cluster.nodes.toReversed()) {
        const afterSeq = lastSeq(lab.cluster);
        await node.stop();
        await untilStarted(lab, node.name, afterSeq);
      }
      await reachNext(lab, seen, first.name);
      await lab.clock.sleep(lookMs / 2);
    },
  },
} as const satisfies { readonly [name: string]: LabScenario };

/** The name of a scenario. */
export type LabScenarioName = keyof typeof labScenarios;

/** All of them. */
export const labScenarioNames = Object.keys(labScenarios) as readonly LabScenarioName[];

/** Throws for an unknown scenario, and for an empty list, which would pass without testing anything. */
export function validateScenarios(names: readonly string[]): void {
  const unknown = names.find((name) => !Object.hasOwn(labScenarios, name));
  if (names.length > 0 && unknown === undefined) return;
  const problem = unknown === undefined ? "scenarios is empty" : `unknown scenario "${unknown}"`;
  throw new ProxyProblem(`${problem}; choose from ${labScenarioNames.join(", ")}`);
}

/** The node that serves; waits for one, should the leader have changed just now. Rejects with a ProxyProblem. */
async function leaderOf({ cluster, clock }: ProxyLab) {
  const untilMs = clock.now() + patienceMs;
  for (;;) {
    const found = cluster.nodes.find(({ state }) => state === "SERVER_ACTIVE");
    if (found !== undefined) return found;
    if (clock.now() > untilMs) throw new ProxyProblem("no node of the lab serves");
    await clock.sleep(50);
  }
}

function lastSeq({ timeline }: Cluster): number {
  return timeline.events.at(-1)?.seq ?? 0;
}

/** Whether a node other than this one has reached SERVER_ACTIVE. */
function servesInsteadOf(name: string) {
  return (event: TimelineEvent) =>
    event.kind === "state" && event.state === "SERVER_ACTIVE" && event.node !== name;
}

/**
 * Waits until another node serves. If none does within the limit, the scenario continues and its requirements report
 * it.
 */
async function awaitNext(lab: ProxyLab, name: string): Promise<void> {
  await within(lab.clock, patienceMs, (signal) =>
    awaitEvent(lab.cluster.timeline, servesInsteadOf(name), { signal }),
  );
}

/** Waits until another node serves and clients have reached it. */
async function reachNext(lab: ProxyLab, seen: readonly Observation[], name: string): Promise<void> {
  await awaitNext(lab, name);
  const isOther = ({ node }: { node: string | undefined }) => node !== undefined && node !== name;
  await Promise.all(
    seen.map((one) => one.until(isOther, { sinceMs: one.beganMs, limitMs: 10_000 })),
  );
}

/** Waits until every stream has ended, for at most as long as a proxy may need to notice. */
async function untilCut({ clock }: ProxyLab, seen: readonly Observation[]): Promise<void> {
  const untilMs = clock.now() + proxyLimits.cutMs;
  const isOpen = () =>
    seen.some(({ streams }) => streams.some(({ endedMs }) => endedMs === undefined));
  while (isOpen() && clock.now() < untilMs) await clock.sleep(100);
}

/** Waits until the supervisor has started a node again. */
async function untilStarted(lab: ProxyLab, name: string, afterSeq?: number): Promise<void> {
  const ends = ({ kind }: TimelineEvent) => kind === "exited" || kind === "killed";
  const { timeline } = lab.cluster;
  await within(lab.clock, patienceMs, async (signal) => {
    const gone = await awaitEvent(
      timeline,
      (event) => ends(event) && "node" in event && event.node === name,
      {
        signal,
        afterSeq: afterSeq ?? 0,
      },
    );
    await awaitEvent(timeline, (event) => event.kind === "nodeStarted" && event.node === name, {
      signal,
      afterSeq: gone.seq,
    });
  });
}
