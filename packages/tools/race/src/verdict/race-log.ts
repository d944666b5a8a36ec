import type { RaceFaultKind } from "../model/race-fault.ts";
import type { Recording } from "./blind-spots.ts";
import type { ObservedFault } from "./fault-effect.ts";
import type { Tolerances } from "./violations.ts";

/** A finished race. */
export interface RaceLog extends Recording, Tolerances {
  readonly ranMs: number;
  readonly periodMs: number;
  readonly longestGapMs: number;
  readonly faults: readonly ObservedFault[];
  /** The kinds of fault that the race meant to inject. */
  readonly kinds: readonly RaceFaultKind[];
  /** Whether the user chose `kinds`, in which case a pass requires every kind to take effect. */
  readonly requiresAllKinds: boolean;
  /** `aborted`: the caller stopped the race. `stalled`: it gave up waiting for a copy to work again. */
  readonly stopReason: "finished" | "aborted" | "stalled";
  /** The copies whose links carried no traffic. */
  readonly unusedLinks?: readonly string[];
  /** Whether `longestGapMs` rests on a guess at the TTL of a backend's lock. */
  readonly isGapAssumed?: boolean;
  /** Whether the TTL turned out to be longer than the one for which the user chose the race's duration. */
  readonly isTtlMeasured?: boolean;
}
