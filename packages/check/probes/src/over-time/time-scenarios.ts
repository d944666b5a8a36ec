import { type ClusterPlan, freezeScenario, getSessionTtl } from "@leaderlab/check-model";
import type { ControlPlane } from "@leaderlab/check-orchestrators";
import type { ClusterNode } from "@leaderlab/cluster-core";

/** A sequence of events to run a container's probes through. */
export interface TimeScenario {
  readonly name: string;
  readonly about: string;
  readonly hasFailover: boolean;
  /** Whether no fault occurs. A watchdog would then only poll, which is slow to simulate. */
  readonly isUneventful?: boolean;
  /** Runs the scenario on a settled cluster, and advances the clock to the end of the observation. */
  run(controlPlane: ControlPlane, leader: ClusterNode): Promise<void>;
}

const second = 1000;
const minute = 60 * second;

/** All probe scenarios. Each fault outlasts the session TTL, which is 90 s by default. */
export const timeScenarios: readonly TimeScenario[] = [
  {
    name: "graceful stop",
    about: "The leader gets SIGTERM and resigns.",
    hasFailover: true,
    async run(controlPlane, leader) {
      void leader.stop().catch(() => {});
      await controlPlane.advance(5 * minute);
    },
  },
  {
    name: "kill",
    about: "The leader gets SIGKILL: its session has to expire.",
    hasFailover: true,
    async run(controlPlane, leader) {
      await leader.kill();
      await controlPlane.advance(5 * minute);
    },
  },
  {
    name: "partition",
    about:
      "The leader is cut off from etcd for five minutes, and keeps serving until its check notices.",
    hasFailover: true,
    async run(controlPlane, leader) {
      const link = `${leader.name}:etcd` as const;
      const fault = await controlPlane.cluster.fault({ kind: "blackhole", link });
      await controlPlane.advance(5 * minute + getExtraTtlMs(controlPlane.plan));
      await fault.undo();
      await controlPlane.advance(3 * minute);
    },
  },
  {
    name: freezeScenario,
    about:
      "The leader is paused for two and a half minutes, and then continues to lead until its overdue check fails.",
    hasFailover: true,
    async run(controlPlane, leader) {
      await leader.pause();
      await controlPlane.advance(150 * second + getExtraTtlMs(controlPlane.plan));
      if (leader.isPaused) await leader.resume();
      await controlPlane.advance(4 * minute);
    },
  },
  {
    name: "etcd outage",
    about: "etcd is down for two minutes, which is longer than a session lasts.",
    hasFailover: false,
    async run(controlPlane) {
      await controlPlane.cluster.etcd.stop();
      await controlPlane.advance(2 * minute + getExtraTtlMs(controlPlane.plan));
      await controlPlane.cluster.etcd.start();
      await controlPlane.advance(10 * minute);
    },
  },
  {
    name: "rolling update",
    about: "Every node is stopped and started, one a minute, the leader last.",
    hasFailover: true,
    async run(controlPlane, leader) {
      const followers = controlPlane.cluster.nodes.filter((node) => node !== leader);
      for (const node of [...followers, leader]) {
        if (node.status === "running") void node.stop().catch(() => {});
        await controlPlane.advance(minute);
      }
      await controlPlane.advance(5 * minute);
    },
  },
  {
    name: "long wait",
    about: "Nothing happens for 100 minutes: two nodes wait.",
    hasFailover: false,
    isUneventful: true,
    run: (controlPlane) => controlPlane.advance(100 * minute),
  },
];

/** Returns by how much the nodes' session TTL exceeds lnd's default. */
export function getExtraTtlMs({ workloads }: ClusterPlan): number {
  return Math.max(0, getSessionTtl(workloads[0]?.flags) - getSessionTtl()) * second;
}
