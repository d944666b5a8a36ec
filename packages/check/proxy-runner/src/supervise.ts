import type { Clock } from "@leaderlab/clock";
import type { Cluster } from "@leaderlab/cluster-core";

export interface Supervisor {
  stop(): Promise<void>;
}

/** Restarts every node after its process exits, for whatever reason. */
export function supervise(cluster: Cluster, clock: Clock, getDelayMs: () => number): Supervisor {
  const stopController = new AbortController();
  const pendingStarts = new Set<Promise<void>>();
  const restart = async (name: string) => {
    await clock.sleep(getDelayMs(), stopController.signal);
    const node = cluster.node(name);
    if (node.status !== "running" && node.status !== "stopping") await node.start();
  };
  const unsubscribe = cluster.timeline.onEvent((event) => {
    if (event.kind !== "exited" && event.kind !== "killed") return;
    // A failed start shows up in the scenario as a missing node.
    const start = restart(event.node).catch(() => {});
    pendingStarts.add(start);
    void start.then(() => pendingStarts.delete(start));
  });
  return {
    async stop() {
      unsubscribe();
      stopController.abort(new Error("the supervisor stops"));
      await Promise.all(pendingStarts);
    },
  };
}
