/** The parts of a cluster that the lab's waits read. Tests implement them without starting one. */

import type { Clock } from "@leaderlab/clock";
import type { ClusterNode, TimelineEvent } from "@leaderlab/cluster-core";
import type { ActiveFault } from "@leaderlab/cluster-faults";

export type NodeView = Pick<
  ClusterNode,
  | "name"
  | "state"
  | "status"
  | "isUp"
  | "isPaused"
  | "isElected"
  | "keyRevision"
  | "holdsFence"
  | "flags"
  | "member"
> & {
  readonly overrides: Pick<ClusterNode["overrides"], "holdIn" | "stateDelayMs" | "migrationMs">;
};

/** etcd, one of its members, or Postgres. */
export interface ServerView {
  readonly name: string;
  readonly isRunning?: boolean;
  readonly isPaused?: boolean;
  readonly isRemoved?: boolean;
}

export interface ClusterView {
  readonly nodes: readonly NodeView[];
  readonly peers: { readonly nodes: readonly NodeView[]; readonly signal: AbortSignal };
  readonly etcd: { readonly isRunning: boolean; readonly members: readonly ServerView[] };
  /** @internal The lab's own Postgres. */
  readonly postgres: ServerView | undefined;
  readonly proxy: { readonly leader: string | null } | undefined;
  readonly faults: readonly Pick<ActiveFault, "id" | "spec" | "remainingMs">[];
  readonly timeline: { readonly events: readonly Pick<TimelineEvent, "kind">[] };
  readonly sessionTtlSeconds: number;
  readonly clock: Pick<Clock, "now">;
  readonly time: { readonly speed: number };
  process(name: string): ServerView;
  /** @internal Like the cluster's own method, it is left out of the published types. */
  advanceIfPaused(ms: number): Promise<void>;
  stop(): Promise<void>;
}
