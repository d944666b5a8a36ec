import type { LogEntryView, MemberLogView } from "./mechanism-view.ts";
import type { TraceIndex } from "./trace-index.ts";

const maxEntries = 4;

/** Returns the end of a member's raft log at `atMs`. */
export function viewLog(index: TraceIndex, member: string, atMs: number): MemberLogView {
  const wipes = [member, "etcd"].flatMap((process) => index.events(process, atMs));
  const wipedMs = Math.max(...wipes.map((wipe) => wipe.atMs));
  const entries = new Map<string, LogEntryView>();
  for (const record of index.records("logEntry", member, atMs)) {
    const { term, client, label, state, atMs: sinceMs } = record;
    if (sinceMs <= wipedMs) continue;
    const entry = { index: record.index, term, client, label, state, sinceMs };
    entries.set(`${entry.index} ${term}`, entry);
  }
  return { member, entries: [...entries.values()].slice(-maxEntries) };
}
