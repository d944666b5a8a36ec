import { type Clock, formatSeconds, poll } from "@leaderlab/clock";
import { isWorkSignal } from "../model/copy-event.ts";
import { RaceError } from "../model/race-error.ts";
import { quoteLastLines } from "../model/work-lines.ts";
import { describeMoment } from "../verdict/describe-violation.ts";
import { continuousWorkMs, findGaps, findWorkSpans, type Span } from "../verdict/spans.ts";
import type { ExitStatus, Harness } from "./harness.ts";
import type { ScheduleOptions } from "./race-options.ts";

export const defaultStartTimeoutMs = 30_000;
/** A program must write to the server within this time after it starts working. */
const firstWriteTimeoutMs = 10_000;
/** A program may crash a few times while its link is slow. After this many crashes of every copy, the race gives up. */
const maxFailures = 3;
/** It also gives up after this many clean exits of every copy, unless one has connected to the server. */
const maxCleanExits = 5;
/** The time for an election once a lock has expired. */
const maxReelectionMs = 2000;
const pollIntervalMs = 50;
/**
 * The minimum wait for a job's second run before its absence is an error. A race that waits less is
 * too short, which the verdict reports anyway.
 */
const minSuspiciousPauseMs = 5000;

/** The timing of a program, as measured during startup. */
export interface ProgramProfile {
  readonly firstWorkMs: number;
  /** The longest TTL of its leases; undefined if it has none. */
  readonly ttlMs: number | undefined;
  /** The pause between two runs of a periodic job, or 0 if it works continuously. */
  readonly periodMs: number;
}

/** Waits until a copy works, and profiles the program. Rejects with a RaceError if none works, or none uses the server. */
export async function awaitStartup(
  harness: Harness,
  options: Pick<ScheduleOptions, "startTimeoutMs" | "ttlMs" | "durationMs" | "longestGapMs">,
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<ProgramProfile> {
  const { copies, record, etcd, backend } = harness;
  const { startTimeoutMs = defaultStartTimeoutMs, durationMs = Number.POSITIVE_INFINITY } = options;
  let ttlMs: number | undefined;
  const sampleLeases = () => {
    for (const leaseTtlMs of etcd.listLeaseTtls())
      ttlMs = Math.max(ttlMs ?? leaseTtlMs, leaseTtlMs);
  };
  const waitUntil = (isDone: () => boolean, deadlineMs: number) => {
    const sample = () => {
      sampleLeases();
      return isDone() || signal.aborted;
    };
    return poll(clock, sample, {
      timeoutMs: deadlineMs - record.nowMs,
      intervalMs: pollIntervalMs,
    });
  };
  // A lock that is held only during a job would be missed by polling.
  const unsubscribe = record.onEvent(sampleLeases);
  try {
    const findFirstWork = () => record.events.find(isWorkSignal);
    await waitUntil(() => findFirstWork() !== undefined || keepsExiting(harness), startTimeoutMs);
    const firstWorkMs = findFirstWork()?.atMs;
    if (firstWorkMs === undefined) {
      if (signal.aborted) throw new RaceError("the race was stopped before any copy worked");
      throw new RaceError(
        explainNoWork(harness, keepsExiting(harness) ? undefined : startTimeoutMs),
      );
    }
    const deadline = (timeoutMs: number) => firstWorkMs + Math.min(timeoutMs, durationMs);
    const usesServer = () =>
      backend === undefined
        ? ttlMs !== undefined || etcd.hasWrites
        : copies.some(({ traffic }) => traffic.bytes > 0);
    await waitUntil(usesServer, deadline(firstWriteTimeoutMs));
    if (!usesServer()) requireOverlapOnServer(harness);
    const listWorkSpans = () => findWorkSpans(record.events, record.nowMs);
    const hasWorkedAfter = (runMs: number) =>
      listWorkSpans().some(({ toMs }) => toMs >= runMs + continuousWorkMs);
    const workedAgain = () => hasWorkedAfter(firstWorkMs);
    await waitUntil(workedAgain, deadline(startTimeoutMs));
    if (!workedAgain() && !signal.aborted && options.longestGapMs === undefined)
      rejectUnknownInterval(harness, Math.min(startTimeoutMs, durationMs));
    const listPauses = () =>
      findGaps(listWorkSpans(), record.nowMs)
        .slice(0, -1)
        .map(({ fromMs, toMs }) => toMs - fromMs);
    // A job often runs once at startup and then on a schedule, so its first pause can be shorter than its interval.
    if (listPauses().length > 0) {
      const secondRunMs = record.nowMs;
      await waitUntil(() => hasWorkedAfter(secondRunMs), deadline(2 * startTimeoutMs));
    }
    const pauseMs = Math.round(Math.max(0, ...listPauses()));
    const isJob = !wasFalseStart(listWorkSpans(), pauseMs, options.ttlMs ?? ttlMs);
    return { firstWorkMs, ttlMs, periodMs: isJob ? pauseMs : 0 };
  } finally {
    unsubscribe();
  }
}

/**
 * Returns true if the program has settled into continuous work after a short pause. Latency can cost a cautious leader
 * its first term, and the copies then wait for that lock to expire.
 */
function wasFalseStart(spans: readonly Span[], pauseMs: number, ttlMs = 0): boolean {
  const hasSettled = spans.some(({ fromMs, toMs }) => toMs - fromMs >= continuousWorkMs);
  return hasSettled && pauseMs <= ttlMs + maxReelectionMs;
}

function keepsExiting({ copies, record }: Harness): boolean {
  if (copies.every(({ failures }) => failures >= maxFailures)) return true;
  const countExits = (name: string) =>
    record.events.filter(({ kind, copy }) => kind === "ended" && copy === name).length;
  return copies.every(
    ({ name, traffic }) => traffic.bytes === 0 && countExits(name) >= maxCleanExits,
  );
}

/** Handles a program that has not written to the server. Throws unless its copies are connected and already overlap. */
function requireOverlapOnServer({ copies, record, backend }: Harness): void {
  const [violation] = record.moments({ longestGapMs: Number.POSITIVE_INFINITY });
  if (violation !== undefined && copies.some(({ traffic }) => traffic.bytes > 0)) return;
  const observation = violation === undefined ? "a copy works" : describeMoment(violation);
  const problem =
    backend === undefined
      ? "none has written to the etcd of this race. The program must hold its election at the address in ETCD_ENDPOINTS, or {etcd} in its arguments."
      : "no traffic has passed through the link of any copy. The program must hold its lock at the address in LAB_BACKEND, or {backend} in its arguments.";
  throw new RaceError([`${observation}, but ${problem}`, ...mentionExits(copies)].join("\n"));
}

/** Points out a copy that has exited, which may be the real cause of a failed start. */
function mentionExits(copies: Harness["copies"]): readonly string[] {
  const copy = copies.find(({ lastExit }) => lastExit !== undefined);
  if (copy?.lastExit === undefined) return [];
  return [`${copy.name} exited on its own, with ${describeExit(copy.lastExit)}`];
}

function describeExit({ code, signal }: ExitStatus): string {
  if (signal === "SIGKILL") return "SIGKILL. Check whether it ran out of memory.";
  if (signal !== null) return `${signal}: it crashed.`;
  if (code === 0)
    return "exit code 0. The program must keep running in the foreground, rather than finish or daemonize.";
  return code === 127
    ? "exit code 127, which means that a command was not found."
    : `exit code ${code}`;
}

/** Throws if the program may be a healthy job with a long interval, which the race would wrongly report as idle. */
function rejectUnknownInterval({ record }: Harness, waitedMs: number): void {
  const hasExited = record.events.some(({ kind }) => kind === "ended");
  const hasViolation = record.moments({ longestGapMs: Number.POSITIVE_INFINITY }).length > 0;
  if (waitedMs < minSuspiciousPauseMs || hasExited || hasViolation) return;
  throw new RaceError(
    `${record.events.find(isWorkSignal)?.copy} worked once, and no copy worked in the next ${formatSeconds(waitedMs)}. If this is a periodic job, shorten its interval, or make --start-timeout and --for longer than the interval. Otherwise pass --gap to have the pause reported.`,
  );
}

function explainNoWork(
  { copies, record, backend }: Harness,
  timeoutMs: number | undefined,
): string {
  const [copy] = copies.toSorted((a, b) => b.lines.length - a.lines.length);
  const reason =
    timeoutMs === undefined
      ? `every copy exited before it started working, with ${describeExit(copy?.lastExit ?? { code: null, signal: null })}`
      : `no copy worked within ${formatSeconds(timeoutMs)}. Pass --start-timeout if the program needs longer, or ${backend === undefined ? "--begins, --http or --key" : "--begins or --http"} if it signals its work in another way.`;
  return [
    reason,
    ...(timeoutMs === undefined ? [] : mentionExits(copies)),
    ...(record.rejectedReport
      ? [`A request to LAB_WORK was rejected: ${record.rejectedReport}.`]
      : []),
    copy?.lines.length
      ? `The last lines of ${copy.name}:\n${quoteLastLines(copy.lines)}`
      : "It printed nothing.",
  ].join("\n");
}
