import { type Cluster, type TimelineEvent, writeTimeline } from "@leaderlab/cluster-core";
import { writeOutput } from "@leaderlab/files";
import { InputError } from "@leaderlab/options";
import { formatCommand } from "@leaderlab/text";
import { checkTimelineFile, getTimelineOptions } from "../files/record-timeline.ts";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import type { Terminal } from "../terminal/terminal.ts";

/**
 * Throws an InputError if a timeline cannot be written to `path`. Otherwise, returns the function
 * that saves it after the run, which reports on standard error and resolves with whether it worked.
 */
export function prepareTimelineFile(path: string, isJson: boolean, terminal: Terminal) {
  const problem = checkTimelineFile(path);
  if (problem !== undefined) throw new InputError(escapeStrings(problem));
  return async (cluster: Cluster, events: readonly TimelineEvent[]): Promise<boolean> => {
    const text = writeTimeline(events, { options: getTimelineOptions(cluster) });
    try {
      await writeOutput(path, text, terminal.clock);
    } catch (error) {
      const reason = escapeStrings((error as Error).message);
      terminal.err(`leaderlab scenario: --timeline: ${reason}\n`);
      return false;
    }
    const command = formatCommand(["replay", path]);
    if (!isJson) terminal.err(`Saved the timeline. To see it in the web UI:\n  ${command}\n`);
    return true;
  };
}
