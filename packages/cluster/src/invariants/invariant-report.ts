import { type InvariantName, invariantNames, invariantTable } from "../timeline/invariant-table.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { type ClosedWindow, type WindowName, windowNames } from "../timeline/window-table.ts";
import type { WindowObserver } from "./windows.ts";

/** A violation of an invariant. */
export interface ReportedViolation {
  /** The sequence number of its event on the timeline. */
  readonly seq: number;
  /** Milliseconds since the timeline began. */
  readonly atMs: number;
  readonly message: string;
}

/** The status of one invariant, as plain JSON. */
export interface InvariantStatus {
  readonly name: InvariantName;
  /** A description of the invariant. */
  readonly says: string;
  /** null: not checked here. */
  readonly holds: boolean | null;
  readonly violations: readonly ReportedViolation[];
}

/**
 * Statistics for one kind of window, as plain JSON. Durations are in milliseconds of cluster time.
 */
export interface WindowSummary {
  readonly window: WindowName;
  /** The number of closed windows. `totalMs` and `longestMs` also cover only closed ones. */
  readonly count: number;
  readonly totalMs: number;
  readonly longestMs: number;
  /** The windows that are still open, with their duration so far. */
  readonly open: readonly ClosedWindow[];
  /** The 100 most recently closed windows, oldest first. */
  readonly closed: readonly ClosedWindow[];
}

/** All invariants and measurements since the cluster's start, as plain JSON. */
export interface InvariantReport {
  readonly invariants: readonly InvariantStatus[];
  readonly windows: readonly WindowSummary[];
}

/** How many violations to keep per invariant, and how many closed windows per kind. */
const maxKept = 100;

/** Which checks run in a cluster. */
export interface EnabledChecks {
  /** Whether etcd is observed, which is impossible with an external one. */
  readonly isObserved: boolean;
  readonly hasProxy: boolean;
}

/** Whether an invariant is checked; what must hold at the end is only checked in simulations. */
function isChecked(name: InvariantName, { isObserved, hasProxy }: EnabledChecks): boolean {
  if (name === "clusterRecovers" || name === "proxyFindsLeader") return false;
  return name === "proxyReachesLeader" ? hasProxy : isObserved;
}

/** Follows a timeline; the returned function gives the current report. */
export function followInvariants(
  timeline: Timeline,
  windows: WindowObserver,
  checks: () => EnabledChecks,
): () => InvariantReport {
  const violations = new Map<InvariantName, ReportedViolation[]>();
  const closedWindows = new Map<WindowName, Omit<WindowSummary, "open">>();
  timeline.onEvent((event) => {
    if (event.kind === "violation") {
      const { invariant, seq, atMs, message } = event;
      const known = violations.get(invariant) ?? [];
      if (known.length < maxKept) violations.set(invariant, [...known, { seq, atMs, message }]);
    } else if (event.kind === "windowClosed") {
      const { window, nodes, durationMs } = event;
      const { count, totalMs, longestMs, closed } =
        closedWindows.get(window) ?? emptySummary(window);
      closedWindows.set(window, {
        window,
        count: count + 1,
        totalMs: totalMs + durationMs,
        longestMs: Math.max(longestMs, durationMs),
        closed: [...closed.slice(1 - maxKept), { window, nodes, durationMs }],
      });
    }
  });
  const getStatus = (name: InvariantName): InvariantStatus => {
    const known = violations.get(name) ?? [];
    const holds = known.length > 0 ? false : isChecked(name, checks()) ? true : null;
    return { name, says: invariantTable[name], holds, violations: known };
  };
  return () => {
    const open = windows.open();
    return {
      invariants: invariantNames.map(getStatus),
      windows: windowNames.map((name) => ({
        ...(closedWindows.get(name) ?? emptySummary(name)),
        open: open.filter(({ window }) => window === name),
      })),
    };
  };
}

function emptySummary(window: WindowName): Omit<WindowSummary, "open"> {
  return { window, count: 0, totalMs: 0, longestMs: 0, closed: [] };
}
