import type { ClusterNode } from "@leaderlab/cluster";
import type { ControlPlane } from "../kubernetes/control-plane.ts";

/** A sequence of events to run a container's probes through. */
export interface TimeScenario {
  /** The name used in reports. */
  readonly name: string;
  /** A description of the events. */
  readonly about: string;
  /** Whether another node must lead at the end. */
  readonly hasFailover: boolean;
  /**
   * Runs the scenario on a settled cluster, and advances the clock to the end of the observation.
   */
  run(lab: ControlPlane, leader: ClusterNode): Promise<void>;
}

const second = 1000;
const minute = 60 * second;

/**
 * All probe scenarios. They assume lnd's defaults: a session TTL of 90 s, and a leader check every
 * minute.
 */
export const timeScenarios: readonly TimeScenario[] = [
  {
    name: "graceful stop",
    about: "The leader gets SIGTERM and resigns.",
    hasFailover: true,
    async run(lab, leader) {
      void leader.stop().catch(() => {});
      await lab.advance(5 * minute);
    },
  },
  {
    name: "kill",
    about: "The leader gets SIGKILL: its session has to expire.",
    hasFailover: true,
    async run(lab, leader) {
      await leader.kill();
      await lab.advance(5 * minute);
    },
  },
  {
    name: "partition",
    about:
      "The leader is cut off from etcd for five minutes, and keeps serving until its check notices.",
    hasFailover: true,
    async run(lab, leader) {
      const link = `${leader.name}:etcd` as const;
      const fault = await lab.cluster.inject({ kind: "blackhole", link });
      await lab.advance(5 * minute);
      await fault.undo();
      await lab.advance(3 * minute);
    },
  },
  {
    name: "SIGSTOP",
    about:
      "The leader is paused for two and a half minutes, and then continues to lead until its overdue check fails.",
    hasFailover: true,
    async run(lab, leader) {
      await leader.pause();
      await lab.advance(150 * second);
      if (leader.isPaused) await leader.resume();
      await lab.advance(4 * minute);
    },
  },
  {
    name: "etcd outage",
    about: "etcd is down for two minutes, which is longer than a session lasts.",
    hasFailover: false,
    async run(lab) {
      await lab.cluster.etcd.stop();
      await lab.advance(2 * minute);
      await lab.cluster.etcd.start();
      await lab.advance(10 * minute);
    },
  },
  {
    name: "rolling update",
    about: "Every node is stopped and started, one a minute, the leader last.",
    hasFailover: true,
    async run(lab, leader) {
      const followers = lab.cluster.nodes.filter((node) => node !== leader);
      for (const node of [...followers, leader]) {
        if (node.status === "running") void node.stop().catch(() => {});
        await lab.advance(minute);
      }
      await lab.advance(5 * minute);
    },
  },
  {
    name: "long wait",
    about: "Nothing happens for 100 minutes: two nodes wait.",
    hasFailover: false,
    run: (lab) => lab.advance(100 * minute),
  },
];
