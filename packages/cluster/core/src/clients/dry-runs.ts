import type { Clock } from "@leaderlab/clock";
import type { Cluster } from "../cluster/cluster-api.ts";
import { findLeader } from "../cluster/find-leader.ts";
import {
  type InvoiceTarget,
  type InvoiceWorkload,
  startEmptyCommits,
  toInvoiceEvent,
} from "./invoice-workload.ts";

const timeoutMs = 3000;
/** A dry run that ends within this many real milliseconds has not hung, however fast the clock is. */
const minHungMs = 1000;

/** Returns the real time between dry runs: a second of a fast cluster's clock, but at least 100 ms. */
const getPeriodMs = (speed: number) => Math.max(100, 1000 / Math.max(1, speed));

/** The dry runs at one speed of the cluster's clock. */
interface Series {
  readonly speed: number;
  readonly workload: InvoiceWorkload;
}

/**
 * Measures availability with "dry runs", which read the database and commit to it without adding
 * invoices to the user's wallet. One runs every second, and up to ten if the cluster's clock is
 * fast. None runs while that clock is paused. Returns a function that stops the measurement.
 */
export function startDryRuns(cluster: Cluster, realClock: Clock): () => void {
  const { timeline, time, nodes, proxy } = cluster;
  let series: Series | undefined;
  let inFlight: { readonly target: InvoiceTarget; readonly sentMs: number } | undefined;
  /** A paused leader is a target too, so that its calls time out as a client's would. */
  const findServer = () =>
    findLeader({ nodes: nodes.filter(({ state }) => state === "SERVER_ACTIVE") });
  const record = (result: Parameters<typeof toInvoiceEvent>[0], hungMs: number | undefined) =>
    timeline.append({ ...toInvoiceEvent(result, hungMs), isDryRun: true });
  const start = () => {
    const { speed } = time;
    const workload = startEmptyCommits({
      clock: realClock,
      target() {
        const target = proxy ?? findServer();
        inFlight = target && { target, sentMs: realClock.now() };
        return target;
      },
      periodMs: getPeriodMs(speed),
      timeoutMs,
      onResult(result, tookMs = 0) {
        if (series?.workload !== workload) return;
        inFlight = undefined;
        record(result, tookMs >= minHungMs ? tookMs * speed : undefined);
      },
    });
    series = { speed, workload };
  };
  /** Gives up the dry run in flight, which counts as failed if the next one is already due. */
  const restart = ({ speed, workload }: Series) => {
    const abandoned = inFlight;
    const atMs = realClock.now();
    workload.stop();
    start();
    if (abandoned === undefined || atMs - abandoned.sentMs < getPeriodMs(speed)) return;
    const failure = { node: abandoned.target.name, reason: "no response", atMs };
    record(failure, (atMs - abandoned.sentMs) * speed);
  };
  const pause = () => {
    if (series === undefined) return;
    series.workload.stop();
    series = undefined;
    timeline.append({ kind: "invoicesPaused" });
  };
  const syncWithCluster = () => {
    if (time.speed === 0) return pause();
    const server = findServer();
    if (series === undefined) return server && start();
    // A call that hangs on the old leader must not keep the new one from being measured.
    const isMisdirected = !proxy && inFlight && server && inFlight.target !== server;
    if (isMisdirected || time.speed !== series.speed) restart(series);
  };
  const unsubscribe = timeline.onEvent(syncWithCluster);
  syncWithCluster();
  return () => {
    unsubscribe();
    pause();
  };
}
