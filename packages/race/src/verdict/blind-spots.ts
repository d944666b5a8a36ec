import { formatSeconds } from "@leaderlab/clock";
import type { CopyEvent } from "../model/copy-event.ts";
import { describeMoment } from "./describe-violation.ts";
import { type Lag, lagAllowanceMs } from "./lag.ts";
import { findAmbiguousInterleavings, listWorkSignals } from "./periodic-jobs.ts";
import { wakeGraceMs } from "./spans.ts";
import { findViolations, minOverlapMs } from "./violations.ts";

/** The recorded events of a race, and any known gaps in the recording. */
export interface Recording {
  readonly events: readonly CopyEvent[];
  readonly lags: readonly Lag[];
  /** Whether events were dropped because there were too many. */
  readonly isTruncated: boolean;
  /** Why the first invalid request to LAB_WORK was rejected; undefined if all were valid. */
  readonly rejectedReport: string | undefined;
}

/** Returns the reasons why a recording without violations might have missed a violation, each with a remedy. */
export function findBlindSpots(recording: Recording, nowMs: number): readonly string[] {
  const { isTruncated, rejectedReport } = recording;
  return [
    isTruncated && "The copies produced too many events to record. Run a shorter race.",
    rejectedReport !== undefined &&
      `A request to LAB_WORK was rejected, so its work was not counted: ${rejectedReport}.`,
    describeAmbiguousInterleaving(recording),
    describeSuppressedViolation(recording, nowMs),
  ].filter((reason) => typeof reason === "string");
}

function describeAmbiguousInterleaving({ events, lags }: Recording): string | undefined {
  const found = findAmbiguousInterleavings(listWorkSignals(events)).find(
    (interleaving) => interleaving.marginMs >= minOverlapMs + lagAllowanceMs(interleaving, lags),
  );
  if (found === undefined) return undefined;
  return `${found.copies.join(" and ")} took turns from ${formatSeconds(found.fromMs, 1)} on, and their writes to etcd do not show whether the lock changed owner. Name each run in the report to LAB_WORK: {"job": "backup-12:00"}.`;
}

/** Describes a violation that was suppressed because of event loop lag. A late stop after SIGCONT is ignored, because it is normal on a busy machine. */
function describeSuppressedViolation({ events }: Recording, nowMs: number): string | undefined {
  const graceEnds = events
    .filter(({ kind }) => kind === "woken")
    .map(({ atMs }) => atMs + wakeGraceMs);
  const found = findViolations(events, nowMs, { longestGapMs: Number.POSITIVE_INFINITY }).find(
    ({ fromMs }) => !graceEnds.includes(fromMs),
  );
  if (found === undefined) return undefined;
  return `At ${formatSeconds(found.fromMs, 1)} ${describeMoment(found)}, but the machine was too busy to blame the program. Run the race again on an idle machine.`;
}
