import * as z from "zod";
import {
  simulationRevision,
  TimelineFileError,
  type TimelineReading,
  timelineEventLine,
} from "../timeline/timeline-file.ts";
import { type ScheduledFault, scheduledFaultSchema } from "./scheduled-fault.ts";
import { type SimulationOptions, type SimulationResult, simulate } from "./simulate.ts";

const optionsSchema = z.strictObject({
  nodes: z.int().min(1).max(10_000),
  ttlSeconds: z.int().min(1),
  durationMs: z.number().min(0),
  hasProxy: z.boolean().optional(),
  etcdMembers: z.int().min(1).max(7).optional(),
});

/** What a recorded simulation was made from. */
export interface RecordedRun {
  readonly options: SimulationOptions;
  readonly schedule: readonly ScheduledFault[];
}

/** The comparison of a repeated run with its recording. */
export interface ReplayOutcome {
  readonly result: SimulationResult;
  /** The number of events in the recording. */
  readonly recordedEvents: number;
  /** Whether this release simulates like the one that made the recording, so that both must be equal. */
  readonly isSameRevision: boolean;
  /** The first place where the two differ; undefined when they are equal. */
  readonly difference?: {
    readonly seq: number;
    /** The events as lines of JSON; undefined where one timeline has ended. */
    readonly recorded: string | undefined;
    readonly replayed: string | undefined;
  };
}

/** Reads the parameters of a simulation from a timeline's header. Throws a TimelineFileError. */
export function recordedRun(
  { header }: Pick<TimelineReading, "header">,
  name: string,
): RecordedRun {
  const { seed, schedule } = header;
  if (seed === undefined || schedule === undefined) {
    throw new TimelineFileError(
      `${name}:1:1: this timeline was not simulated: only one with a seed and a schedule is replayed`,
    );
  }
  const options = optionsSchema.safeParse(header.options);
  if (!options.success) throw wrongHeader(name, "options", options.error);
  const spans = z.array(scheduledFaultSchema).safeParse(schedule);
  if (!spans.success) throw wrongHeader(name, "schedule", spans.error);
  return { options: { seed, ...options.data }, schedule: spans.data as readonly ScheduledFault[] };
}

function wrongHeader(name: string, field: string, { issues }: z.ZodError): TimelineFileError {
  const [issue] = issues;
  const path = [field, ...(issue?.path ?? [])].join(".");
  return new TimelineFileError(`${name}:1:1: ${path}: ${issue?.message ?? "is wrong"}`);
}

/**
 * Repeats a recorded simulation and compares it event by event; the memory needed does not grow with the file. Throws a
 * TimelineFileError.
 */
export async function replay(file: TimelineReading, name: string): Promise<ReplayOutcome> {
  const { options, schedule } = recordedRun(file, name);
  const recording = file.events[Symbol.iterator]();
  let difference: ReplayOutcome["difference"];
  let recordedEvents = 0;
  /** A simulation would treat an exception during an event's callback as its own error. */
  let failure: Error | undefined;
  const next = () => {
    try {
      const { done, value } = recording.next();
      if (done === true) return undefined;
      recordedEvents += 1;
      return value;
    } catch (error) {
      failure = error as Error;
      return undefined;
    }
  };
  const result = await simulate(options, schedule, {
    onEvent: (event) => {
      if (difference !== undefined || failure !== undefined) return;
      const recorded = next();
      const [before, now] = [recorded && timelineEventLine(recorded), timelineEventLine(event)];
      if (before !== now) {
        difference = { seq: event.seq, recorded: before?.trimEnd(), replayed: now.trimEnd() };
      }
    },
    onProgress: () => failure === undefined,
  });
  const left = difference === undefined ? next() : undefined;
  if (left !== undefined) {
    difference = {
      seq: left.seq,
      recorded: timelineEventLine(left).trimEnd(),
      replayed: undefined,
    };
  }
  while (failure === undefined && next() !== undefined);
  if (failure !== undefined) throw failure;
  const isSameRevision = (file.header.revision ?? 1) === simulationRevision;
  return { result, recordedEvents, isSameRevision, ...(difference && { difference }) };
}
