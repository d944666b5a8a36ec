import type { Position } from "../findings/finding.ts";
import type { ElectionStatus } from "./lnd-settings.ts";

/** How systemd or Docker supervises a process. A time of Infinity means no limit. */
export interface Supervision {
  /** When the service counts as started: at once, when lnd notifies systemd, or when the process exits. */
  readonly startedWhen: "running" | "notified" | "exited";
  readonly startLimitMs: number;
  /** The watchdog timeout. lnd never pings systemd's watchdog. */
  readonly watchdogMs: number;
  /** The restart policy in systemd's terms, such as `no`, `always` or `on-failure`. */
  readonly restart: string;
  /** The exit codes that count as clean besides 0, and those that override the restart policy. */
  readonly exitCodes?: Readonly<Record<"clean" | "restarted" | "notRestarted", readonly number[]>>;
  readonly restartDelayMs: number;
  /** The start rate limit: at most `starts` within `withinMs`. */
  readonly burst: { readonly starts: number; readonly withinMs: number };
}

/** A systemd service that runs lnd. */
export interface ServiceUnit {
  readonly election: ElectionStatus;
  readonly supervision: Supervision;
  /** The flags that give a simulated node its version and election timings. Default: none. */
  readonly lndFlags?: readonly string[] | undefined;
  /** Which of its processes systemd signals when it stops, such as `mixed`. */
  readonly killMode?: string;
  readonly afterStart: readonly string[];
  readonly positions: ReadonlyMap<string, Position>;
}
