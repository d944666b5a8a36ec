import { createRealClock } from "@leaderlab/clock/real";
import { defaultMarkers, type RaceFaultKind, runRace, type Violation } from "@leaderlab/race/run";

/** The outcome of a race with one seed. */
export interface RaceAttempt {
  /** The first violation, and when it was detected. */
  readonly found: { readonly moment: Violation; readonly afterMs: number } | undefined;
  /** Why the race could not run or was inconclusive. */
  readonly error: string | undefined;
  /** The faults that were injected, with their times in seconds, to explain an unexpected pass. */
  readonly faults?: string;
}

/**
 * The duration of a race that is expected to fail. It ends at the first violation, normally in the first round, but a
 * busy machine can excuse a short overlap.
 */
export const untilCaughtMs = 240_000;

/**
 * The longest pause in a race that expects a pass or an overlap. Stalls that are too short to be excused, or that hit
 * the backend, can starve the copies for longer than the default.
 */
export const starvedGapMs = 40_000;

/** Options of `tryProgram`. */
export interface AttemptOptions {
  readonly backend?: string;
  readonly ttlMs?: number;
  readonly durationMs?: number;
  readonly longestGapMs?: number;
  readonly allowFreezeOverlap?: boolean;
  readonly kinds?: readonly RaceFaultKind[];
  /** Runs to the end and counts only the verdict, which also knows of stalls that were measured after a violation. */
  readonly isCorrect?: boolean;
}

const seconds = (ms: number | undefined) => (ms === undefined ? "" : (ms / 1000).toFixed(1));

/** Races a program with default settings until its first violation. */
export async function tryProgram(
  command: readonly string[],
  seed: number,
  { isCorrect = false, ...schedule }: AttemptOptions = {},
): Promise<RaceAttempt> {
  const clock = createRealClock();
  const startMs = clock.now();
  let found: RaceAttempt["found"];
  const onMoment = (moment: Violation) => {
    found ??= { moment, afterMs: clock.now() - startMs };
    return false;
  };
  const options = {
    program: { command },
    copies: 3,
    etcdMembers: 1,
    sign: { lines: defaultMarkers },
    seed,
  };
  try {
    const { moments, evidence, faults } = await runRace(
      { ...options, ...schedule },
      isCorrect ? {} : { onMoment },
    );
    if (moments[0] !== undefined) onMoment(moments[0]);
    return {
      found,
      error: found === undefined ? evidence.missing[0] : undefined,
      faults: faults
        .map(({ kind, fromMs, toMs }) => `${kind} ${seconds(fromMs)}-${seconds(toMs)}`)
        .join(", "),
    };
  } catch (error) {
    return { found, error: (error as Error).message };
  }
}
