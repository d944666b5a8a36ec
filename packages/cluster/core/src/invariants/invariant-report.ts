import { program } from "@leaderlab/text";
import {
  type InvariantChecks,
  type InvariantName,
  invariantNames,
  invariantTable,
} from "../timeline/invariant-table.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { decideVerdict, type RunVerdict } from "../timeline/verdict.ts";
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
  /** Null if the invariant cannot be checked in this cluster, or has not been exercised yet. */
  readonly holds: boolean | null;
  /** How many times something happened that could have violated it. */
  readonly checks: number;
  /** If `holds` is null, explains why the invariant was not exercised and how to exercise it. */
  readonly missing?: string;
  readonly violations: readonly ReportedViolation[];
}

/**
 * Statistics for one kind of window, such as a period without a leader (see `WindowName`).
 * Durations are in milliseconds of cluster time.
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
  /** `fail` after any violation, and `inconclusive` until an invariant has been exercised. */
  readonly verdict: RunVerdict;
  /** For an inconclusive verdict, the evidence that is missing and how to obtain it. */
  readonly missing: readonly string[];
}

/** How many violations to keep per invariant, and how many closed windows per kind. */
const maxRetainedEntries = 100;

/** Which checks run in a cluster. */
export interface EnabledChecks {
  /** Whether etcd is observed, which is impossible with an external one. */
  readonly isEtcdObserved: boolean;
  /** Whether the lab is a single node without etcd. Default: false. */
  readonly isStandalone?: boolean;
  readonly hasProxy: boolean;
  readonly counts: Readonly<InvariantChecks>;
}

const externalEtcdHint = "it cannot be checked with an external etcd; use the built-in one";
const standaloneHint = "this lab has no etcd or election; start one with two or more nodes";
const simulationOnlyHint = `it is only checked at the end of a simulation; run \`${program} sim\``;
const noElectionHint = "no node has been elected yet; start one";

/** Why an invariant has not been exercised, and what would exercise it. */
const unexercisedHints: Readonly<Record<InvariantName, string>> = {
  leaderKeyHasLease: "no election key has been created yet; start a node",
  leaseKept: "no election key has expired yet; kill a node and wait for its TTL",
  ownKeyOnly: "no election key has been deleted yet; stop the leader",
  electedInOrder: noElectionHint,
  firstInLineLeads: noElectionHint,
  clusterRecovers: simulationOnlyHint,
  proxyReachesLeader: "no request has gone through the proxy yet; send one",
  proxyFindsLeader: simulationOnlyHint,
  acknowledgedWriteKept:
    "etcd has not been restarted with data yet; stop and start a single-member etcd",
  watchComplete: "no watcher has received a change yet; stop the leader",
};

function explainMissing(name: InvariantName, checks: EnabledChecks): string {
  const { isEtcdObserved, isStandalone, hasProxy } = checks;
  if (unexercisedHints[name] === simulationOnlyHint) return simulationOnlyHint;
  if (name === "proxyReachesLeader") {
    return hasProxy ? unexercisedHints[name] : "this cluster has no proxy; start it with one";
  }
  if (isStandalone) return standaloneHint;
  return isEtcdObserved ? unexercisedHints[name] : externalEtcdHint;
}

/** Returns the verdict on a cluster's invariants. */
function computeVerdict(invariants: readonly InvariantStatus[], checks: EnabledChecks) {
  const etcdAdvice = checks.isEtcdObserved
    ? "start a node and let it be elected"
    : "most of them cannot be checked with an external etcd, so use the built-in one";
  const advice = checks.isStandalone ? standaloneHint : etcdAdvice;
  const isExercised = invariants.some(({ holds }) => holds !== null);
  const missing = isExercised ? [] : [`no invariant has been exercised; ${advice}`];
  const hasFailed = invariants.some(({ holds }) => holds === false);
  return { verdict: decideVerdict(hasFailed, missing), missing };
}

/** Subscribes to a timeline, and returns a function that builds the current report. */
export function trackInvariants(
  timeline: Timeline,
  windows: WindowObserver,
  getChecks: () => EnabledChecks,
): () => InvariantReport {
  const violations = new Map<InvariantName, ReportedViolation[]>();
  const closedWindows = new Map<WindowName, Omit<WindowSummary, "open">>();
  timeline.onEvent((event) => {
    if (event.kind === "violation") {
      const { invariant, seq, atMs, message } = event;
      const recordedViolations = violations.get(invariant) ?? [];
      if (recordedViolations.length < maxRetainedEntries)
        violations.set(invariant, [...recordedViolations, { seq, atMs, message }]);
    } else if (event.kind === "windowClosed") {
      const { window, nodes, durationMs } = event;
      const { count, totalMs, longestMs, closed } =
        closedWindows.get(window) ?? emptySummary(window);
      closedWindows.set(window, {
        window,
        count: count + 1,
        totalMs: totalMs + durationMs,
        longestMs: Math.max(longestMs, durationMs),
        closed: [...closed.slice(1 - maxRetainedEntries), { window, nodes, durationMs }],
      });
    }
  });
  const getStatus = (name: InvariantName, enabledChecks: EnabledChecks): InvariantStatus => {
    const recordedViolations = violations.get(name) ?? [];
    const checks = enabledChecks.counts[name] ?? 0;
    const holds = recordedViolations.length > 0 ? false : checks > 0 ? true : null;
    const missing = holds === null && { missing: explainMissing(name, enabledChecks) };
    return {
      name,
      says: invariantTable[name],
      holds,
      violations: recordedViolations,
      checks,
      ...missing,
    };
  };
  return () => {
    const open = windows.open();
    const enabledChecks = getChecks();
    const invariants = invariantNames.map((name) => getStatus(name, enabledChecks));
    return {
      ...computeVerdict(invariants, enabledChecks),
      invariants,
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

/** Returns how often each invariant of a report was exercised, omitting those that never were. */
export function countChecks({ invariants }: InvariantReport): InvariantChecks {
  return Object.fromEntries(
    invariants.flatMap(({ name, checks }) => (checks > 0 ? [[name, checks]] : [])),
  );
}
