import { type Clock, formatSeconds } from "@leaderlab/clock";
import {
  describeInjection,
  describeViolation,
  type RaceHooks,
  type RaceOptions,
  type RaceProgress,
} from "@leaderlab/race/run";

/** A TTL above this prints a hint, because one round of faults would take minutes. */
const longTtlMs = 15_000;
/** A race that has printed nothing for this long says that it is still running. */
const heartbeatMs = 20_000;

/** Returns hooks that print a race's progress, and a function that stops the heartbeat. */
export function reportProgress(
  {
    seed,
    backend,
    lacksEndMarker,
  }: Pick<RaceOptions, "seed" | "backend"> & { readonly lacksEndMarker?: boolean },
  clock: Clock,
  print: (line: string) => void,
): Pick<RaceHooks, "onWork" | "onFault" | "onMoment"> & { stop(): void } {
  const startMs = clock.now();
  let endMs: number | undefined;
  const log = (line: string) => {
    print(line);
    heartbeat.reset(heartbeatMs);
  };
  const heartbeat = clock.setTimer(heartbeatMs, () => {
    const elapsed = formatSeconds(clock.now() - startMs, 0);
    if (endMs === undefined) log(`Waiting for the program to work, ${elapsed} so far …`);
    else log(`  … ${elapsed} so far, ${describeRemaining(endMs - clock.now())}`);
  });
  const note = (progress: RaceProgress | undefined) => {
    if (progress !== undefined) endMs = clock.now() + progress.remainingMs;
  };
  return {
    onWork(ttlMs, progress) {
      note(progress);
      log(`A copy is working. Injecting faults with seed ${seed}.`);
      if (progress !== undefined)
        log(`Expect the race to take about ${formatRoughly(progress.remainingMs)}.`);
      if (ttlMs === undefined && backend !== undefined)
        log("Assuming a TTL of 3 s. Pass --ttl if the lock's timeout is different.");
      if ((ttlMs ?? 0) > longTtlMs)
        log(
          `The TTL is ${formatSeconds(ttlMs ?? 0)}. A TTL of 3 s, or fewer --faults, keeps a race short.`,
        );
    },
    onFault(fault, progress) {
      note(progress);
      const suffix = progress === undefined ? "" : ` (${describeProgress(progress)})`;
      log(`  ${describeInjection(fault, backend)}${suffix}`);
    },
    onMoment(violation) {
      const { kind, fromMs } = violation;
      const doubt = lacksEndMarker && kind === "two" ? ", unless one has stopped (no --ends)" : "";
      log(
        `  ${describeViolation(violation, backend)}, from ${formatSeconds(fromMs, 1)} on${doubt}`,
      );
      return undefined;
    },
    stop: () => heartbeat.cancel(),
  };
}

function describeProgress({ injected, planned, remainingMs }: RaceProgress): string {
  const total = planned === undefined ? "" : ` of ${planned}`;
  return `fault ${injected}${total}, ${describeRemaining(remainingMs)}`;
}

function describeRemaining(ms: number): string {
  return ms > 0 ? `about ${formatRoughly(ms)} left` : "waiting for the copies";
}

/** Rounds to 5 s below two minutes, and to whole minutes from there on. */
function formatRoughly(ms: number): string {
  return ms < 120_000
    ? `${Math.max(1, Math.round(ms / 5000)) * 5} s`
    : `${Math.round(ms / 60_000)} min`;
}
