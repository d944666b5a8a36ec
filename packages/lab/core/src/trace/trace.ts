import type { TimelineEvent } from "@leaderlab/cluster-core";
import type { CallLogSnapshot } from "@leaderlab/lnd-sim";

/** The moment at which the current test began. */
export interface TraceMark {
  /** The `seq` of the timeline's latest event then. */
  readonly seq: number;
  /** The `order` of the latest step of any call then. */
  readonly order: number;
  /** The time on the lab's clock. */
  readonly unixMs: number;
}

/** What a lab had recorded at one moment. It is cheap to take, and does not keep the lab in memory. */
export interface Trace {
  /** What the lab ran, such as `simulated lnd 0.22.0`. */
  readonly program: string;
  readonly events: readonly TimelineEvent[];
  readonly logs: readonly CallLogSnapshot[];
  readonly mark: TraceMark;
  /** What your node has gained since the mark. */
  readonly gainedMsat: number;
  /** The changes since the mark that your app has not been sent, as sentences. */
  readonly missed: readonly string[];
}
