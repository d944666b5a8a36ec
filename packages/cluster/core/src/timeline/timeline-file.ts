import type { RaceRecording } from "./race-recording.ts";
import type { TimelineEvent } from "./timeline-event.ts";

/** The first line of a timeline file. For a simulation, it holds everything needed to rerun it. */
export interface TimelineHeader {
  readonly format: typeof timelineFormat;
  /** The version of the file format. */
  readonly version: typeof formatVersion;
  /** The simulation's seed. A run on real sockets has none and cannot be rerun. */
  readonly seed?: number;
  /** The cluster's options, as plain JSON. */
  readonly options?: Readonly<Record<string, unknown>>;
  /** The faults and actions, as plain JSON. */
  readonly schedule?: readonly unknown[];
  /** The `simulationRevision` of the release that made the recording. Absent for revision 1. */
  readonly revision?: number;
  /** The faults and findings, if `leaderlab race` made the recording. */
  readonly race?: RaceRecording;
  /** Where the web UI was when it saved the file: how far it had played, and the time on screen. */
  readonly position?: { readonly presentMs: number; readonly cursorMs: number };
  /** What the file lacks, such as `the events before number 201`. Absent if nothing. */
  readonly omitted?: readonly string[];
}

/**
 * Incremented whenever the same seed and schedule start to produce different events. A recording
 * from another revision still opens, but a rerun may differ from it.
 */
export const simulationRevision = 13;

/** The content of a timeline file. */
export interface TimelineFile {
  readonly header: TimelineHeader;
  readonly events: readonly TimelineEvent[];
}

const timelineFormat = "leaderlab-timeline";
const formatVersion = 1;

/** An invalid timeline file. The message starts with the position, such as `run.jsonl:3:17:`. */
export class TimelineFileError extends Error {
  override readonly name = "TimelineFileError";
}

/** The last line of a file ends within its event, as it does if the disk filled up. */
class CutOffError extends TimelineFileError {
  readonly lineNumber: number;

  constructor(name: string, lineNumber: number) {
    super(`${name}:${lineNumber}:1: the last line is cut off. Delete it to use the other events.`);
    this.lineNumber = lineNumber;
  }
}

type TimelineOrigin = Omit<TimelineHeader, "format" | "version" | "revision">;

/** Serializes the header as a newline-terminated line. */
export function timelineHeaderLine(origin: TimelineOrigin = {}): string {
  const header: TimelineHeader = {
    format: timelineFormat,
    version: formatVersion,
    ...origin,
    ...(origin.seed !== undefined && { revision: simulationRevision }),
  };
  return `${JSON.stringify(header)}\n`;
}

/** Serializes an event as a newline-terminated line. */
export function timelineEventLine(event: TimelineEvent): string {
  return `${JSON.stringify(event)}\n`;
}

/** Serializes a timeline as JSON lines: the header, then one event per line. */
export function writeTimeline(events: readonly TimelineEvent[], origin?: TimelineOrigin): string {
  const omitted = listOmissions(origin ?? {}, events);
  const header = timelineHeaderLine({ ...origin, ...(omitted.length > 0 && { omitted }) });
  return [header, ...events.map(timelineEventLine)].join("");
}

/** Lists what a timeline lacks. The headers of earlier releases do not mention dropped events. */
export function listOmissions(
  { omitted }: Pick<TimelineHeader, "omitted">,
  events: readonly TimelineEvent[],
): readonly string[] {
  const dropped = (events[0]?.seq ?? 1) - 1;
  const known = Array.isArray(omitted) ? omitted.map(String) : [];
  return [
    ...new Set([...(dropped > 0 ? [`the events before number ${dropped + 1}`] : []), ...known]),
  ];
}

/**
 * Parses a timeline. `name` is the file name to use in error messages. A last line that is cut off is
 * listed in the header's `omitted`. Any other invalid line throws a TimelineFileError.
 */
export function parseTimeline(text: string, name: string): TimelineFile {
  const { header, events: unread } = readTimeline(text.split("\n"), name);
  const events: TimelineEvent[] = [];
  try {
    for (const event of unread) events.push(event);
  } catch (error) {
    if (!(error instanceof CutOffError)) throw error;
    const omitted = [...listOmissions(header, []), `line ${error.lineNumber}, which is cut off`];
    return { header: { ...header, omitted }, events };
  }
  return { header, events };
}

/** A timeline whose header has been read and whose events are read lazily. */
export interface TimelineReading {
  readonly header: TimelineHeader;
  /** Can be iterated once. Throws a TimelineFileError at the first invalid line. */
  readonly events: Iterable<TimelineEvent>;
}

/**
 * Parses a timeline lazily, one line at a time, so that files of any length can be read. Empty
 * lines are skipped.
 */
export function readTimeline(lines: Iterable<string>, name: string): TimelineReading {
  const lineIterator = lines[Symbol.iterator]();
  const header = parseHeader(readFirstLine(lineIterator, name), name);
  function* events() {
    let previous: TimelineEvent | undefined;
    for (let lineNumber = 2; ; lineNumber++) {
      const { done, value: line } = lineIterator.next();
      if (done === true) return;
      if (line.trim() === "") continue;
      let fields: Record<string, unknown>;
      try {
        fields = parseLine(line, lineNumber, name);
      } catch (error) {
        const isUnclosed = line.split("{").length > line.split("}").length;
        throw isUnclosed && isRestBlank(lineIterator) ? new CutOffError(name, lineNumber) : error;
      }
      previous = asEvent(fields, previous, `${name}:${lineNumber}:1`);
      yield previous;
    }
  }
  return { header, events: events() };
}

function isRestBlank(lines: Iterator<string>): boolean {
  for (let next = lines.next(); next.done !== true; next = lines.next())
    if (next.value.trim() !== "") return false;
  return true;
}

/** Parses the first line. A blank one has no fields, and so is reported as a missing header. */
function readFirstLine(lines: Iterator<string>, name: string): Record<string, unknown> {
  for (let isFirst = true; ; isFirst = false) {
    const { done, value: line } = lines.next();
    if (done === true) {
      throw new TimelineFileError(
        `${name}:1:1: the file is empty. Record a timeline with the --timeline flag of sim, up or scenario run.`,
      );
    }
    if (line.trim() !== "") return isFirst ? parseLine(line.trim(), 1, name) : {};
  }
}

function parseLine(line: string, lineNumber: number, name: string): Record<string, unknown> {
  let value: unknown;
  try {
    value = JSON.parse(line);
  } catch (error) {
    const { message } = error as Error;
    const position = Number(/at position (\d+)/.exec(message)?.[1] ?? line.length);
    // V8 quotes the line in some messages, and the file may be another one that holds a password.
    const reason = message.endsWith("is not valid JSON")
      ? "the line is not valid JSON"
      : message.replace(/ (in JSON )?at position \d+.*$/s, "");
    throw new TimelineFileError(`${name}:${lineNumber}:${position + 1}: ${reason}`);
  }
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    throw new TimelineFileError(`${name}:${lineNumber}:1: expected a JSON object`);
  }
  return value as Record<string, unknown>;
}

function parseHeader(header: Record<string, unknown>, name: string): TimelineHeader {
  const { format, version, schedule, seed, revision } = header;
  if (format !== timelineFormat) {
    throw new TimelineFileError(
      `${name}:1:1: expected a header {"format":"${timelineFormat}","version":${formatVersion}, …}`,
    );
  }
  if (version !== formatVersion) {
    throw new TimelineFileError(
      `${name}:1:1: version ${String(version)} of the format is not known, only ${formatVersion}`,
    );
  }
  if (schedule !== undefined && !Array.isArray(schedule)) {
    throw new TimelineFileError(`${name}:1:1: "schedule" is not a list`);
  }
  if (seed !== undefined && !Number.isSafeInteger(seed)) {
    throw new TimelineFileError(`${name}:1:1: "seed" is not a whole number`);
  }
  if (revision !== undefined && !Number.isSafeInteger(revision)) {
    throw new TimelineFileError(`${name}:1:1: "revision" is not a whole number`);
  }
  return header as unknown as TimelineHeader;
}

function asEvent(
  event: Record<string, unknown>,
  previous: TimelineEvent | undefined,
  position: string,
): TimelineEvent {
  const { seq, atMs, unixMs, kind } = event;
  if (typeof kind !== "string") throw new TimelineFileError(`${position}: an event needs a "kind"`);
  for (const [field, value] of Object.entries({ seq, atMs, unixMs })) {
    if (typeof value !== "number") {
      throw new TimelineFileError(`${position}: an event needs a number "${field}"`);
    }
  }
  if (previous !== undefined && seq !== previous.seq + 1) {
    throw new TimelineFileError(`${position}: event ${String(seq)} follows event ${previous.seq}`);
  }
  return event as unknown as TimelineEvent;
}
