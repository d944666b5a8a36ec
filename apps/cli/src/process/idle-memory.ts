import { setFlagsFromString } from "node:v8";
import type { Clock } from "@leaderlab/clock";

/** How often the process's work is looked at. */
const lookMs = 2000;
/** With less processor time than this between two looks, the process rests. */
const busyMs = 200;
/** For how many looks V8 is asked for memory: it collects its garbage in small steps, up to three times. */
const savingLooks = 5;

/** The parts of the process that a test can replace. */
export interface MemoryAtRestParts {
  readonly clock: Pick<Clock, "setTimer">;
  /** The processor time that was used so far. */
  readonly cpuMs?: () => number;
  readonly setFlag?: (flag: string) => void;
}

/**
 * Returns memory to the system when the process rests after work: left alone, V8 keeps the garbage of the last requests
 * until others come. V8 is asked for memory for a few seconds only, because it runs a quarter slower meanwhile. The
 * returned function ends this.
 */
export function saveMemoryAtRest(parts: MemoryAtRestParts): () => void {
  const { clock, cpuMs = processCpuMs, setFlag = (flag) => setFlagsFromString(flag) } = parts;
  let seenMs = cpuMs();
  let hasWorked = false;
  let looksLeft = 0;
  const saveFor = (looks: number) => {
    if (looks > 0 !== looksLeft > 0) setFlag(`--${looks > 0 ? "" : "no-"}optimize-for-size`);
    looksLeft = looks;
  };
  const look = () => {
    const usedMs = cpuMs() - seenMs;
    seenMs += usedMs;
    const isBusy = usedMs >= busyMs;
    if (isBusy) saveFor(0);
    else if (hasWorked) saveFor(savingLooks);
    else if (looksLeft > 0) saveFor(looksLeft - 1);
    hasWorked = isBusy;
    timer = clock.setTimer(lookMs, look);
  };
  let timer = clock.setTimer(lookMs, look);
  return () => timer.cancel();
}

function processCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
