import {
  type RunVerdict,
  simulationRevision,
  TimelineFileError,
  type TimelineReading,
  timelineEventLine,
} from "@leaderlab/cluster-core/state";
import * as z from "zod";
import { type ScheduledFault, scheduledFaultSchema } from "./scheduled-fault.ts";
import { type SimulationOptions, type SimulationResult, simulate } from "./simulate.ts";

const optionsSchema = z.strictObject({
  nodes: z.int().min(1).max(10_000),
  ttlSeconds: z.int().min(1),
  durationMs: z.number().min(0),
  hasProxy: z.boolean().optional(),
  etcdMembers: z.int().min(1).max(7).optional(),
});

/** The inputs of a recorded simulation. */
export interface RecordedRun {
  readonly options: SimulationOptions;
  readonly schedule: readonly ScheduledFault[];
}

/** The result of comparing a rerun with its recording. */
export interface ReplayOutcome {
  /** The rerun, which stops shortly after the first difference. */
  readonly result: SimulationResult;
  /**
   * `pass` if the timelines are identical. `inconclusive` if the recording has no events, or if the
   * timelines differ and the recording was made with another `simulationRevision`. Otherwise
   * `fail`.
   */
  readonly verdict: RunVerdict;
  /** The number of events in the recording. */
  readonly recordedEvents: number;
  /**
   * Whether the recording was made with this release's `simulationRevision`. Only then must the
   * timelines be identical.
   */
  readonly isSameRevision: boolean;
  /** The first event at which the timelines differ. Undefined if they are identical. */
  readonly difference?: {
    readonly seq: number;
    /** The event as a JSON line, or undefined if that timeline had already ended. */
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
      `${name}:1:1: this timeline was not recorded by sim, so it has no seed or schedule to rerun. View it with --page or --at.`,
    );
  }
  if (seed < 0) throw new TimelineFileError(`${name}:1:1: "seed" must not be negative`);
  const options = optionsSchema.safeParse(header.options);
  if (!options.success) throw headerError(name, "options", options.error);
  const parsedSchedule = z.array(scheduledFaultSchema).safeParse(schedule);
  if (!parsedSchedule.success) throw headerError(name, "schedule", parsedSchedule.error);
  return {
    options: { seed, ...options.data },
    schedule: parsedSchedule.data as readonly ScheduledFault[],
  };
}

function headerError(name: string, field: string, { issues }: z.ZodError): TimelineFileError {
  const [issue] = issues;
  const path = [field, ...(issue?.path ?? [])].join(".");
  return new TimelineFileError(`${name}:1:1: ${path}: ${issue?.message ?? "is wrong"}`);
}

/**
 * Reruns a recorded simulation and compares it with the recording, event by event, in constant
 * memory. Throws a TimelineFileError if the file is invalid.
 */
export async function replay(file: TimelineReading, name: string): Promise<ReplayOutcome> {
  const { options, schedule } = recordedRun(file, name);
  const recording = file.events[Symbol.iterator]();
  let difference: ReplayOutcome["difference"];
  let recordedEvents = 0;
  /** Read errors are deferred, because they must not be thrown into the running simulation. */
  let readError: Error | undefined;
  const readNextEvent = () => {
    try {
      const { done, value } = recording.next();
      if (done === true) return undefined;
      recordedEvents += 1;
      return value;
    } catch (error) {
      readError = error as Error;
      return undefined;
    }
  };
  const result = await simulate(options, schedule, {
    onEvent: (event) => {
      if (difference !== undefined || readError !== undefined) return;
      const recorded = readNextEvent();
      const [recordedLine, replayedLine] = [
        recorded && timelineEventLine(recorded),
        timelineEventLine(event),
      ];
      if (recordedLine !== replayedLine) {
        difference = {
          seq: event.seq,
          recorded: recordedLine?.trimEnd(),
          replayed: replayedLine.trimEnd(),
        };
      }
    },
    onProgress: () => readError === undefined && difference === undefined,
  });
  const leftoverEvent = difference === undefined ? readNextEvent() : undefined;
  if (leftoverEvent !== undefined) {
    difference = {
      seq: leftoverEvent.seq,
      recorded: timelineEventLine(leftoverEvent).trimEnd(),
      replayed: undefined,
    };
  }
  while (readError === undefined && readNextEvent() !== undefined);
  if (readError !== undefined) throw readError;
  const isSameRevision = (file.header.revision ?? 1) === simulationRevision;
  const isComparable = recordedEvents > 0 && (isSameRevision || difference === undefined);
  const verdict = !isComparable ? "inconclusive" : difference === undefined ? "pass" : "fail";
  return { result, verdict, recordedEvents, isSameRevision, ...(difference && { difference }) };
}
