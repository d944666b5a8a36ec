import type { ExpectationResult } from "@leaderlab/cluster/scenarios";
import type { TimelineEvent } from "@leaderlab/cluster/state";
import type { Lesson } from "../lessons/lesson.ts";
import type { OwnSettings } from "../lessons/own-settings.ts";
import type { Night } from "../night/night.ts";
import type { NightProgress } from "../night/night-report.ts";
import type { RunSpec } from "./start-run.ts";
import type { ReadTimeline } from "./timeline-parts.ts";

/** What the page asks of the simulation. Every question has a number, which its answer repeats. */
export type SimulationRequest =
  /** Is answered once the simulation has loaded. */
  | { readonly ask: "ping" }
  /** Begins a run and plays it up to a time. */
  | { readonly ask: "run"; readonly spec: RunSpec; readonly untilMs: number }
  /** Goes on with the present run. */
  | { readonly ask: "extend"; readonly untilMs: number }
  /** Begins to study a reader's night or, without one, does the next run of that study. */
  | { readonly ask: "night"; readonly night?: Night }
  /** Reads a timeline's file; its events are asked for part by part. */
  | { readonly ask: "timeline"; readonly file: Blob; readonly name: string }
  | { readonly ask: "timelinePart"; readonly from: number }
  /** Keeps a recording for the lessons that play it. */
  | { readonly ask: "recording"; readonly text: string; readonly name: string }
  /** Plays a lesson to its end, with what was chosen in its task. */
  | {
      readonly ask: "lessonRun";
      readonly lesson: Lesson;
      readonly chosen: Readonly<Record<string, string | number>>;
      readonly seed: number;
      readonly own: OwnSettings;
    };

/** New events of a run, and how far it has come. */
export interface PlayedPart {
  readonly events: readonly TimelineEvent[];
  readonly nowMs: number;
  /** Steps that could not be done. */
  readonly problems: readonly string[];
}

/** A lesson's run, judged. */
export interface PlayedLesson extends PlayedPart {
  /** The event at which the run stops for the question. */
  readonly stop: TimelineEvent | undefined;
  /** Milliseconds after the question's moment, the right choice, or a node's name. */
  readonly answer: number | string | undefined;
  readonly pass: readonly ExpectationResult[];
  /** The readiness probe, if the lesson is about one, and the states in which it is ready. */
  readonly probe: { readonly command: string; readonly readyIn: readonly string[] } | undefined;
}

/** The answer to each question. */
export interface SimulationAnswers {
  readonly ping: undefined;
  readonly run: PlayedPart;
  readonly night: NightProgress;
  readonly extend: PlayedPart;
  readonly timeline: ReadTimeline;
  readonly timelinePart: readonly TimelineEvent[];
  readonly recording: undefined;
  readonly lessonRun: PlayedLesson;
}

/** A message to the worker. */
export type ToWorker = SimulationRequest & { readonly id: number };

/** A message from it. */
export type FromWorker =
  | { readonly id: number; readonly answer: SimulationAnswers[keyof SimulationAnswers] }
  | { readonly id: number; readonly error: string };
