import { fileURLToPath } from "node:url";
import { createRealClock } from "@leaderlab/clock/real";
import { type Moment, runRace, usualLines } from "@leaderlab/race/run";

/** What a race with one seed showed. */
export interface TriedRace {
  /** The first moment that must not happen, and when it was noticed since the race began. */
  readonly found: { readonly moment: Moment; readonly afterMs: number } | undefined;
  readonly error: string | undefined;
}

/** Runs a race of one of the workers beside this file, `wrong/no_lease.py`, or of a program at an absolute path. */
export function tryRace(program: string, seed: number): Promise<TriedRace> {
  const path = fileURLToPath(new URL(program, new URL("workers/", import.meta.url)));
  if (program.endsWith(".py")) return tryProgram(["python3", path], seed);
  return tryProgram(program.endsWith(".mjs") ? [process.execPath, path] : [path], seed);
}

/** Runs a race with default settings, until its first finding. */
export async function tryProgram(command: readonly string[], seed: number): Promise<TriedRace> {
  const clock = createRealClock();
  const startMs = clock.now();
  let found: TriedRace["found"];
  const options = { copies: 3, etcdMembers: 1, sign: { lines: usualLines }, seed };
  try {
    await runRace(
      { ...options, program: { command } },
      {
        onMoment(moment) {
          found ??= { moment, afterMs: clock.now() - startMs };
          return false;
        },
      },
    );
    return { found, error: undefined };
  } catch (error) {
    return { found, error: (error as Error).message };
  }
}
