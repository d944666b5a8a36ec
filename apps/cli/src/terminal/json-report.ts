import type { RunVerdict } from "@leaderlab/cluster-core";

/**
 * Formats a result for `--json`, as one line. `status` is the verdict of a command that gives one.
 * Version 1 of a report may gain fields, but never loses any.
 */
export function formatJsonReport(report: object, status?: RunVerdict): string {
  return `${JSON.stringify({ version: 1, status, ...report })}\n`;
}
