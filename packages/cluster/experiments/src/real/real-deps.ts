import type { Clock, Random } from "@leaderlab/clock";
import type { Launcher } from "@leaderlab/real-lnd/programs";
import type { CpuMeter } from "./cpu-meter.ts";
import type { ElectionMonitor } from "./election-monitor.ts";
import type { FoundPrograms } from "./find-programs.ts";

/** What all parts of a real run share. */
export interface RealDeps {
  readonly clock: Clock;
  readonly random: Random;
  /** The run's temporary folder. */
  readonly folder: string;
  readonly programs: FoundPrograms;
  readonly launcher: Launcher;
  readonly cpuMeter: CpuMeter;
  readonly monitor: ElectionMonitor;
  /** Ends the run without a verdict, because a program is unsuitable. */
  readonly abort: (error: Error) => void;
}

/** Callbacks that make the relays to a server refuse connections while it is down. */
export interface ServerHooks {
  onStop(address: string): void;
  onStart(address: string): Promise<void>;
}

export const loopback = "127.0.0.1";
