import type { ParticipantSeries, Ramp } from "./mechanism-view.ts";
import type { TraceIndex } from "./trace-index.ts";
import {
  listBackoffs,
  listCheckResults,
  listKeepAlives,
  listShutdowns,
} from "./view-participant.ts";

/** A change of a countdown. Without a cause, the countdown stops. */
interface Step {
  readonly atMs: number;
  readonly dueMs: number;
  readonly cause: Ramp["cause"] | undefined;
}

const causes: Readonly<Record<string, Ramp["cause"]>> = {
  opened: "granted",
  granted: "granted",
  renewed: "renewed",
  reset: "reset",
  resumed: "resumed",
};

/** Returns the history of a node or a client up to `untilMs`. */
export function buildSeries(index: TraceIndex, name: string, untilMs: number): ParticipantSeries {
  const sessions = index.records("session", name, untilMs);
  const openings = sessions.filter(({ change }) => change === "opened");
  const session: Ramp[] = [];
  const lease: Ramp[] = [];
  for (const [position, { lease: id, atMs: startMs }] of openings.entries()) {
    const endMs = openings[position + 1]?.atMs ?? untilMs;
    const sessionSteps = sessions
      .filter((record) => record.lease === id)
      .map(({ atMs, deadlineMs, change }) => ({ atMs, dueMs: deadlineMs, cause: causes[change] }));
    const leaseSteps = index
      .records("lease", id, endMs)
      .map(({ atMs, expiresMs, change }) => ({ atMs, dueMs: expiresMs, cause: causes[change] }));
    session.push(...toRamps(sessionSteps, startMs, endMs));
    lease.push(...toRamps(leaseSteps, startMs, endMs));
  }
  return {
    maxLeftMs: [...session, ...lease].reduce((max, ramp) => Math.max(max, ramp.startLeftMs), 0),
    session,
    lease,
    keepAlives: listKeepAlives(index.records("keepAlive", name, untilMs)),
    leaderChecks: listCheckResults(index.records("leaderCheck", name, untilMs)),
    backoffs: listBackoffs(index.records("connection", name, untilMs), untilMs),
    shutdowns: listShutdowns(index.events(name, untilMs)).map(({ startMs, endMs = untilMs }) => ({
      startMs,
      endMs,
    })),
  };
}

/** Returns the graph of a countdown between two times. A ramp ends when it reaches zero. */
function toRamps(steps: readonly Step[], fromMs: number, toMs: number): readonly Ramp[] {
  return steps.flatMap(({ atMs, dueMs, cause }, position) => {
    const nextMs = steps[position + 1]?.atMs;
    const startMs = Math.max(atMs, fromMs);
    const endMs = Math.min(nextMs ?? toMs, toMs, dueMs);
    if (cause === undefined || endMs < startMs || nextMs === startMs) return [];
    return { startMs, endMs, startLeftMs: dueMs - startMs, endLeftMs: dueMs - endMs, cause };
  });
}
