import type { Clock } from "@leaderlab/clock";
import { type RaceRecording, writeTimeline } from "@leaderlab/cluster-core";
import type { SecretMasker } from "@leaderlab/secrets";
import { quoteForShell } from "@leaderlab/text";
import { followOnTimeline } from "../live/follow-on-timeline.ts";
import type { LiveHarness } from "../live/live-harness.ts";
import type { RacedProgram } from "../live/raced-program.ts";
import { getFaultTitle } from "../model/race-fault.ts";
import { classifyLine, type WorkMarkers } from "../model/work-lines.ts";
import type { RaceResult } from "../schedule/race-options.ts";
import { defaultTtlMs } from "../schedule/race-planner.ts";
import type { SmallestRace } from "../schedule/shrink-plan.ts";
import { findAdvice } from "../verdict/advice.ts";
import { causeOf, describeViolation } from "../verdict/describe-violation.ts";
import { explainViolations } from "../verdict/explain-violations.ts";
import { separateFencedWrites } from "../verdict/fencing.ts";
import { findTermStarts, listWorkSignals } from "../verdict/periodic-jobs.ts";
import { findWorkSpans, type Span } from "../verdict/spans.ts";
import { describeOutcome, findingTitles } from "./describe-outcome.ts";
import { KeyLog } from "./key-log.ts";
import { createProgramMasker } from "./program-masker.ts";

const sampleIntervalMs = 100;
/** Apart from its markers, a copy's output is recorded at most this often. */
const outputIntervalMs = 500;
const maxLines = 20_000;
const maxLineLength = 200;
const maxFindings = 1000;
const maxWorkSpans = 50_000;

/** A race whose verdict is known. */
export interface RaceSummary {
  readonly result: RaceResult;
  readonly seed: number;
  readonly command: readonly string[];
  /** The outcome of `shrinkRace`, if it ran. */
  readonly smallest: SmallestRace | undefined;
  /** The words of the command that repeats the race. */
  readonly reproduce: readonly string[];
}

/** Records a race for `leaderlab replay`. Create it in the `onStage` hook, and stop it when the race is over. */
export class RaceRecorder {
  readonly #harness: LiveHarness;
  readonly #markers: WorkMarkers | undefined;
  readonly #masker: SecretMasker;
  readonly #keys = new KeyLog();
  readonly #output: RaceRecording["output"][number][] = [];
  /** What the recording lacks because of its limits. */
  readonly #omitted = new Set<string>();
  readonly #lastLineMs = new Map<string, number>();
  /** Converts the times of the race to those of the timeline, which starts a little earlier. */
  #offsetMs = 0;
  /** Stops sampling etcd's keys. */
  readonly stop: () => void;

  constructor(
    harness: LiveHarness,
    program: RacedProgram,
    markers: WorkMarkers | undefined,
    clock: Clock,
  ) {
    const { record, timeline, etcd } = harness;
    this.#harness = harness;
    this.#markers = markers;
    this.#masker = createProgramMasker(program, process.env);
    const unsubscribe = timeline.onEvent(({ atMs }) => {
      this.#offsetMs = atMs - record.nowMs;
      unsubscribe();
    });
    followOnTimeline(harness, clock);
    const timer = clock.setTimer(sampleIntervalMs, () => {
      const leases = etcd.listLeases();
      if (leases !== undefined) this.#keys.sample(leases, this.#toTimeline(record.nowMs));
      timer.reset(sampleIntervalMs);
    });
    this.stop = () => timer.cancel();
  }

  /** Adds a line of a copy's output to the sample. */
  addLine(copy: string, line: string): void {
    const { nowMs } = this.#harness.record;
    const isMarker = this.#markers !== undefined && classifyLine(line, this.#markers) !== undefined;
    const isDue = nowMs >= (this.#lastLineMs.get(copy) ?? -outputIntervalMs) + outputIntervalMs;
    if (!(isMarker || isDue)) return;
    if (this.#output.length >= maxLines) {
      this.#omitted.add(`the output after the first ${maxLines} lines`);
      return;
    }
    this.#lastLineMs.set(copy, nowMs);
    // Masking comes before the final cut, which could otherwise leave half a password unrecognized.
    const text = this.#masker.mask(line.slice(0, 40 * maxLineLength)).slice(0, maxLineLength);
    this.#output.push({ copy, atMs: this.#toTimeline(nowMs), text });
  }

  /** Returns the content of the timeline file. */
  serialize(summary: RaceSummary): string {
    const race = this.#describe(summary);
    const omitted = [...this.#omitted, ...this.#keys.omitted];
    return writeTimeline(this.#harness.timeline.events, {
      race,
      ...(omitted.length > 0 && { omitted }),
    });
  }

  /** Returns the start of a list, and notes it if that leaves something out. */
  #limit<Item>(items: readonly Item[], max: number, name: string): readonly Item[] {
    if (items.length > max) this.#omitted.add(`${items.length - max} of ${items.length} ${name}`);
    return items.slice(0, max);
  }

  #toTimeline(raceMs: number): number {
    return Math.round(raceMs + this.#offsetMs);
  }

  #toTimelineSpan({ fromMs, toMs }: Span): Span {
    return { fromMs: this.#toTimeline(fromMs), toMs: this.#toTimeline(toMs) };
  }

  #describe({ result, seed, command, smallest, reproduce }: RaceSummary): RaceRecording {
    const { backend, copies } = this.#harness;
    const { verdict, evidence, faults, plan, ranMs } = result;
    const { events } = separateFencedWrites(result.events, { ttlMs: result.ttlMs ?? defaultTtlMs });
    const work = findWorkSpans(events, ranMs, findTermStarts(listWorkSignals(events))).toSorted(
      (a, b) => a.fromMs - b.fromMs,
    );
    const findings = listFindings(result, smallest, backend);
    const keptFindings = this.#limit(findings, maxFindings, "findings").toSorted(
      (a, b) => a.found.fromMs - b.found.fromMs,
    );
    return {
      version: 1,
      command: this.#masker.maskCommand(command),
      backend: { name: backend ?? "etcd", isBuiltIn: backend === undefined },
      copies: copies.map(({ name }) => name),
      seed,
      ttlMs: result.ttlMs ?? null,
      ...this.#toTimelineSpan({ fromMs: 0, toMs: ranMs }),
      verdict,
      missing: evidence.missing,
      faults: faults.map((fault, index) => {
        const caused = (isAccepted: boolean) =>
          findings.flatMap((one) =>
            one.cause === fault && one.isAccepted === isAccepted ? one.found : [],
          );
        const untilMs = faults[index + 1]?.fromMs ?? ranMs;
        return {
          kind: fault.kind,
          target: fault.target ?? null,
          ...this.#toTimelineSpan({ fromMs: fault.fromMs, toMs: fault.toMs ?? ranMs }),
          title: getFaultTitle(fault, backend),
          ...describeOutcome(fault, {
            violations: caused(false),
            accepted: caused(true),
            work,
            untilMs,
          }),
        };
      }),
      findings: keptFindings.map(({ found, cause, isAccepted, advice }) => {
        return {
          kind: found.kind,
          copies: found.copies,
          ...this.#toTimelineSpan(found),
          title: findingTitles[found.kind],
          description: describeViolation(found, backend),
          fault: cause === undefined ? null : faults.indexOf(cause),
          isAccepted,
          ...(advice && { advice }),
        };
      }),
      work: this.#limit(work, maxWorkSpans, "periods of work").map((span) => ({
        copy: span.copy,
        ...this.#toTimelineSpan(span),
      })),
      keys: this.#keys.keys,
      output: this.#output,
      sufficientFaults: smallest?.isTried
        ? smallest.plan.map((fault) => plan.indexOf(fault))
        : null,
      reproduce: this.#masker.maskCommand(reproduce).map(quoteForShell).join(" "),
    };
  }
}

/** Lists the violations, and then the accepted overlaps. */
function listFindings(result: RaceResult, smallest: SmallestRace | undefined, backend?: string) {
  const { faults, evidence } = result;
  const violations = explainViolations(result, smallest, backend).map(
    ({ violation, cause, advice }) => ({ found: violation, cause, advice, isAccepted: false }),
  );
  const accepted = (evidence.acceptedOverlaps ?? []).map((found) => {
    const cause = causeOf(found, faults);
    // A write that fencing has stopped leaves nothing to fix.
    const advice = found.kind === "oldToken" ? undefined : findAdvice(found, cause, backend);
    return { found, cause, advice, isAccepted: true };
  });
  return [...violations, ...accepted];
}
