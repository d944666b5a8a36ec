import type { MemberView, NodeAppearance } from "@leaderlab/cluster-core/state";
import type { Mechanism } from "../mechanism/mechanism-view.ts";
import type { EtcdStatus } from "../view/etcd-status.ts";
import type { Headline } from "../view/headline.ts";
import type { Incident, TimelineLane } from "../view/lanes.ts";
import type { DisplayedState } from "../view/node-view.ts";

/** Any process in the diagram: an lnd node, a scenario's etcd client, or the user's program. */
export interface ProcessView {
  readonly name: string;
  /** `idle` is a healthy process that takes no part in an election. */
  readonly appearance: NodeAppearance | "idle";
  readonly caption: string;
  /** A line of the process's own output, such as lnd's wallet state. */
  readonly note?: string | undefined;
  readonly isPartitioned: boolean;
  /** Set if it reaches etcd directly, without a link that could be partitioned. */
  readonly hasNoLink?: boolean;
  /** The member that it talks to. Undefined means the first. */
  readonly member?: string | undefined;
}

/** A key with a lease. */
export interface KeyView {
  readonly owner: string;
  /** The 1-based position in its queue, 0 if it has been deleted, or undefined if not known. */
  readonly position: number | undefined;
  readonly caption: string;
  /** The remaining fraction of the TTL. Undefined if it is not known. */
  readonly fraction?: number | undefined;
  readonly isExpiring: boolean;
}

/** Everything that the diagram shows at one point in time. */
export interface Scene {
  readonly headline: Headline;
  readonly processesTitle: string;
  readonly processes: readonly ProcessView[];
  /** What the working processes share, drawn to their left. */
  readonly work?: { readonly caption: string; readonly isProblem: boolean };
  readonly storesTitle: string;
  readonly stores: readonly MemberView[];
  readonly status?: EtcdStatus | undefined;
  /** The column of keys, in which `undefined` leaves a row empty. Absent if there are no keys. */
  readonly keys?: { readonly title: string; readonly rows: readonly (KeyView | undefined)[] };
}

/** The participants of a run without lnd nodes, and how to present them. */
export interface Cast {
  /** Absent for a lesson's clients, which are drawn like a lesson's lnd nodes. */
  scene?(state: DisplayedState, atMs: number): Scene;
  /** The headline of a cast without a scene. */
  headline?(atMs: number): Headline;
  /** Returns the lanes to draw, given those that the events produce. */
  lanes(lanes: readonly TimelineLane[], mechanism?: Mechanism): readonly TimelineLane[];
  /** The periods to highlight on the timeline. Default: those that the events report. */
  readonly incidents?: readonly Incident[];
}
