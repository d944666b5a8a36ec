import { listOmissions, type TimelineFile } from "@leaderlab/cluster-core";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** Says on standard error what a recording lacks, and returns that list. */
export function warnIfIncomplete({ header, events }: TimelineFile, terminal: Terminal) {
  const omitted = listOmissions(header, events);
  if (omitted.length > 0) {
    const list = escapeStrings(omitted.join("; "));
    terminal.err(`This recording is incomplete. It lacks ${list}.\n`);
  }
  return omitted;
}
