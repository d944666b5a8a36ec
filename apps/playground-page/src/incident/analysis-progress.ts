import type { Harm, HarmKind, Outage } from "@leaderlab/cluster/state";
import type { TimelineLane } from "../view/lanes.ts";
import type { IncidentInput } from "./incident-input.ts";

/** One simulated run of an incident, with the data needed to draw it. */
export interface Trial {
  /** How much later the incident starts than in the first trial. */
  readonly shiftMs: number;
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

/** A metric that a suggested change makes worse. */
export interface Tradeoff {
  /** A description such as `lnd-1 is cut off from etcd for 300 s`. */
  readonly incident: string;
  readonly kind: HarmKind;
  readonly beforeMs: number;
  readonly afterMs: number;
}

/** A one-line configuration change that reduces the harm. */
export interface Suggestion {
  readonly oldLine: string;
  readonly newLine: string;
  readonly tries: readonly Trial[];
  /** The other incidents that it was tested against. */
  readonly checkedIncidents: readonly string[];
  readonly tradeoffs: readonly Tradeoff[];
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
   * simulation differs from the user's lnd.conf.
   */
  | {
      readonly kind: "begun";
      readonly incident: string;
      readonly count: number;
      readonly notes: readonly string[];
    }
  | { readonly kind: "try"; readonly trial: Trial }
  | { readonly kind: "working"; readonly caption: string }
  /** Suggestions arrive best first. */
  | { readonly kind: "suggestion"; readonly suggestion: Suggestion }
  /** There are no more suggestions. */
  | { readonly kind: "done" };
