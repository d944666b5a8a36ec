import type { EtcdSample, TraceRecord } from "@leaderlab/cluster-core/memory";
import { parseTimeline, StateHistory, type TimelineEvent } from "@leaderlab/cluster-core/state";
import {
  type Expectation,
  type ExpectationResult,
  judgeExpectations,
  walletStates,
} from "@leaderlab/experiments/scenarios";

/** A simulated or recorded run, against which a lesson's expectations can be checked. */
export interface RunHandle {
  readonly events: readonly TimelineEvent[];
  readonly nowMs: number;
  /** Undefined for a recording. */
  readonly trace?: readonly TraceRecord[];
  readonly etcdTrace?: readonly EtcdSample[];
  /** Errors from steps that could not be executed. */
  readonly problems: readonly string[];
  runToEnd(limitMs: number): Promise<void>;
  judge(expectations: readonly Expectation[]): readonly ExpectationResult[];
}

/** The lessons' recordings, keyed by file name. */
export type Recordings = ReadonlyMap<string, string>;

/**
 * Presents a recording as a finished run. Throws TimelineFileError if the text is not a timeline.
 */
export class TimelineRun implements RunHandle {
  readonly events: readonly TimelineEvent[];
  readonly nowMs: number;
  readonly problems = [];

  constructor(name: string, text: string) {
    const { events } = parseTimeline(text, name);
    // Skip the recording's startup, whose length depends on the machine.
    const startMs = events.find(({ kind }) => kind === "nodeStarted")?.atMs ?? 0;
    this.events = events.map((event) => ({ ...event, atMs: Math.max(0, event.atMs - startMs) }));
    // Cut off the final shutdown, which is not part of the incident.
    const shutdownEvent = this.events.findLast(({ kind }) => kind === "stopping");
    this.nowMs =
      shutdownEvent === undefined ? (this.events.at(-1)?.atMs ?? 0) : shutdownEvent.atMs - 1;
  }

  async runToEnd(): Promise<void> {}

  judge(expectations: readonly Expectation[]): readonly ExpectationResult[] {
    const states = walletStates(new StateHistory(this.events).last.nodes);
    return judgeExpectations(expectations, { events: this.events, states, slackMs: 0 });
  }
}
