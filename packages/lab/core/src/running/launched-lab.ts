import type { Cluster } from "@leaderlab/cluster-core";
import type { LabSettings } from "../options/lab-settings.ts";
import type { LabTracer } from "../trace/lab-tracer.ts";
import type { Lab } from "./lab.ts";

/** A lab as a command sees it. */
export interface LaunchedLab extends Lab {
  readonly cluster: Cluster;
  readonly tracer: LabTracer;
  /** The settings in effect, including those that a stored lab remembers. */
  readonly settings: LabSettings;
  /** Whether this start created the lab, rather than reopening a stored one. */
  readonly isNew: boolean;
  /** The folder of the nodes' log files. */
  readonly logsFolder: string;
  /** The URL of bitcoind's JSON-RPC, if it is served. */
  readonly bitcoindUrl: string | undefined;
  /** Resolves when the lab begins to stop, with the error if a failure stops it. */
  readonly stopping: Promise<unknown>;
}
