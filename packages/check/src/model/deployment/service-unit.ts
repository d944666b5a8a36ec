import type { Position } from "../finding.ts";
import type { ElectionUse } from "./election.ts";

/** How systemd or Docker treats a process. Times are in milliseconds; Infinity: no limit. */
export interface Supervision {
  /** When it takes the process as started: at once, when lnd says so, or when its first process has ended. */
  readonly startsWhen: "running" | "notified" | "exited";
  readonly startLimitMs: number;
  /** lnd never reports to systemd's watchdog. */
  readonly watchdogMs: number;
  /** As systemd names it: `no`, `always`, `on-failure` … */
  readonly restart: string;
  readonly restartDelayMs: number;
  /** More starts than this in that time are refused. */
  readonly burst: { readonly starts: number; readonly withinMs: number };
}

/** A service of systemd that runs an lnd. */
export interface ServiceUnit {
  readonly election: ElectionUse;
  readonly supervision: Supervision;
  /** Names of the probes that stand for its ExecStartPost commands. */
  readonly afterStart: readonly string[];
  /** The positions of its settings, by name. */
  readonly positions: ReadonlyMap<string, Position>;
}
