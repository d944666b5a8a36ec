import { parseDurationMs } from "./parse-flags.ts";
import { programResult, type ShellProgram } from "./program.ts";

/** The Unix time at which every script starts, in seconds. */
const startSeconds = 1_800_000_000;

/** Simulates `sleep` by advancing virtual time. */
export const sleep: ShellProgram = ({ args, machine }) => {
  const times = args.map(parseDurationMs);
  if (times.length === 0 || times.includes(undefined)) return programResult(1);
  machine.time.pass(times.reduce<number>((sum, ms = 0) => sum + ms, 0) * machine.sleepMultiplier);
  return programResult(0);
};

/** Simulates `wait` by advancing virtual time until all background jobs have finished. */
export const waitForJobs: ShellProgram = ({ machine: { time, jobsEndMs } }) => {
  time.pass(Math.max(0, jobsEndMs - time.nowMs));
  return programResult(0);
};

/** Simulates `date`. It prints the virtual time unless another one is given. */
export const date: ShellProgram = async ({ args, machine, original }) => {
  machine.hasReadClock = true;
  const now = Math.floor(startSeconds + machine.time.nowMs / 1000);
  const hasExplicitDate = args.some((arg) => /^(?:-d|-r|--date|--reference)/.test(arg));
  return (
    (await original?.(hasExplicitDate ? args : ["-d", `@${now}`, ...args])) ??
    programResult(0, `${now}\n`)
  );
};
