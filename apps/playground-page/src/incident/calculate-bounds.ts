import {
  computeTimings,
  defaultProbe,
  defaultTakeover,
  timingOf,
  worstCaseOf,
} from "@leaderlab/lnd-timing";
import type { IncidentInput } from "./incident-input.ts";
import { FieldError, readIncident, toElectionSettings } from "./incident-setup.ts";

/** The upper bounds that `leaderlab timing` calculates, in milliseconds. Infinity means none. */
export interface Bounds {
  /** How long no node leads after the leader has crashed. */
  readonly noLeaderMs: number;
  /** How long split brain lasts if the leader is partitioned from etcd or paused. */
  readonly splitBrainMs: number;
}

/** Calculates the bounds for a form's settings. Returns undefined if it is invalid, or has no standby. */
export function calculateBounds(formValues: IncidentInput): Bounds | undefined {
  try {
    const incident = readIncident(formValues);
    if (incident.nodes === 1) return undefined;
    const settings = {
      ...toElectionSettings(incident),
      etcdLatencyMs: incident.etcdLatencyMs,
      takeover: defaultTakeover,
      // Neither bound depends on the probe.
      probe: defaultProbe,
    };
    return {
      noLeaderMs: timingOf(computeTimings(settings), "outageAfterCrash").maxMs,
      splitBrainMs: worstCaseOf(settings).overlapMs,
    };
  } catch (error) {
    if (error instanceof FieldError) return undefined;
    throw error;
  }
}
