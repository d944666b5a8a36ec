import type { Clock } from "@leaderlab/clock";
import { type LightningServerOptions, setupCallKey, UsageCounter } from "@leaderlab/lnd-lightning";
import type { Log } from "@leaderlab/lnd-node";
import { type CreateInterceptor, createRequestHistory, type HistoryLimits } from "@leaderlab/rpc";
import { CallLog, type CallLogOptions, type CallLogSnapshot, type EndedCall } from "./call-log.ts";
import { createLndHistory, type LndHistory } from "./lnd-history.ts";
import type { LabCall } from "./logged-call.ts";
import { secretFields } from "./secret-fields.ts";

/** Records the calls that clients make to a node, across its restarts. */
export interface CallRecorder {
  readonly history: LndHistory;
  readonly calls: readonly LabCall[];
  snapshotCalls(): CallLogSnapshot;
  /** Pass these options to each process of the node. */
  readonly nodeOptions: Required<Pick<LightningServerOptions, "counters">> & {
    readonly interceptors: readonly CreateInterceptor[];
  };
}

/** Receives what a simulated node logs, and the calls of its clients, across its restarts. */
export interface NodeMonitor {
  readonly log: Log;
  readonly onCall: (call: EndedCall) => void;
}

/** Options of `createCallRecorder`. */
export interface CallRecorderOptions extends CallLogOptions {
  readonly clock: Clock;
  /** Limits for the history, or false to keep neither a history nor a call log. */
  readonly limits?: HistoryLimits | false | undefined;
  /** Whether the node is a real lnd. */
  readonly isReal?: boolean;
}

/** Creates a recorder. It ignores the lab's own calls. */
export function createCallRecorder(options: CallRecorderOptions): CallRecorder {
  const { clock, limits } = options;
  const history = createRequestHistory({ clock, limits, secrets: secretFields });
  const counter = new UsageCounter({ isReal: options.isReal });
  const log = new CallLog(options);
  const interceptors = history.interceptors.map(
    (create): CreateInterceptor =>
      (call) =>
        call.metadata(setupCallKey).length > 0 ? undefined : create(call),
  );
  return {
    history: createLndHistory(history, counter),
    get calls() {
      return log.calls;
    },
    snapshotCalls: () => log.snapshot(),
    nodeOptions: { interceptors, counters: limits === false ? [counter] : [counter, log] },
  };
}
