import type { SearchRun } from "@leaderlab/experiments/worst-case";
import type { Harm, HarmKind, Outage } from "@leaderlab/lnd-cluster/state";
import type { TimelineLane } from "../view/lanes.ts";
import type { IncidentInput } from "./incident-input.ts";

/** One simulated run of an incident, with the data needed to draw it. */
export interface Trial extends Pick<SearchRun, "leader" | "hasClients"> {
  /** The zero-based number of the run in the search for the worst case. */
  readonly phase: number;
  readonly harm: Harm;
  /**
   * When the incident starts. `settledMs` is the time of the last significant event, and `endMs` is
   * the end of the run.
   */
  readonly beginMs: number;
  readonly settledMs: number;
  readonly endMs: number;
  readonly lanes: readonly TimelineLane[];
  readonly outages: readonly Outage[];
}

/** One kind of harm over a set of runs. */
export interface HarmSummary {
  /** The longest period in any run. */
  readonly worstMs: number;
  /** The sum over all runs. */
  readonly totalMs: number;
  /** The number of runs in which it occurred. */
  readonly affectedRuns: number;
  readonly runs: number;
}

/** A kind of harm that a change makes worse in some incident. */
export interface Regression {
  /** A description such as `lnd-1 is partitioned from etcd for 180 s`. */
  readonly incident: string;
  readonly kind: HarmKind;
  readonly before: HarmSummary;
  readonly after: HarmSummary;
}

/** A one-line configuration change that reduces the harm and does not make split brain worse. */
export interface Suggestion {
  readonly oldLine: string;
  readonly newLine: string;
  /** The same trials as without the change, by phase. */
  readonly trials: readonly Trial[];
  /** The incidents that it was tested against on new seeds, in `runsPerCheck` runs each. */
  readonly checkedIncidents: readonly string[];
  readonly runsPerCheck: number;
  readonly tradeoffs: readonly Regression[];
  /** Up to which length of an etcd outage it holds. It is a clause without a full stop. */
  readonly limit: string;
  /** Set if short outages make the leader exit more often. It is a clause without a full stop. */
  readonly needlessFailovers: string | undefined;
}

/** A change that helps in the user's incident, but makes split brain worse. */
export interface Rejection extends Regression {
  readonly newLine: string;
}

/** A progress update from the analysis of an incident. */
export type AnalysisProgress =
  | {
      readonly kind: "refused";
      readonly field: keyof IncidentInput;
      readonly message: string;
      readonly line: number | undefined;
    }
  /**
   * The analysis has started, and `count` trials follow. `notes` lists the ways in which the
   * simulation differs from the user's lnd.conf and probe.
   */
  | {
      readonly kind: "begun";
      readonly incident: string;
      readonly count: number;
      readonly notes: readonly string[];
    }
  | { readonly kind: "trial"; readonly trial: Trial }
  | { readonly kind: "working"; readonly caption: string }
  /** Suggestions arrive best first. */
  | { readonly kind: "suggestion"; readonly suggestion: Suggestion }
  | { readonly kind: "rejection"; readonly rejection: Rejection }
  /** There are no more suggestions. */
  | { readonly kind: "done" };

/** Summarizes one kind of harm over a set of runs. */
export function summarizeHarm(
  runs: readonly { readonly harm: Harm }[],
  kind: HarmKind,
): HarmSummary {
  const periods = runs.map(({ harm }) => harm[kind]).filter((ms) => ms > 0);
  return {
    worstMs: Math.max(0, ...periods),
    totalMs: periods.reduce((sum, ms) => sum + ms, 0),
    affectedRuns: periods.length,
    runs: runs.length,
  };
}
