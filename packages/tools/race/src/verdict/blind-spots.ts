import { formatSeconds } from "@leaderlab/clock";
import type { CopyEvent } from "../model/copy-event.ts";
import type { PlayedFault } from "../model/race-fault.ts";
import { getServerNames } from "../model/server-names.ts";
import { describeMoment } from "./describe-violation.ts";
import { separateFencedWrites } from "./fencing.ts";
import { findCoveringPeriod, findGracePeriods } from "./grace-periods.ts";
import { type Lag, lagAllowanceMs } from "./lag.ts";
import { findAmbiguousInterleavings, listWorkSignals } from "./periodic-jobs.ts";
import { analyzeStalls } from "./stalls.ts";
import { minOverlapMs, type Tolerances } from "./violations.ts";

/** The recorded events of a race, and any known gaps in the recording. */
export interface Recording {
  readonly events: readonly CopyEvent[];
  readonly lags: readonly Lag[];
  /** Whether events were dropped because there were too many. */
  readonly isTruncated: boolean;
  /** Why the first invalid request to LAB_WORK was rejected; undefined if all were valid. */
  readonly rejectedReport: string | undefined;
  /** The address of the user's server. Undefined for the built-in etcd. */
  readonly backend?: string | undefined;
}

/** Returns the reasons why a recording without violations might have missed a violation, each with a remedy. */
export function findBlindSpots(
  recording: Recording & Tolerances,
  nowMs: number,
  faults: readonly PlayedFault[] = [],
): readonly string[] {
  const { isTruncated, rejectedReport } = recording;
  return [
    isTruncated && "The copies produced too many events to record. Run a shorter race.",
    rejectedReport !== undefined &&
      `A request to LAB_WORK was rejected, so its work was not counted: ${rejectedReport}.`,
    describeAmbiguousInterleaving(recording),
    ...analyzeStalls(recording, nowMs, faults)
      .suppressed.slice(0, 1)
      .map(
        (found) =>
          `At ${formatSeconds(found.fromMs, 1)} ${describeMoment(found)}, but the machine was too busy to blame the program. Run the race again on an idle machine.`,
      ),
  ].filter((reason) => typeof reason === "string");
}

function describeAmbiguousInterleaving(recording: Recording & Tolerances): string | undefined {
  const { lags, backend } = recording;
  const { events } = separateFencedWrites(recording.events, recording);
  const periods = findGracePeriods(events, recording.ttlMs).filter(
    ({ kind }) => kind === "afterLockLoss" || recording.allowFreezeOverlap,
  );
  const found = findAmbiguousInterleavings(listWorkSignals(events)).find(
    (interleaving) =>
      interleaving.marginMs >= minOverlapMs + lagAllowanceMs(interleaving, lags) &&
      findCoveringPeriod(interleaving, periods, lags) === undefined,
  );
  if (found === undefined) return undefined;
  return `${found.copies.join(" and ")} took turns from ${formatSeconds(found.fromMs, 1)} on, and their writes to ${getServerNames(backend).server} do not show whether the lock changed owner. Name each run in the report to LAB_WORK: {"job": "backup-12:00"}.`;
}
