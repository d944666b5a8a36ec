import { setFlagsFromString } from "node:v8";
import type { Clock } from "@leaderlab/clock";

/** The interval between samples of CPU usage. */
const sampleIntervalMs = 2000;
/** The process counts as idle if it used less CPU time than this in one interval. */
const busyThresholdMs = 200;
/** How many idle intervals pass before V8 is slowed down, so that a pause between bursts is free. */
const graceIntervals = 3;
/**
 * How many intervals V8 stays in its low-memory mode. It collects incrementally, in up to three
 * cycles.
 */
const trimIntervals = 5;

/** Dependencies that tests can replace. */
export interface IdleMemoryDeps {
  readonly clock: Pick<Clock, "setTimer">;
  /** Returns the CPU time that the process has used so far. */
  readonly cpuMs?: () => number;
  readonly setFlag?: (flag: string) => void;
}

/**
 * Returns memory to the operating system when the process goes idle. Otherwise V8 keeps the garbage
 * from the last requests until new ones arrive. `--optimize-for-size` slows V8 down by about a
 * quarter, so it is enabled for only a few seconds. Returns a function that stops the sampling.
 */
export function trimMemoryWhenIdle(deps: IdleMemoryDeps): () => void {
  const { clock, cpuMs = processCpuMs, setFlag = (flag) => setFlagsFromString(flag) } = deps;
  let lastCpuMs = cpuMs();
  let idleIntervals = Number.POSITIVE_INFINITY;
  let isTrimming = false;
  const sample = () => {
    const usedMs = cpuMs() - lastCpuMs;
    lastCpuMs += usedMs;
    idleIntervals = usedMs >= busyThresholdMs ? 0 : idleIntervals + 1;
    const shouldTrim =
      idleIntervals >= graceIntervals && idleIntervals < graceIntervals + trimIntervals;
    if (shouldTrim !== isTrimming) setFlag(`--${shouldTrim ? "" : "no-"}optimize-for-size`);
    isTrimming = shouldTrim;
    timer = clock.setTimer(sampleIntervalMs, sample);
  };
  let timer = clock.setTimer(sampleIntervalMs, sample);
  return () => timer.cancel();
}

function processCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
