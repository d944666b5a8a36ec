import type { TimelineEvent } from "@leaderlab/cluster-core";
import type { MissedEvent } from "@leaderlab/lnd-lightning";
import type { CallLogSnapshot } from "@leaderlab/lnd-sim";

/** A moment at which a summary can begin: the start of the lab, or the end of a test. */
export interface TraceMark {
  /** The `seq` of the timeline's latest event then. */
  readonly seq: number;
  /** The `order` of the latest step of any call then. */
  readonly order: number;
  /** The time on the lab's clock. */
  readonly unixMs: number;
  readonly realUnixMs: number;
  /** What your node had gained since the lab started. */
  readonly gainedMsat: number;
}

/** What a lab had recorded at one moment. It is cheap to take, and does not keep the lab in memory. */
export interface Trace {
  /** What the lab ran, such as `simulated lnd 0.22.0`. */
  readonly program: string;
  readonly isReal: boolean;
  readonly events: readonly TimelineEvent[];
  readonly logs: readonly CallLogSnapshot[];
  /** Oldest first. The first is the start of the lab. */
  readonly marks: readonly [TraceMark, ...TraceMark[]];
  readonly end: TraceMark;
  /** The changes that your app has not been sent. */
  readonly missed: readonly MissedEvent[];
}

/** Returns the last mark before a test began. Other tests may have ended while it ran. */
export function findMark({ marks }: Trace, startUnixMs: number): TraceMark {
  return marks.findLast(({ realUnixMs }) => realUnixMs <= startUnixMs) ?? marks[0];
}
