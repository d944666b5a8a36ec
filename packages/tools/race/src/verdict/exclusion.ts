// A copy that works alone until a fault removes it has kept the others out. Copies that take turns on their own may
// pass a lock around, or may have no lock at all. Only their overlaps tell the two apart, so those must be visible.
import { formatSeconds } from "@leaderlab/clock";
import { type CopyEvent, isWorkSignal, sortEvents } from "../model/copy-event.ts";
import { countHandovers } from "./fault-effect.ts";
import { separateFencedWrites } from "./fencing.ts";
import { findGracePeriods } from "./grace-periods.ts";
import { idleAllowanceMs } from "./lag.ts";
import { countNamedRuns, findTermStarts, listNamedRuns, listWorkSignals } from "./periodic-jobs.ts";
import type { RaceLog } from "./race-log.ts";
import { shareRunNames } from "./run-names.ts";
import { findWorkSpans } from "./spans.ts";
import { minOverlapMs } from "./violations.ts";

/** A fault can move the work to another copy and back. */
const maxHandoversPerFault = 2;
/** The first leader can lose its lock while the links are slow. */
const maxHandoversAtStart = 1;
/**
 * The share of the race in which a second worker would have been noticed. At this share, three copies without a lock
 * overlap after about one fault in three, because each fault shifts their timing.
 */
const minVisibleShare = 0.2;

/** Explains why the race cannot tell whether the copies exclude each other. Returns undefined if it can. */
export function explainUnprovenExclusion(log: RaceLog): string | undefined {
  const medianMs = measureInvisibleJobs(log);
  if (medianMs === undefined) return explainFaultlessRejection(log);
  if (countNamedRuns(log.events) > 0)
    return `The copies took turns without a fault, and the names of their runs do not form one sequence, so a duplicate run might have had another name. Give a run the same name in every copy, from its scheduled time or its number: {"job": "backup-12:00"}.`;
  const length =
    medianMs < 1000 ? `${Math.max(1, Math.round(medianMs))} ms` : formatSeconds(medianMs, 1);
  return `The copies took turns without a fault, in jobs of about ${length}. Jobs that short or rare seldom overlap by ${minOverlapMs} ms even without a lock, so nothing shows that the copies exclude each other. Make the jobs last 200 ms or more and fill most of the time, or name each run in a report to LAB_WORK: {"job": "backup-12:00"}.`;
}

/** Returns true if the copies take turns in jobs that are too short to overlap, so that no further fault leads to a pass. */
export function cannotShowExclusion(log: RaceLog): boolean {
  return (measureInvisibleJobs(log) ?? minOverlapMs) < minOverlapMs;
}

/** Fencing is the last resort after a fault. A lock that needs it before the first fault excludes nobody. */
function explainFaultlessRejection(log: RaceLog): string | undefined {
  const { events, faults, lags, ranMs, ttlMs = 0 } = log;
  const firstFaultMs = faults.find(({ isAtStart }) => !isAtStart)?.fromMs ?? ranMs;
  const rejection = separateFencedWrites(events, log).rejections.find(
    ({ fromMs, toMs }) =>
      fromMs < firstFaultMs && idleAllowanceMs({ fromMs: fromMs - ttlMs, toMs }, lags) < ttlMs / 3,
  );
  if (rejection === undefined) return undefined;
  const [former, successor] = rejection.copies;
  return `Only fencing stopped ${former} at ${formatSeconds(rejection.fromMs, 1)}: ${successor} took over before the first fault, so nothing shows that the lock keeps the copies apart. Take the lock only if it is free, and renew it for as long as the work lasts.`;
}

/** Returns the median length of the jobs if the copies take turns and an overlap would probably go unnoticed. */
function measureInvisibleJobs(log: RaceLog): number | undefined {
  const events = sortEvents(log.events);
  // A duplicate is found however short the run is, provided that both copies give it the same name.
  if (shareRunNames(listNamedRuns(events)) || !takesTurns(events, log)) return undefined;
  const spans = findWorkSpans(events, log.ranMs, findTermStarts(listWorkSignals(events)));
  const lengths = spans.map(({ fromMs, toMs }) => toMs - fromMs).toSorted((a, b) => a - b);
  const visibleMs = lengths.reduce((sum, ms) => sum + Math.max(0, ms - minOverlapMs), 0);
  const firstWorkMs = events.find(isWorkSignal)?.atMs ?? 0;
  if (visibleMs >= minVisibleShare * (log.ranMs - firstWorkMs)) return undefined;
  return lengths[Math.floor(lengths.length / 2)];
}

/** Returns true if the work ever changed hands more often than the faults explain. */
function takesTurns(events: readonly CopyEvent[], log: RaceLog): boolean {
  // A former leader's late run is not a turn, if fencing has rejected it or the copy could not know yet.
  const periods = findGracePeriods(events, log.ttlMs);
  const isLate = ({ copy, atMs }: CopyEvent) =>
    periods.some((period) => period.copy === copy && atMs >= period.fromMs && atMs <= period.toMs);
  const signals = separateFencedWrites(events, log).events.filter(
    (event) => isWorkSignal(event) && !isLate(event),
  );
  const starts = log.faults.filter(({ isAtStart }) => !isAtStart).map(({ fromMs }) => fromMs);
  return [0, ...starts].some((fromMs, index) => {
    const toMs = starts[index] ?? Number.POSITIVE_INFINITY;
    const handovers = countHandovers(signals.filter(({ atMs }) => atMs >= fromMs && atMs < toMs));
    return handovers > (index === 0 ? maxHandoversAtStart : maxHandoversPerFault);
  });
}
