import type { ProbeOutput } from "@leaderlab/check-shell/judge-in";
import type { EtcdSample, TraceRecord } from "@leaderlab/cluster-core/memory";
import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import type { ExpectationResult } from "@leaderlab/experiments/scenarios";
import type { CustomSettings } from "../lessons/custom-settings.ts";
import type { Lesson } from "../lessons/lesson.ts";
import type { RunSpec } from "../simulation/start-run.ts";
import type { Harm } from "../view/harm.ts";
import type { ProbeRequest } from "../view/probe-request.ts";
import type { Safeguards } from "../view/safeguards.ts";
import type { ClusterForm, RunLink } from "../your-cluster/cluster-link.ts";
import type { Refusal, ReviewedCluster } from "../your-cluster/read-form.ts";
import type { RecordedRun } from "../your-cluster/record-run.ts";
import type { TimelineSummary } from "./timeline-batches.ts";

/** A request from the page to the simulation worker. The `ask` field holds its kind. */
export type SimulationRequest =
  /** Responds once the worker has loaded. */
  | { readonly ask: "ping" }
  /** Starts a run and simulates it up to a time. */
  | { readonly ask: "run"; readonly spec: RunSpec; readonly untilMs: number }
  /** Returns the last lines that a node of the current run has logged up to a time. */
  | { readonly ask: "log"; readonly node: string; readonly untilMs: number }
  /** Runs a probe once. */
  | ({ readonly ask: "probe" } & ProbeRequest)
  /** Continues the current run. */
  | { readonly ask: "extend"; readonly untilMs: number }
  /** Validates the form of "Your cluster", and judges its probe. */
  | { readonly ask: "reviewCluster"; readonly form: ClusterForm }
  /** Simulates one run of the user's cluster. */
  | { readonly ask: "clusterRun"; readonly link: RunLink }
  /** Parses a timeline file, whose events are then requested in batches. */
  | { readonly ask: "timeline"; readonly file: Blob; readonly name: string }
  | { readonly ask: "timelinePart"; readonly from: number }
  /** Stores a recording for the lessons that use it. */
  | { readonly ask: "recording"; readonly text: string; readonly name: string }
  /** Runs a lesson to its end with the reader's choices. */
  | {
      readonly ask: "lessonRun";
      readonly lesson: Lesson;
      readonly chosen: Readonly<Record<string, string | number>>;
      readonly seed: number;
      readonly custom: CustomSettings;
    };

/** A run's new events, and the time that it has reached. */
export interface RunUpdate {
  readonly events: readonly TimelineEvent[];
  readonly nowMs: number;
  /** Errors from steps that could not be executed. */
  readonly problems: readonly string[];
}

/** A lesson's run with its results. */
export interface LessonResult extends RunUpdate {
  /** The event at which the run pauses for the question. */
  readonly stop: TimelineEvent | undefined;
  /** The answer: milliseconds after the question, the correct choice, or a node's name. */
  readonly answer: number | string | undefined;
  /** The mechanism behind the events. Not set for a recording. */
  readonly trace?: readonly TraceRecord[];
  /** The contents of etcd over time. Only set for lessons about etcd's own clients. */
  readonly etcdTrace?: readonly EtcdSample[];
  readonly safeguards?: Safeguards | undefined;
  readonly harm: Harm;
  readonly pass: readonly ExpectationResult[];
  /** The lesson's readiness probe, if it has one, and the states in which it passes. */
  readonly probe: { readonly command: string; readonly readyIn: readonly string[] } | undefined;
}

/** The response type of each request. */
export interface SimulationResponses {
  readonly ping: undefined;
  readonly run: RunUpdate;
  readonly log: readonly string[];
  readonly probe: ProbeOutput;
  readonly reviewCluster: ReviewedCluster | Refusal;
  readonly clusterRun: RecordedRun;
  readonly extend: RunUpdate;
  readonly timeline: TimelineSummary;
  readonly timelinePart: readonly TimelineEvent[];
  readonly recording: undefined;
  readonly lessonRun: LessonResult;
}

/** A message to the worker. The response repeats its `id`. */
export type ToWorker = SimulationRequest & { readonly id: number };

/** A message from the worker. */
export type FromWorker =
  | { readonly id: number; readonly answer: SimulationResponses[keyof SimulationResponses] }
  | { readonly id: number; readonly error: string };
