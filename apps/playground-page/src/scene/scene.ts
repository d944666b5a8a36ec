import type { EtcdStatus } from "../view/etcd-status.ts";
import type { Headline } from "../view/headline.ts";
import type { Incident, TimelineLane } from "../view/lanes.ts";
import type { MemberView } from "../view/member-view.ts";
import type { DisplayedState, NodeAppearance } from "../view/node-view.ts";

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

/** An etcd member, or a whole backend, with its own copy of the data. */
export interface StoreView extends MemberView {
  readonly values: readonly { readonly text: string; readonly isStale: boolean }[];
}

/** Everything that the diagram shows at one point in time. */
export interface Scene {
  readonly headline: Headline;
  readonly processesTitle: string;
  readonly processes: readonly ProcessView[];
  /** What the working processes share, drawn to their left. */
  readonly work?: { readonly caption: string; readonly isProblem: boolean };
  readonly storesTitle: string;
  readonly stores: readonly StoreView[];
  readonly status?: EtcdStatus | undefined;
  /** The column of keys, in which `undefined` leaves a row empty. Absent if there are no keys. */
  readonly keys?: { readonly title: string; readonly rows: readonly (KeyView | undefined)[] };
}

/** A message between two boxes of the diagram. */
export interface Message {
  readonly atMs: number;
  readonly kind: "vote" | "write" | "request" | "reply";
  readonly from: string;
  readonly to: string;
  readonly label: string;
}

/** The participants of a run without lnd nodes, and how to present them. */
export interface Cast {
  /** `isGuessing` hides whatever would give away the answer to a question. */
  scene(state: DisplayedState, atMs: number, isGuessing: boolean): Scene;
  /** Returns the lanes to draw, given those that the events produce. */
  lanes(lanes: readonly TimelineLane[]): readonly TimelineLane[];
  /** The periods to highlight on the timeline. Default: those that the events report. */
  readonly incidents?: readonly Incident[];
  /** In time order. */
  readonly messages: readonly Message[];
}
