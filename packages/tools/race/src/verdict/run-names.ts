// Naming a run reveals a duplicate only if two copies would give it the same name. A name that contains a host name, a
// process id, a random id or the current time never repeats, with a lock or without one.
import type { NamedRun } from "./periodic-jobs.ts";

/** The share of a copy's turns that must continue the sequence. Faults skip runs, and dates roll over. */
const minRegularShare = 1 / 4;

/**
 * Returns true if the copies take their names from one sequence, such as a schedule: a copy that takes its turn
 * continues the previous copy's numbering by the usual step.
 */
export function shareRunNames(runs: readonly NamedRun[]): boolean {
  // Names that differ in more than their digits belong to different jobs.
  const jobs = Map.groupBy(runs, ({ job }) => job.replace(/\d+/g, "0"));
  const turns = [...jobs.values()].flatMap(listTurns);
  return (
    turns.some(({ isRegular }) => isRegular) &&
    [...Map.groupBy(turns, ({ copy }) => copy).values()].every(
      (own) =>
        own.filter(({ isRegular }) => isRegular).length >= Math.floor(own.length * minRegularShare),
    )
  );
}

/** Lists the runs of one job that follow another copy's run. */
function listTurns(runs: readonly NamedRun[]) {
  const steps = runs.slice(1).map(({ job, copy }, index) => ({
    copy,
    isTurn: copy !== runs[index]?.copy,
    size: toNumber(job) - toNumber(runs[index]?.job),
  }));
  const [usual = []] = [...Map.groupBy(steps, ({ size }) => size).values()].toSorted(
    (a, b) => b.length - a.length,
  );
  return steps
    .filter(({ isTurn }) => isTurn)
    .map(({ copy, size }) => ({ copy, isRegular: usual.length > 1 && size === usual[0]?.size }));
}

/** Joins the digits of a name. A time of day counts in seconds, so that a new minute is a step like any other. */
function toNumber(job = ""): bigint {
  const inSeconds = job.replace(/\d\d:\d\d:\d\d/, (time) =>
    `${time.split(":").reduce((sum, part) => 60 * sum + Number(part), 0)}`.padStart(5, "0"),
  );
  return BigInt(inSeconds.replace(/\D/g, ""));
}
