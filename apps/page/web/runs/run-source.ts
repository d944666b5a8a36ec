import type { Action } from "../../src/run-link.ts";
import type { PostgresStatus } from "../../src/view/node-view.ts";
import type { Player } from "../player/player.ts";

/** The response of `GET /api/nodes/NAME/state`. */
export interface StateReading {
  readonly state: string | null;
  readonly failure?: "timeout" | "unavailable";
}

/** A source of events for a player: a simulation, a live lab or a file. */
export interface RunSource {
  /** `Simulation`, `Live`, or a file's name. */
  readonly name: string;
  readonly player: Player;
  readonly ttlMs: number;
  /** The last error, or an empty string. */
  readonly problem: string;
  readonly isLive?: boolean;
  /** Whether actions can be taken at the cursor. */
  readonly canAct?: boolean;
  /** The URL fragment that opens the run at the cursor. */
  readonly link?: string;
  /** What happened apart from the timeline's events, oldest first. */
  readonly story?: readonly { readonly atMs: number; readonly caption: string }[];
  /** Undefined unless the run is a live lab with Postgres. */
  readonly postgresStatus?: PostgresStatus | undefined;
  act?(action: Action): Promise<void>;
  /** Returns labelled shell commands that query a node or an etcd member. */
  commandsFor?(name: string): readonly (readonly [name: string, command: string])[];
  /** Returns the latest lines of a node's log, oldest first. */
  readLog?(node: string): Promise<readonly string[]>;
  /** Simulates the run up to a time, without playing it. */
  readonly simulateTo?: ((untilMs: number) => Promise<void>) | undefined;
  /** Asks a node for its state, as a client would. */
  readState?(node: string): Promise<StateReading>;
  /** Called on every frame to fetch more of the run if needed. */
  prefetch?(): void | Promise<void>;
}
