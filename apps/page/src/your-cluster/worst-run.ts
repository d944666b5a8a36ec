import {
  computeTimings,
  simulatedShutdownMs,
  type TimingName,
  type TimingSettings,
  timingOf,
  withSimulatedShutdown,
} from "@leaderlab/lnd-timing";
import type { ClusterForm, RunLink } from "./cluster-link.ts";

/** The longest incident that the page simulates. */
export const maxIncidentSeconds = 900;

/** Returns the upper bound that `leaderlab timing` calculates, in milliseconds. */
export function upperBoundMs(settings: TimingSettings, name: TimingName): number {
  return timingOf(computeTimings(settings), name).maxMs;
}

/** Returns the fault of the leader that causes the longest split brain, and that length. */
export function findWorstFault(settings: TimingSettings) {
  const [cutMs, pausedMs] = [
    upperBoundMs(settings, "overlapCut"),
    upperBoundMs(settings, "overlapPaused"),
  ];
  return cutMs >= pausedMs
    ? ({ broke: "cut", splitBrainMs: cutMs } as const)
    : ({ broke: "freeze", splitBrainMs: pausedMs } as const);
}

/** Returns the simulated run with the longest split brain. The search aims its first run at the worst moment. */
export function planWorstRun(form: ClusterForm, settings: TimingSettings): RunLink {
  // The sooner the successor serves, the longer both nodes do.
  const takeover = { minMs: settings.takeover.minMs, maxMs: settings.takeover.minMs };
  const { broke, splitBrainMs } = findWorstFault(withSimulatedShutdown(settings));
  const lengthMs =
    broke === "cut" && Number.isFinite(splitBrainMs)
      ? upperBoundMs(settings, "detectCut") + simulatedShutdownMs
      : upperBoundMs({ ...settings, takeover }, "outageAfterCrash");
  return {
    ...form,
    takeover: String(takeover.minMs / 1000),
    nodes: "2",
    members: "1",
    broke,
    seconds: String(Math.min(maxIncidentSeconds, Math.ceil(lengthMs / 1000) + 10)),
    run: "1",
  };
}
