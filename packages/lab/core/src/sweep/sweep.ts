import { abortable } from "@leaderlab/clock";
import { outage } from "../points/faults/fail-over.ts";
import { type ArmedFault, findRestriction, nameFault } from "../points/faults/fault-kind.ts";
import { parsePoint } from "../points/point-names.ts";
import { HappyPath } from "./happy-path.ts";
import { chooseOutagePoints } from "./outage-points.ts";
import { recordBaseline } from "./record-baseline.ts";
import type { SweepDeps } from "./sweep-deps.ts";
import { isInconclusive, toVerdictError } from "./sweep-errors.ts";
import type { SweepReport } from "./sweep-options.ts";
import { createReport, describeLastTrial, listLate } from "./sweep-report.ts";
import type { SweepSettings } from "./sweep-settings.ts";
import { type Trial, TrialRunner } from "./trial-runner.ts";

/** How long a sweep waits at its start for payments that are in flight. */
const idleTimeoutMs = 5000;

/**
 * Records the points of a happy path, and then runs it with each fault at each of them. Rejects with
 * a LabError if the app does not survive one, or if the sweep proves nothing.
 */
export async function sweep(settings: SweepSettings, deps: SweepDeps): Promise<SweepReport> {
  const log = (line: string) => abortable(Promise.resolve(settings.log(line)), deps.signal);
  // A payment that an earlier fault has just released would count as this sweep's.
  const { books, waits, signal } = deps;
  const isIdle = async () => (await books.refresh()) && books.listOpenItems().inFlight.length === 0;
  await waits.poll(isIdle, { timeoutMs: idleTimeoutMs, holdsClock: true, signal });
  books.ignoreOpenItems();
  const path = new HappyPath(settings, deps);
  const baseline = await recordBaseline(path, deps);
  path.subscriptions = deps.points.subscriptions;
  path.startSupervisor();
  const faults = planFaults(baseline.points, settings, path);
  const runner = new TrialRunner(path, baseline, settings, deps);
  const trials: Trial[] = [];
  const listFailures = () => trials.flatMap(({ failure }) => failure ?? []);
  let interruption: Error | undefined;
  try {
    for (const fault of faults) {
      if (trials.at(-1)?.failure) {
        if (!settings.keepsGoing) break;
        await runner.resume();
      }
      // Users' copies of the standard flows parse this line to decide their verdict. Keep it exactly
      // as it is, and begin no other line with "sweep".
      await log(`sweep ${trials.length + 1}/${faults.length}: ${nameFault(fault)}`);
      const trial = await runner.play(fault);
      trials.push(trial);
      if (trial.failure) deps.onFailure?.(nameFault(trial.failure.description.fault));
      // A long sweep may be interrupted before its report.
      await log(`  ${describeLastTrial(trials)}`);
    }
  } catch (error) {
    // A sweep that cannot go on still reports the failures that it has found.
    if (!isInconclusive(error) || listFailures().length === 0) throw error;
    interruption = error;
  }
  const failures = listFailures();
  if (failures.length > 0) {
    const progress = {
      triedCount: trials.length,
      untried: faults.slice(trials.length).map(nameFault),
      interruption,
      late: listLate(trials),
    };
    throw toVerdictError(failures, progress, settings);
  }
  const report = createReport(trials, baseline.points, settings);
  await log(report.message);
  return report;
}

function planFaults(
  recorded: readonly string[],
  { kinds, onlyPoint, duringFault }: SweepSettings,
  path: HappyPath,
): ArmedFault[] {
  const points = onlyPoint === undefined ? recorded : [onlyPoint];
  const app = { kill: () => path.crash(), start: () => path.restart() };
  const outagePoints = chooseOutagePoints(points);
  return points.flatMap((point) =>
    kinds
      .filter(({ kind }) => findRestriction(kind, parsePoint(point)) === undefined)
      .filter(({ kind }) => kind !== outage || outagePoints.includes(point))
      .map(({ kind, durationMs }) => ({ kind, point, durationMs, app, onStart: duringFault })),
  );
}
