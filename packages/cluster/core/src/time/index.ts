export { durationRangeSchema, periodSchema, shortestPeriodMs, spanSchema } from "./span-schema.ts";
export type { TimeControl } from "./time-control.ts";
