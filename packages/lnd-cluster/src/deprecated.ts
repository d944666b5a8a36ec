/** Names from earlier releases, kept for compatibility. */
export {
  /** @deprecated Use `OverrideError`. */
  OverrideError as KnobError,
  /** @deprecated Use `OverrideSettings`. */
  type OverrideSettings as KnobSettings,
  /** @deprecated Use `parseOverrides`. */
  parseOverrides as parseKnobChanges,
} from "@leaderlab/lnd-sim";
export type {
  /** @deprecated Use `ReadinessChange`. */
  ReadinessChange as ReadinessNews,
} from "./clients/readiness-probes.ts";
export type * from "./faults/deprecated.ts";
export type {
  /** @deprecated Use `InvariantStatus`. */
  InvariantStatus as InvariantStanding,
  /** @deprecated Use `WindowSummary`. */
  WindowSummary as WindowStanding,
} from "./invariants/invariant-report.ts";
export type {
  /** @deprecated Use `EventBody`. */
  EventBody as Happening,
} from "./timeline/timeline-event.ts";
