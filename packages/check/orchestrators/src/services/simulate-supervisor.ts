import type { Lane } from "@leaderlab/check-model";
import { readLeaderSettings } from "@leaderlab/lnd-node/leader-settings";
import { latestRelease } from "@leaderlab/lnd-node/release";
import { noticeMs } from "@leaderlab/lnd-timing";
import { LaneRecorder } from "../common/lane-recorder.ts";
import { startIdleCluster } from "../common/start-idle-cluster.ts";
import { SupervisedNode, type SupervisorPlan, type Termination } from "./supervised-node.ts";

/** What a supervisor did to a cluster of two nodes. */
export interface SupervisorResult {
  readonly terminations: readonly Termination[];
  readonly abandonedNodes: number;
  readonly lanes: readonly Lane[];
}

const minute = 60_000;
/** The simulation does not wait for timeouts longer than this. */
const maxWaitMs = 12 * 60 * minute;

/**
 * Starts two nodes under a supervisor, waits past its longest timeout, and then stops etcd until
 * the leader has had time to notice.
 */
export async function simulateSupervisor(plan: SupervisorPlan): Promise<SupervisorResult> {
  const { lndFlags = [] } = plan;
  await using cluster = await startIdleCluster(2, 1, () => lndFlags);
  const { clock } = cluster;
  const startMs = clock.now();
  const lanes = new LaneRecorder();
  const nodes = cluster.nodes.map((node) => new SupervisedNode(node, clock, plan));
  cluster.timeline.onEvent((event) => {
    const supervised = nodes.find(({ node }) => "node" in event && node.name === event.node);
    if (supervised === undefined) return;
    if (event.kind === "exited") supervised.onExit(event.code);
    if (event.kind === "killed") supervised.onExit(sigkillExitCode);
    supervised.onStateChange();
    const label = supervised.node.isUp
      ? `${supervised.status}, ${supervised.node.state ?? "starting"}`
      : supervised.status;
    const tone = pickTone(supervised);
    lanes.note(supervised.node.name, { atMs: clock.now(), label, tone });
  });
  for (const node of nodes) {
    node.start();
    await cluster.time.advance(1000);
  }
  const limits = [plan.startLimitMs, plan.watchdogMs].filter((ms) => ms <= maxWaitMs);
  await cluster.time.advance(Math.max(0, ...limits) + 2 * minute);
  const terminations = nodes.flatMap((node) => node.terminations);
  const abandonedBeforeOutage = nodes.filter(({ isAbandoned }) => isAbandoned).length;
  await cluster.etcd.stop();
  await cluster.time.advance(Math.max(0, getOutageMs(lndFlags)));
  await cluster.etcd.start();
  await cluster.time.advance(10 * minute);
  const abandonedNodes =
    nodes.filter(({ isAbandoned }) => isAbandoned).length - abandonedBeforeOutage;
  return { terminations, abandonedNodes, lanes: lanes.lanes(startMs, clock.now()) };
}

/** Returns the length of an outage that makes the leader's health check fail: at least two minutes. */
function getOutageMs(lndFlags: readonly string[]): number {
  const options = Object.fromEntries(lndFlags.map((flag) => flag.slice(2).split("=")));
  const untilExitMs = noticeMs(readLeaderSettings(undefined, options, latestRelease)) + minute / 2;
  // A leader without a health check never notices.
  return untilExitMs <= maxWaitMs ? Math.max(2 * minute, untilExitMs) : 2 * minute;
}

/** A process that a signal has ended is reported as 128 plus the signal's number. */
const sigkillExitCode = 137;

function pickTone({ isAbandoned, node }: SupervisedNode) {
  if (isAbandoned) return "bad";
  if (node.isElected) return "good";
  return node.isUp ? "waiting" : "down";
}
