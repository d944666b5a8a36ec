import type { Position } from "../finding.ts";
import type { ElectionUse } from "./election.ts";
import type { Probe } from "./probe.ts";

/** What compose waits for before it starts a service that depends on another one. */
export type StartCondition = "started" | "healthy" | "completed";

/** An entry of `depends_on`. */
export interface ServiceDependency {
  readonly service: string;
  readonly until: StartCondition;
  readonly position: Position;
}

/** A service of a compose file, as far as it decides what starts. */
export interface ComposeService {
  readonly name: string;
  readonly image: string;
  /** Whether its lnd elects a leader; undefined for a service without an lnd. */
  readonly election?: ElectionUse;
  /** Whether it mounts settings that are not in the project's files. */
  readonly hasOtherSettings: boolean;
  /** `none`: compose refuses to wait for its health. `image`: its image may have a healthcheck. */
  readonly healthcheck: Probe | "none" | "image";
  readonly dependsOn: readonly ServiceDependency[];
  /** `no`, `always`, `unless-stopped`, `on-failure:3`. */
  readonly restart: string;
  readonly position: Position;
}

/** The services of one or several compose files. */
export interface ComposeProject {
  readonly services: readonly ComposeService[];
}
