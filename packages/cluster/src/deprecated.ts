/** Names of earlier releases; they keep working. */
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
export type {
  /** @deprecated Use `FaultChange`. */
  FaultChange as FaultNews,
} from "./faults/fault-board.ts";
export type {
  /** @deprecated Use `AppliedToxic`. */
  AppliedToxic as Poisoning,
  /** @deprecated Use `RuntimeKind`. */
  RuntimeKind as FabricKind,
} from "./faults/fault-kind.ts";
export type {
  /** @deprecated Use `ChunkContent`. */
  ChunkContent as PieceContent,
  /** @deprecated Use `LinkChunk`. */
  LinkChunk as Piece,
} from "./faults/toxic.ts";
export type {
  /** @deprecated Use `InvariantStatus`. */
  InvariantStatus as InvariantStanding,
  /** @deprecated Use `WindowSummary`. */
  WindowSummary as WindowStanding,
} from "./invariants/invariant-report.ts";
export {
  /** @deprecated Use `describeScheduledFault`. */
  describeScheduledFault as describeSpan,
  /** @deprecated Use `ScheduledFault`. */
  type ScheduledFault as Span,
} from "./simulation/scheduled-fault.ts";
export type {
  /** @deprecated Use `WindowTotals`. */
  WindowTotals as WindowTally,
} from "./simulation/simulate.ts";
export type {
  /** @deprecated Use `EventBody`. */
  EventBody as Happening,
} from "./timeline-event.ts";
