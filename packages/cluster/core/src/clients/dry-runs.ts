import type { Clock } from "@leaderlab/clock";
import type { Cluster } from "../cluster/cluster-api.ts";
import { findLeader } from "../cluster/find-leader.ts";
import { type InvoiceWorkload, startEmptyCommits, toInvoiceEvent } from "./invoice-workload.ts";

const timeoutMs = 3000;

/**
 * Measures availability with "dry runs", which read the database and commit to it without adding
 * invoices to the user's wallet. One runs every second of `realClock`, except while the cluster's
 * clock is paused. Returns a function that stops the measurement.
 */
export function startDryRuns(cluster: Cluster, realClock: Clock): () => void {
  const { timeline, time, nodes, proxy } = cluster;
  let workload: InvoiceWorkload | undefined;
  /** A paused leader is a target too, so that its calls time out as a client's would. */
  const findTarget = () =>
    findLeader({ nodes: nodes.filter(({ state }) => state === "SERVER_ACTIVE") });
  const start = () => {
    const newWorkload = startEmptyCommits({
      clock: realClock,
      target: () => proxy ?? findTarget(),
      timeoutMs,
      onResult(result, hungMs) {
        if (workload !== newWorkload) return;
        timeline.append({
          ...toInvoiceEvent(result, hungMs && hungMs * time.speed),
          isDryRun: true,
        });
      },
    });
    workload = newWorkload;
  };
  const pause = () => {
    if (workload === undefined) return;
    workload.stop();
    workload = undefined;
    timeline.append({ kind: "invoicesPaused" });
  };
  const syncWithCluster = () => {
    if (time.speed === 0) pause();
    else if (workload === undefined && findTarget() !== undefined) start();
  };
  const unsubscribe = timeline.onEvent(syncWithCluster);
  syncWithCluster();
  return () => {
    unsubscribe();
    pause();
  };
}
