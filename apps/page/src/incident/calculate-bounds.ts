import {
  computeTimings,
  defaultTakeover,
  seconds,
  type TimingSettings,
  timingOf,
  worstCaseOf,
} from "@leaderlab/lnd-timing";
import type { IncidentInput } from "./incident-input.ts";
import { FieldError, readIncident, toTimingSettings } from "./incident-setup.ts";

/** The upper bounds that `leaderlab timing` calculates, in milliseconds. Infinity means none. */
export interface Bounds {
  /** How long no node leads after the leader has crashed. */
  readonly noLeaderMs: number;
  /** How long split brain lasts if the leader is partitioned from etcd or paused. */
  readonly splitBrainMs: number;
  /** What the bounds, and the runs, assume. */
  readonly assumptions: string;
}

/** Calculates the bounds for a form's settings. Returns undefined if it is invalid, or has no standby. */
export function calculateBounds(formValues: IncidentInput): Bounds | undefined {
  try {
    const incident = readIncident(formValues);
    if (incident.nodes === 1) return undefined;
    const settings = toTimingSettings(incident);
    return {
      noLeaderMs: timingOf(computeTimings(settings), "outageAfterCrash").maxMs,
      splitBrainMs: worstCaseOf(settings).overlapMs,
      assumptions: describeAssumptions(settings),
    };
  } catch (error) {
    if (error instanceof FieldError) return undefined;
    throw error;
  }
}

function describeAssumptions({ takeover, database }: TimingSettings): string {
  const data = database === "postgres" ? "a Postgres that stays reachable" : "lnd's data in etcd";
  const text = `All figures assume ${data}, and a takeover of ${seconds(takeover.maxMs)}`;
  return takeover.maxMs === defaultTakeover.maxMs
    ? `${text}, as for a node without channels. It grows with the node's history, and “leaderlab drill” measures yours.`
    : `${text}.`;
}
