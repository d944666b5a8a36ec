import type { Clock, Timer } from "@leaderlab/clock";
import { readThreadCpuWaitsMs } from "@leaderlab/processes";

/** How much a run suffered from a busy machine. */
export interface CpuStarvation {
  /** The longest that one program, or the lab itself, waited for a CPU within any 10 s. */
  readonly waitMs: number;
  /** Whether that wait is too long for the run's times to be trusted. */
  readonly isStarved: boolean;
}

const sampleIntervalMs = 250;
const samplesPerWindow = 10_000 / sampleIntervalMs;
/** About as long as a takeover on loopback. Shorter waits also occur with little other load. */
const maxWaitMs = 2000;
/** Timers fire this much late even on an idle machine. */
const ignoredLagMs = 10;

interface ProcessWaits {
  /** Each thread's total at the previous sample. */
  totalsMs: ReadonlyMap<number, number>;
  /** The wait in each of the most recent samples. */
  readonly samplesMs: number[];
}

/**
 * Measures how long processes were runnable but not running. Threads wait at the same time, so each
 * sample counts the one that waited longest. Without /proc, only this process's timer lag is known.
 */
export class CpuMeter {
  readonly #processes = new Map<number, ProcessWaits>();
  readonly #lagSamplesMs: number[] = [];
  readonly #readWaits: typeof readThreadCpuWaitsMs;
  readonly #timer: Timer;
  #waitMs = 0;

  constructor(clock: Clock, readWaits = readThreadCpuWaitsMs) {
    this.#readWaits = readWaits;
    let dueMs = clock.now() + sampleIntervalMs;
    this.#timer = clock.setTimer(sampleIntervalMs, () => {
      this.#record(this.#lagSamplesMs, Math.max(0, clock.now() - dueMs - ignoredLagMs));
      this.#sampleProcesses();
      dueMs = clock.now() + sampleIntervalMs;
      this.#timer.reset(sampleIntervalMs);
    });
  }

  /** Measures a process from now on, until the returned function is called. */
  track(pid: number): () => void {
    this.#processes.set(pid, { totalsMs: this.#readWaits(pid), samplesMs: [] });
    return () => this.#processes.delete(pid);
  }

  /** Stops measuring, and returns the result. */
  stop(): CpuStarvation {
    this.#timer.cancel();
    return { waitMs: Math.round(this.#waitMs), isStarved: this.#waitMs > maxWaitMs };
  }

  #sampleProcesses(): void {
    for (const [pid, waits] of this.#processes) {
      const totalsMs = this.#readWaits(pid);
      const deltasMs = [...totalsMs].map(([id, ms]) => ms - (waits.totalsMs.get(id) ?? 0));
      waits.totalsMs = totalsMs;
      this.#record(waits.samplesMs, Math.max(0, ...deltasMs));
    }
  }

  #record(samplesMs: number[], waitMs: number): void {
    if (samplesMs.push(waitMs) > samplesPerWindow) samplesMs.shift();
    const windowMs = samplesMs.reduce((sum, ms) => sum + ms, 0);
    this.#waitMs = Math.max(this.#waitMs, windowMs);
  }
}
