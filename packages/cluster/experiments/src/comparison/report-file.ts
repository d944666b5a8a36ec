import { eventWords, type TimelineEvent, TimelineFileError } from "@leaderlab/cluster-core/state";
import { isSecretName, maskSecrets } from "@leaderlab/secrets";
import { program } from "@leaderlab/text";
import * as z from "zod";
import type { Comparison } from "./compare-runs.ts";

/** One of the two runs in a report. */
export interface ReportedRun {
  /** The time at which the runs are aligned, in timeline milliseconds. */
  readonly originMs: number;
  readonly endMs: number;
  readonly events: readonly TimelineEvent[];
}

/** A line that a real lnd logged. */
export interface LogLine {
  readonly node: string;
  /** The time on the real run's timeline. */
  readonly atMs: number;
  readonly text: string;
}

/** A comparison with everything that the player needs to show it. */
export interface ComparisonReport extends Comparison {
  readonly scenario: {
    readonly name: string;
    /** The file or built-in name that was run. */
    readonly source: string;
    readonly nodes: number;
    readonly ttlMs: number;
  };
  /** The real programs and their versions, such as `lnd 0.21.99, etcd 3.6.16`. */
  readonly programs: string;
  /** How the real run was recorded, unless `scenario run --real` did it, and what the file omits. */
  readonly note?: string;
  /** The simulated run that is closest to the median. */
  readonly predicted: ReportedRun;
  readonly real: ReportedRun;
  readonly log: readonly LogLine[];
}

/** The size limit of a report file. */
export const maxReportBytes = 32 * 1024 * 1024;

const reportFormat = "leaderlab-comparison";
const formatVersion = 1;

/** The limits on a report's content, which keep it well below `maxReportBytes`. */
const maxEvents = 10_000;
const maxFacts = 5000;
const maxTextLength = 400;
/** The most log lines that a report holds. */
export const maxLogLines = 5000;

const masking = { isGreedy: true, placeholder: "****" } as const;

/**
 * Serializes a report. Secrets are masked and long texts are cut. A run with too many events
 * loses its routine invoices first, and then its end. The verdict always covers the whole run.
 */
export function writeReport(report: ComparisonReport): string {
  const omitted = [
    Math.max(report.predicted.events.length, report.real.events.length) > maxEvents && "events",
    Math.max(report.facts.length, report.moments.length) >= maxFacts && "facts",
    report.log.length > maxLogLines && "early log lines",
  ].filter(Boolean);
  const note = `This report reached its size limit, and omits some ${omitted.join(" and ")}. The verdict covers the whole run.`;
  const file = {
    format: reportFormat,
    version: formatVersion,
    ...report,
    ...(omitted.length > 0 && { note: `${note} ${report.note ?? ""}`.trim() }),
    facts: limitFacts(report.facts),
    moments: limitFacts(report.moments),
    predicted: limitRun(report.predicted),
    real: limitRun(report.real),
    log: report.log.slice(-maxLogLines),
  };
  const sanitize = (key: string, value: unknown) => {
    if (typeof value !== "string") return value;
    if (/password/i.test(key) || isSecretName(key)) return masking.placeholder;
    return maskSecrets(value.slice(0, 10 * maxTextLength), masking).slice(0, maxTextLength);
  };
  return `${JSON.stringify(file, sanitize)}\n`;
}

function limitFacts(facts: Comparison["facts"]): Comparison["facts"] {
  const firstDifference = facts.findIndex(({ verdict }) => verdict === "differs");
  return facts.filter((_fact, index) => index < maxFacts - 1 || index === firstDifference);
}

function limitRun(run: ReportedRun): ReportedRun {
  if (run.events.length <= maxEvents) return run;
  const invoices = run.events.filter(
    ({ kind }) => kind === "invoiceAdded" || kind === "invoiceFailed",
  );
  const outcome = (event: TimelineEvent | undefined) =>
    event?.kind === "invoiceAdded" && event.hungMs !== undefined ? event.seq : event?.kind;
  // An outage is defined by the invoices at its edges, so those in between can go.
  const routine = new Set(
    invoices.filter((event, index) =>
      [invoices[index - 1], invoices[index + 1]].every((next) => outcome(next) === outcome(event)),
    ),
  );
  const kept = run.events.filter((event) => !routine.has(event));
  const events = kept.slice(0, maxEvents);
  const seqs = new Map(events.map(({ seq }, index) => [seq, index + 1]));
  return {
    originMs: run.originMs,
    endMs: kept[maxEvents]?.atMs ?? run.endMs,
    events: events.map(({ cause, ...event }, index) => {
      const causeSeq = seqs.get(cause ?? 0);
      return { ...event, seq: index + 1, ...(causeSeq !== undefined && { cause: causeSeq }) };
    }),
  };
}

/** Returns true if a file is meant to be a report, judging by its name or its first kilobyte. */
export function isReport(start: string, name: string): boolean {
  return (
    name.endsWith(".report.json") ||
    new RegExp(`"format"\\s*:\\s*"${reportFormat}"`).test(start.slice(0, 1024))
  );
}

function createSchema() {
  const time = z.number().min(0).max(1e10);
  const value = z.union([time, z.string()]);
  const facts = z
    .array(
      z.object({
        name: z.string(),
        predicted: z.array(z.union([z.tuple([time, time]), z.string()])),
        typical: value,
        real: value.nullable(),
        verdict: z.enum(["agrees", "differs", "unmeasured"]),
      }),
    )
    .max(maxFacts);
  const event = z.looseObject({ kind: z.string(), seq: z.int(), atMs: time, unixMs: z.number() });
  const run = z.object({ originMs: time, endMs: time, events: z.array(event).max(maxEvents) });
  return z.object({
    verdict: z.enum(["pass", "fail", "inconclusive"]),
    missing: z.array(z.string()),
    runs: z.int().min(1),
    alignedAt: z.enum(["fault", "start"]),
    facts,
    moments: facts,
    scenario: z.object({ name: z.string(), source: z.string(), nodes: z.int(), ttlMs: time }),
    programs: z.string(),
    note: z.string().optional(),
    predicted: run,
    real: run,
    log: z.array(z.object({ node: z.string(), atMs: time, text: z.string() })).max(maxLogLines),
  });
}

/** Parses a report. `name` is the file name to use in error messages. Throws a TimelineFileError. */
export function parseReport(text: string, name: string): ComparisonReport {
  const advice = `Create it again with: ${program} scenario run FILE --real --compare`;
  const damaged = (reason: string) =>
    new TimelineFileError(`${name} is a damaged report: ${reason}. ${advice}`);
  if (text.length > maxReportBytes) throw damaged("it is larger than any report");
  if (text.trim() === "") throw damaged("the file is empty");
  let file: { readonly format?: unknown; readonly version?: unknown } | null;
  try {
    file = JSON.parse(text);
  } catch {
    throw damaged("it is not complete JSON");
  }
  if (file?.format !== reportFormat)
    throw new TimelineFileError(`${name} is not a report of leaderlab. ${advice}`);
  if (typeof file.version === "number" && file.version > formatVersion) {
    throw new TimelineFileError(
      `${name} has version ${file.version} of the report format, and this leaderlab reads only version ${formatVersion}. Upgrade leaderlab to open it.`,
    );
  }
  if (file.version !== formatVersion) throw damaged('"version" is missing or invalid');
  const { data, error } = createSchema().safeParse(file);
  if (data === undefined)
    throw damaged(`"${error.issues[0]?.path.join(".")}" is missing or invalid`);
  const report = data as unknown as ComparisonReport;
  for (const run of ["predicted", "real"] as const) {
    const event = report[run].events.find((candidate) => !isReadable(candidate));
    if (event !== undefined) throw damaged(`event ${event.seq} of "${run}" is invalid`);
  }
  return report;
}

/** Returns false if an event lacks a field that is needed to show it. */
function isReadable(event: TimelineEvent): boolean {
  try {
    eventWords(event, ({ kind }) => kind);
    return true;
  } catch {
    return false;
  }
}
