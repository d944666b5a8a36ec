import { parseDuration } from "@leaderlab/clock";

/**
 * Parses a duration such as `1m30s` to milliseconds. Returns undefined if it is invalid.
 * @deprecated Use `parseDuration` from `leaderlab/clock`.
 */
export const parseSpan: (text: string) => number | undefined = parseDuration;
