import { type Clock, createSeededRandom } from "@leaderlab/clock";
import { RaceError } from "../model/race-error.ts";
import { type PlannedFault, type RaceFaultKind, raceFaultKinds } from "../model/race-fault.ts";
import { judgeRace } from "../verdict/judge-race.ts";
import { awaitStartup } from "./await-startup.ts";
import { drawRound, type RoundOptions, slowStart } from "./draw-faults.ts";
import { FaultScheduler } from "./fault-scheduler.ts";
import type { Harness } from "./harness.ts";
import type { RaceResult, ScheduleHooks, ScheduleOptions } from "./race-options.ts";
import { restartCopies } from "./restart-copies.ts";
import { WorkTracker } from "./work-tracker.ts";

/** The TTL that is assumed for a program without leases. */
const defaultTtlMs = 3000;
/** A standby normally takes over within the TTL plus this margin. */
const takeoverMarginMs = 2000;
/** A program must reconnect and win an election within the TTL plus this margin. */
const recoveryMarginMs = 5000;
/** A race shorter than this many TTLs has no time for a fault-free warm-up. */
const minTtlsForWarmUp = 5;

/** Starts the copies, injects faults and judges the outcome. Rejects with a RaceError if the program never works. */
export async function conductRace(
  harness: Harness,
  options: ScheduleOptions,
  hooks: ScheduleHooks & { readonly clock: Clock },
): Promise<Required<RaceResult>> {
  const { clock, signal = new AbortController().signal } = hooks;
  const { copies, record } = harness;
  const { plan, etcdMembers, durationMs = Number.POSITIVE_INFINITY } = options;
  const kinds = selectKinds(options);
  const workers = new WorkTracker(record);
  const scheduler = new FaultScheduler({ harness, workers, clock, hooks, signal });
  const stopRestarts = restartCopies(copies, clock);
  try {
    const [first] = plan ?? (kinds.includes("slow") ? [slowStart] : []);
    if (first?.isAtStart) await scheduler.injectAtStart(first);
    await Promise.all(copies.map((copy) => copy.start()));
    const profile = await awaitStartup(harness, options, { clock, signal });
    const { firstWorkMs, periodMs } = profile;
    const knownTtlMs = options.ttlMs ?? profile.ttlMs;
    const ttlMs = knownTtlMs ?? defaultTtlMs;
    // The leader can fail just before a run, and its successor can wait a full interval before its own first run.
    const { longestGapMs = ttlMs + 2 * periodMs + recoveryMarginMs } = options;
    workers.periodMs = periodMs;
    hooks.onWork?.(knownTtlMs);
    const rounds = generateRounds(options, {
      kinds,
      ttlMs,
      periodMs,
      etcdMembers,
      hasLeases: profile.ttlMs !== undefined,
      hasWarmUp: durationMs >= minTtlsForWarmUp * ttlMs,
    });
    const takeoverMs = ttlMs + periodMs + takeoverMarginMs;
    const endMs = firstWorkMs + durationMs;
    await scheduler.run(rounds, { firstWorkMs, endMs, longestGapMs, takeoverMs });
    const { lags, isTruncated, rejectedReport, nowMs: ranMs } = record;
    const events = [...record.events];
    const { violations, ...judgement } = judgeRace({
      events,
      lags,
      isTruncated,
      rejectedReport,
      ranMs,
      periodMs,
      longestGapMs,
      kinds,
      requiresAllKinds: (plan ?? options.kinds) !== undefined,
      faults: scheduler.observed,
      stopReason: scheduler.stopReason ?? "finished",
    });
    if (scheduler.error !== undefined && violations.length === 0) {
      throw new RaceError(`a fault could not be injected or undone: ${scheduler.error.message}`);
    }
    return {
      ...judgement,
      moments: violations,
      plan: scheduler.plan,
      events,
      ranMs,
      ttlMs: knownTtlMs,
      longestGapMs,
      lateMs: lags.reduce((sum, { lateMs }) => sum + lateMs, 0),
    };
  } finally {
    stopRestarts();
    await scheduler.stop();
  }
}

/** Returns the kinds of fault that the race will inject once there is a leader. */
function selectKinds({
  plan,
  kinds = raceFaultKinds,
  etcdMembers,
}: ScheduleOptions): readonly RaceFaultKind[] {
  const selected =
    plan?.filter(({ isAtStart }) => !isAtStart).map(({ kind }) => kind) ??
    kinds.filter((kind) => kind !== "memberAway" || etcdMembers > 1);
  return [...new Set(selected)];
}

function* generateRounds(
  { plan, seed, durationMs }: ScheduleOptions,
  options: Omit<RoundOptions, "isFirst">,
): Generator<readonly PlannedFault[]> {
  if (plan !== undefined) return yield plan.filter(({ isAtStart }) => !isAtStart);
  const random = createSeededRandom(seed);
  const draw = (isFirst: boolean) => drawRound(random, { ...options, isFirst });
  yield draw(true);
  while (durationMs !== undefined) yield draw(false);
}
