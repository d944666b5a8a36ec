/** Names from earlier releases, kept for compatibility. */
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
