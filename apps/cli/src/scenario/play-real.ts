import { formatSeconds } from "@leaderlab/clock";
import {
  checkRealScenario,
  estimateDurationMs,
  findPrograms,
  type ProgramVersions,
  type RealRun,
  RealRunError,
  type RealRunOptions,
  runRealScenario,
} from "@leaderlab/experiments/real";
import type { Scenario } from "@leaderlab/experiments/scenarios";
import { removeRunFolders } from "@leaderlab/lnd-node/run-folder";
import { InputError } from "@leaderlab/options";
import { killAllGroups } from "@leaderlab/processes";
import {
  exitBySignal,
  firstSignal,
  type ShutdownSignal,
  type Terminal,
} from "../terminal/terminal.ts";
import { LogFiles } from "./log-files.ts";
import type { RealOptions } from "./real-options.ts";

/** A scenario, and the programs to run it on. */
export interface PlayRealOptions {
  readonly scenario: Scenario;
  readonly real: RealOptions | undefined;
}

const progressIntervalMs = 10_000;

/**
 * Runs a scenario on real programs, with its expected duration and its progress on standard error.
 * A signal stops the programs and then ends this process. Throws an InputError if the scenario or a
 * program is unsuitable.
 */
export async function playReal(
  { scenario, real }: PlayRealOptions,
  terminal: Terminal,
  listeners: Pick<RealRunOptions, "onStart" | "onEvent" | "onLog"> = {},
): Promise<RealRun> {
  const { programs = {}, logsFolder } = real ?? {};
  const { env } = terminal;
  const interruption = new AbortController();
  let logs: LogFiles | undefined;
  let stopProgress = () => {};
  try {
    checkRealScenario(scenario, programs);
    findPrograms(scenario, programs, env);
    logs = logsFolder === undefined ? undefined : new LogFiles(logsFolder);
    const expectedMs = await estimateDurationMs(scenario);
    terminal.onExit(killAllGroups);
    terminal.onExit(removeRunFolders);
    void firstSignal(terminal, { exitStatus: exitBySignal }).then((signal) =>
      interruption.abort(signal),
    );
    return await runRealScenario(scenario, {
      programs,
      env,
      signal: interruption.signal,
      onEvent: listeners.onEvent,
      onStart(versions) {
        const duration = formatSeconds(expectedMs, 0);
        terminal.err(`Running on ${formatVersions(versions)}. This takes about ${duration}.\n`);
        stopProgress = showProgress(expectedMs, terminal);
        listeners.onStart?.(versions);
      },
      onLog(program, line) {
        logs?.write(program, line);
        listeners.onLog?.(program, line);
      },
    });
  } catch (error) {
    const { aborted, reason } = interruption.signal;
    if (aborted) terminal.end(exitBySignal(reason as ShutdownSignal));
    throw error instanceof RealRunError ? new InputError(error.message) : error;
  } finally {
    stopProgress();
    logs?.close();
    if (logs?.problem !== undefined) terminal.err(`The logs are incomplete: ${logs.problem}\n`);
  }
}

function formatVersions({ lnd, etcd, postgres }: ProgramVersions): string {
  return postgres === undefined
    ? `lnd ${lnd} and etcd ${etcd}`
    : `lnd ${lnd}, etcd ${etcd} and Postgres ${postgres}`;
}

/** Prints the elapsed time periodically, until the returned function is called. */
function showProgress(expectedMs: number, { clock, err }: Terminal): () => void {
  const startMs = clock.now();
  const timer = clock.setTimer(progressIntervalMs, () => {
    const elapsedMs = clock.now() - startMs;
    const relation = elapsedMs <= expectedMs ? " of about" : ", longer than the expected";
    err(`  … ${formatSeconds(elapsedMs, 0)}${relation} ${formatSeconds(expectedMs, 0)}\n`);
    timer.reset(progressIntervalMs);
  });
  return () => timer.cancel();
}
