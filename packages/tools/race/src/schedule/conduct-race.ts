import type { Clock } from "@leaderlab/clock";
import { RaceError } from "../model/race-error.ts";
import { cannotShowExclusion } from "../verdict/exclusion.ts";
import { findFaultsToRepeat, judgeRace } from "../verdict/judge-race.ts";
import type { RaceLog } from "../verdict/race-log.ts";
import { awaitStartup, defaultStartTimeoutMs } from "./await-startup.ts";
import { slowStart } from "./draw-faults.ts";
import { FaultScheduler } from "./fault-scheduler.ts";
import type { Harness } from "./harness.ts";
import type { RaceResult, ScheduleHooks, ScheduleOptions } from "./race-options.ts";
import { RacePlanner } from "./race-planner.ts";
import { restartCopies } from "./restart-copies.ts";
import { watchStartup } from "./startup-latency.ts";
import { WorkTracker } from "./work-tracker.ts";

/** Starts the copies, injects faults and judges the outcome. Rejects with a RaceError if the program never works. */
export async function conductRace(
  harness: Harness,
  options: ScheduleOptions,
  hooks: ScheduleHooks & { readonly clock: Clock },
): Promise<RaceResult> {
  const { clock, signal = new AbortController().signal } = hooks;
  const { copies, record } = harness;
  const { plan } = options;
  const workers = new WorkTracker(record);
  const scheduler = new FaultScheduler({ harness, workers, clock, hooks, signal });
  const stopRestarts = restartCopies(copies, clock);
  try {
    const [first] = plan ?? ((options.kinds?.includes("slow") ?? true) ? [slowStart] : []);
    const { startTimeoutMs = defaultStartTimeoutMs } = options;
    if (first?.isAtStart)
      await scheduler.injectAtStart(first, watchStartup(harness, first, startTimeoutMs));
    await Promise.all(copies.map((copy) => copy.start()));
    const profile = await awaitStartup(harness, options, { clock, signal });
    workers.periodMs = profile.periodMs;
    const planner = new RacePlanner(harness, options, profile);
    const readLog = (): RaceLog => ({ ...snapshot(harness, scheduler), ...planner.criteria });
    await scheduler.run(planner.createSchedule(), {
      calibration: planner.calibration,
      onStart: (progress) => hooks.onWork?.(planner.knownTtlMs, progress),
      isFutile: () => cannotShowExclusion(readLog()),
      findRepeats: () => (plan === undefined ? findFaultsToRepeat(readLog()) : []),
    });
    const log = readLog();
    const { violations, evidence, ...judgement } = judgeRace(log);
    if (scheduler.error !== undefined && violations.length === 0) {
      throw new RaceError(`a fault could not be injected or undone: ${scheduler.error.message}`);
    }
    const { skipped, measuredTtlMs } = planner;
    return {
      ...judgement,
      evidence: {
        ...evidence,
        ...(skipped.length > 0 && { skippedFaults: skipped }),
        ...(measuredTtlMs !== undefined && { measuredTtlMs }),
      },
      moments: violations,
      plan: scheduler.plan,
      events: log.events,
      ranMs: log.ranMs,
      ttlMs: planner.knownTtlMs,
      longestGapMs: log.longestGapMs,
      lateMs: log.lags.reduce((sum, { lateMs }) => sum + lateMs, 0),
    };
  } finally {
    stopRestarts();
    await scheduler.stop();
  }
}

/** Returns what has been recorded so far. */
function snapshot({ record, copies, backend }: Harness, scheduler: FaultScheduler) {
  const { events, lags, isTruncated, rejectedReport, nowMs } = record;
  const unused = copies.filter(({ traffic }) => backend !== undefined && traffic.bytes === 0);
  const { failedAtMs = nowMs } = scheduler;
  return {
    events: [...events],
    // A stall during the clean-up must not excuse the violation that ended the race.
    lags: lags.filter(({ atMs }) => atMs <= failedAtMs),
    isTruncated,
    rejectedReport,
    ranMs: nowMs,
    backend,
    unusedLinks: unused.map(({ name }) => name),
    // A fault that is still active has left a hole in the list.
    faults: scheduler.observed.filter((fault) => fault !== undefined),
    stopReason: scheduler.stopReason ?? "finished",
  };
}
