/** Internal lab APIs for the standard flows. */
import { poll } from "@leaderlab/clock";
import { findLeader } from "@leaderlab/cluster-core";
import { clusterName } from "@leaderlab/lnd-sim";
import type { CallInterceptor } from "../points/call-interceptors.ts";
import { mineUntilCanceled } from "../points/mine-until-canceled.ts";
import type { SweepControls } from "../sweep/lab-sweeps.ts";
import type { SweepOptions } from "../sweep/sweep-options.ts";
import type { Lab } from "./lab.ts";
import { RunningLab } from "./running-lab.ts";

/** How many replies have shown an invoice to the app in each stage. Dispose of it to stop counting. */
export interface InvoiceSightings extends Disposable {
  readonly released: number;
  readonly final: number;
}

/**
 * Counts the lookups, lists and single-invoice streams that show the app an invoice from now on.
 * The standard flows need this because the call log keeps only the start of a list.
 */
export function watchInvoice(lab: Lab, paymentHash: string): InvoiceSightings {
  const counts = { released: 0, final: 0 };
  const { collections } = toRunningLab(lab).nodes.deps.lightning;
  return Object.assign(
    counts,
    collections.watch(paymentHash, (stage) => counts[stage]++),
  );
}

/** Lets simulated nodes settle invoices without waiting for the app's next poll, until the result is disposed of. */
export function skipReleasedStage(lab: Lab): Disposable {
  const { collections } = toRunningLab(lab).nodes.deps.lightning;
  collections.skipsStage = true;
  return {
    [Symbol.dispose]() {
      collections.skipsStage = false;
    },
  };
}

/** Shows `interceptor` each request of the app, until the result is disposed of. */
export const interceptCalls = (lab: Lab, interceptor: CallInterceptor) =>
  toRunningLab(lab).interceptors.add(interceptor);

/** Returns `gainedMsat` without the cost of the whole status. */
export const readGainedMsat = (lab: Lab) => toRunningLab(lab).sweeps.gainedMsat;

/** Like `Lab.sweep`, but hands the trace of each failure to `onTrace`, because it may be a known one. */
export const sweepWithTraces = async (
  lab: Lab,
  onTrace: NonNullable<SweepControls["onTrace"]>,
  options: SweepOptions,
) => toRunningLab(lab).sweeps.start(options, { onTrace });

/** Returns what the lab has recorded up to now. */
export const captureTrace = (lab: Lab) => toRunningLab(lab).tracer.capture();

/** Does what the fault `lapse` does, to one held payment. Resolves with the reason if it has not lapsed. */
export async function lapsePayment(lab: Lab, hash: string): Promise<string | undefined> {
  const { nodes, deps, cluster, lifecycle } = toRunningLab(lab);
  const leader = findLeader(cluster);
  if (leader === undefined) return "The lab has no leader";
  const { signal } = cluster.peers;
  return mineUntilCanceled(hash, {
    leader,
    lifecycle,
    identity: nodes.getPubkey(clusterName) ?? "",
    real: nodes.deps.real,
    network: nodes.network,
    waitFor: async (timeoutMs, isDone) =>
      (await poll(deps.realClock, isDone, { timeoutMs, intervalMs: 5, signal })) === true,
  });
}

/** Says what a real lnd or its app has used that leaderlab does not know, so that no verdict is possible. */
export const describeUnknowns = (lab: Lab) => toRunningLab(lab).nodes.deps.real?.describeUnknowns();

function toRunningLab(lab: Lab): RunningLab {
  if (lab instanceof RunningLab) return lab;
  throw new TypeError("Pass a lab that startLab has returned.");
}
