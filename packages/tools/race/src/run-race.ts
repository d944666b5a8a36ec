import { createRealClock } from "@leaderlab/clock/real";
import { checkStillReachable } from "./live/connect-backend.ts";
import { type LiveHarness, startLiveHarness } from "./live/live-harness.ts";
import { pollWork, probeHttp } from "./live/poll-work.ts";
import type { RacedProgram } from "./live/raced-program.ts";
import { RaceError } from "./model/race-error.ts";
import type { WorkMarkers } from "./model/work-lines.ts";
import { conductRace } from "./schedule/conduct-race.ts";
import type { RaceResult, ScheduleHooks, ScheduleOptions } from "./schedule/race-options.ts";

/** The signals that show that a copy is working. Reports to LAB_WORK always count as well. */
export interface WorkSign {
  readonly lines?: WorkMarkers | undefined;
  /**
   * A copy counts as working while this path on its port responds with 200. Redirects are not
   * followed.
   */
  readonly httpPath?: string | undefined;
  /**
   * A copy counts as working while this key exists in etcd. `{name}` stands for the copy's name.
   */
  readonly key?: string | undefined;
}

/** Options of `runRace`. */
export interface RaceOptions extends ScheduleOptions {
  readonly program: RacedProgram;
  readonly copies: number;
  readonly sign: WorkSign;
  /**
   * The `HOST:PORT` of a server that holds the lock, such as Redis. Each copy gets its own link to it, in LAB_BACKEND
   * and `{backend}`. Default: an etcd in this process.
   */
  readonly backend?: string | undefined;
}

/** Callbacks that report a race's progress. */
export interface RaceHooks extends ScheduleHooks {
  /** Called for each line that a copy prints. */
  onLine?(copy: string, line: string): void;
  /** Called with the harness once the server is ready, before the first copy starts. */
  onStage?(harness: LiveHarness): void;
}

/**
 * Runs copies of a program against an etcd in this process or a backend, injects faults, and checks that exactly one copy works at
 * a time. Rejects with a RaceError if the program cannot be started or never works.
 *
 * @example
 * const { verdict, evidence } = await runRace({
 *   program: { command: ["./worker"] },
 *   copies: 3,
 *   etcdMembers: 1,
 *   seed: 1,
 *   sign: { lines: defaultMarkers },
 * });
 */
export async function runRace(options: RaceOptions, hooks: RaceHooks = {}): Promise<RaceResult> {
  const { clock = createRealClock() } = hooks;
  const { lines, httpPath, key } = options.sign;
  const { backend } = options;
  if (backend !== undefined && key !== undefined)
    throw new RaceError("--key cannot read a backend's keys. Use --begins, --http or LAB_WORK.");
  const harness = await startLiveHarness({
    backend,
    lines,
    etcdMembers: options.etcdMembers,
    clock,
    onLine: hooks.onLine,
  });
  const polling = new AbortController();
  const deps = { record: harness.record, clock, signal: polling.signal };
  try {
    hooks.onStage?.(harness);
    for (let count = 0; count < options.copies; count++) {
      const copy = await harness.addCopy(options.program);
      const { name } = copy;
      if (httpPath !== undefined) {
        const probe = async () =>
          copy.isRunning && probeHttp(`http://127.0.0.1:${copy.port}${httpPath}`);
        void pollWork(name, probe, deps);
      }
      if (key !== undefined) {
        void pollWork(name, async () => harness.etcd.hasKey(key.replaceAll("{name}", name)), deps);
      }
    }
    const result = await conductRace(harness, options, { ...hooks, clock });
    const hasOnlyIdled =
      result.verdict === "fail" && result.moments.every(({ kind }) => kind === "none");
    if (backend !== undefined && hasOnlyIdled) await checkStillReachable(backend);
    return result;
  } finally {
    polling.abort();
    await harness.close();
  }
}
