/** Puts the app's calls on the timeline. A running lab keeps them apart, so that polls evict no other event. */
import type { CallEvent, TimelineEvent } from "@leaderlab/cluster-core";
import {
  type CallPosition,
  type LoggedCall,
  type LoggedMessage,
  readMessage,
} from "@leaderlab/lnd-sim";
import type { StatusCode } from "@leaderlab/rpc";
import { pluralize } from "@leaderlab/text";
import type { Trace, TraceMark } from "./trace.ts";

/** A trace as one timeline. */
export interface MergedTrace {
  readonly events: readonly TimelineEvent[];
  /** The index of the first event after the mark. */
  readonly markIndex: number;
  /** What the events lack, for the header of their file. */
  readonly omitted: readonly string[];
}

interface PositionedEvent {
  readonly position: CallPosition;
  readonly body: CallEvent;
}

/** Merges a trace's calls into its events, and renumbers the result. */
export function mergeCalls({ events: original, logs }: Trace, mark: TraceMark): MergedTrace {
  const calls = logs.flatMap((log) => log.calls);
  // Sorted newest first, so that the next event to merge is at the end.
  const pending = calls.flatMap(toEvents).sort((a, b) => b.position.order - a.position.order);
  const events: TimelineEvent[] = [];
  const newSeqs = new Map<number | undefined, number>();
  const callSeqs = new Map<number, number>();
  let markIndex = 0;
  const nextSeq = () => (original[0]?.seq ?? 1) + events.length;
  for (const [index, { cause: oldCause, ...event }] of original.entries()) {
    const cause = newSeqs.get(oldCause);
    newSeqs.set(event.seq, nextSeq());
    events.push({ ...event, seq: nextSeq(), ...(cause && { cause }) });
    if (event.seq <= mark.seq) markIndex = events.length;
    while ((pending.at(-1)?.position.afterSeq ?? Infinity) <= event.seq) {
      const { position, body } = pending.pop() as PositionedEvent;
      const unixMs = Math.max(position.unixMs, event.unixMs);
      const cause = callSeqs.get(body.call);
      if (cause === undefined) callSeqs.set(body.call, nextSeq());
      // The timeline's clock stops while the process cannot run, and the time of day does not.
      const atMs = Math.min(
        event.atMs + unixMs - event.unixMs,
        original[index + 1]?.atMs ?? Infinity,
      );
      events.push({ ...body, seq: nextSeq(), atMs, unixMs, ...(cause && { cause }) });
      if (position.order <= mark.order) markIndex = events.length;
    }
  }
  const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);
  const droppedCalls = sum(logs.map((log) => log.droppedCalls));
  const droppedMessages = sum(calls.map((call) => call.droppedMessages));
  const omitted = [
    droppedCalls > 0 ? pluralize(droppedCalls, "older call") : [],
    droppedMessages > 0 ? `${pluralize(droppedMessages, "older message")} of streams` : [],
  ].flat();
  return { events, markIndex, omitted };
}

function toEvents(logged: LoggedCall): PositionedEvent[] {
  const { node, definition, id: call, start, end, request, response, messages } = logged;
  const fields = { node, method: definition?.name ?? logged.method, call };
  const read = (message: LoggedMessage | undefined) =>
    message && {
      content: readMessage(message, logged),
      ...(message.isTruncated && { isTruncated: true as const }),
    };
  // A two-way stream may get its first request long after it has opened.
  const opening = definition?.kind === "bidi" ? undefined : request;
  const events: PositionedEvent[] = [
    {
      position: start,
      body: { kind: "callSent", ...fields, ...(messages && { isStream: true }), ...read(opening) },
    },
  ];
  for (const message of messages ?? []) {
    if (message === opening) continue;
    const { direction } = message;
    const body = { kind: "callMessage", ...fields, direction, ...read(message) } as const;
    events.push({ position: message, body });
  }
  if (end === undefined) return events;
  const code = logged.status as StatusCode;
  const message = logged.error === "context canceled" && code === "CANCELLED" ? null : logged.error;
  const body: CallEvent = {
    kind: "callEnded",
    ...fields,
    code,
    ...(message !== null && { message }),
    tookMs: Math.round(end.unixMs - start.unixMs),
    ...(!messages && read(response)),
  };
  return [...events, { position: end, body }];
}
