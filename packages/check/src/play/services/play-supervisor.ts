import type { Lane } from "../../model/check-report.ts";
import { LaneRecorder } from "../lane-recorder.ts";
import { startIdleCluster } from "../start-idle-cluster.ts";
import { type SupervisedEnd, SupervisedNode, type SupervisorPlan } from "./supervised-node.ts";

/** What a supervisor did to a cluster of two nodes. */
export interface PlayedSupervisor {
  /** The healthy processes that it terminated. */
  readonly ends: readonly SupervisedEnd[];
  /** Number of nodes that it did not restart after an etcd outage. */
  readonly givenUp: number;
  readonly lanes: readonly Lane[];
}

const minute = 60_000;
/** The simulation does not wait for timeouts longer than this. */
const maxWaitMs = 12 * 60 * minute;

/**
 * Starts two nodes under a supervisor, waits past its longest timeout, and then stops etcd for two
 * minutes.
 */
export async function playSupervisor(plan: SupervisorPlan): Promise<PlayedSupervisor> {
  await using cluster = await startIdleCluster(2);
  const { clock } = cluster;
  const startMs = clock.now();
  const lanes = new LaneRecorder();
  const nodes = cluster.nodes.map((node) => new SupervisedNode(node, clock, plan));
  cluster.timeline.onEvent((event) => {
    const one = nodes.find(({ node }) => "node" in event && node.name === event.node);
    if (one === undefined) return;
    if (event.kind === "exited") one.ended(event.code);
    if (event.kind === "killed") one.ended(137);
    one.onStateChange();
    const label = one.node.isUp ? `${one.status}, ${one.node.state ?? "starting"}` : one.status;
    const tone = one.isGivenUp
      ? "bad"
      : one.node.isElected
        ? "good"
        : one.node.isUp
          ? "waiting"
          : "down";
    lanes.note(one.node.name, { atMs: clock.now(), label, tone });
  });
  for (const node of nodes) {
    node.start();
    await cluster.time.advance(1000);
  }
  const limits = [plan.startLimitMs, plan.watchdogMs].filter((ms) => ms <= maxWaitMs);
  await cluster.time.advance(Math.max(0, ...limits) + 2 * minute);
  const ends = nodes.flatMap((node) => node.ends);
  const wasGivenUp = nodes.filter(({ isGivenUp }) => isGivenUp).length;
  await cluster.etcd.stop();
  await cluster.time.advance(2 * minute);
  await cluster.etcd.start();
  await cluster.time.advance(10 * minute);
  const givenUp = nodes.filter(({ isGivenUp }) => isGivenUp).length - wasGivenUp;
  return { ends, givenUp, lanes: lanes.lanes(startMs, clock.now()) };
}
