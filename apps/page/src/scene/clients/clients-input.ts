import type { ReplicaSample } from "@leaderlab/cluster-core/memory";
import type { DrawingInput } from "../../mechanism/drawing/drawing-input.ts";

/** Who and what takes part in a run. It is known from the start, so that the layout stays put. */
export interface Roster {
  /** Each client, with the member that gets its first request. */
  readonly clients: readonly { readonly name: string; readonly member: string }[];
  /** The keys that are written at some point. */
  readonly keys: readonly string[];
  readonly hasLocks: boolean;
}

/** Everything that the drawing of a lesson with etcd clients is made from. */
export interface ClientsInput extends DrawingInput {
  readonly roster: Roster;
  /** What each member has applied at `atMs`. */
  readonly replicas: readonly ReplicaSample[];
}
