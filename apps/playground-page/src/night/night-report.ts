import type { Harm, HarmKind, Outage } from "@leaderlab/cluster/state";
import type { TimelineLane } from "../view/lanes.ts";
import type { Night } from "./night.ts";

/** One run of a night, with what is drawn of it. */
export interface NightTry {
  /** How much later than in the first try the incident begins. */
  readonly shiftMs: number;
  readonly harm: Harm;
  /** When the incident begins, when the last thing happens, and when the run ends. */
  readonly beginMs: number;
  readonly settledMs: number;
  readonly endMs: number;
  readonly lanes: readonly TimelineLane[];
  readonly outages: readonly Outage[];
}

/** What a changed line makes worse. */
export interface Price {
  /** `lnd-1 is cut off from etcd for 300 s` */
  readonly incident: string;
  readonly kind: HarmKind;
  readonly beforeMs: number;
  readonly afterMs: number;
}

/** A changed line that helps. */
export interface Remedy {
  readonly oldLine: string;
  readonly newLine: string;
  readonly tries: readonly NightTry[];
  /** The other incidents that it was played against. */
  readonly checked: readonly string[];
  readonly prices: readonly Price[];
}

/** The next thing that is known about a night. */
export type NightProgress =
  | {
      readonly kind: "refused";
      readonly field: keyof Night;
      readonly message: string;
      readonly line: number | undefined;
    }
  /** `count` tries follow. `notes` say where the simulation differs from the reader's lnd.conf. */
  | {
      readonly kind: "begun";
      readonly incident: string;
      readonly count: number;
      readonly notes: readonly string[];
    }
  | { readonly kind: "try"; readonly played: NightTry }
  | { readonly kind: "working"; readonly words: string }
  /** The best line comes first. */
  | { readonly kind: "remedy"; readonly remedy: Remedy }
  /** No further line helps. */
  | { readonly kind: "done" };
