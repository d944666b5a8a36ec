import type { Position } from "../findings/finding.ts";
import type { ElectionStatus } from "./lnd-settings.ts";
import type { Probe } from "./probe.ts";

/** The condition that compose waits for before it starts a dependent service. */
export type StartCondition = "started" | "healthy" | "completed";

/** An entry of `depends_on`. */
export interface ServiceDependency {
  readonly service: string;
  readonly until: StartCondition;
  /** Whether compose starts the service even if this dependency fails (`required: false`). */
  readonly isOptional?: boolean;
  readonly position: Position;
}

/** The parts of a compose service that decide whether and when it starts. */
export interface ComposeService {
  readonly name: string;
  readonly image: string;
  /** Whether its lnd uses leader election. Undefined if the service does not run lnd. */
  readonly election?: ElectionStatus;
  /** Equal for services that take part in the same election. */
  readonly electionKey?: string;
  /** The flags that give a simulated node its version and election timings. Default: none. */
  readonly lndFlags?: readonly string[] | undefined;
  readonly hasOtherSettings: boolean;
  /**
   * `none`: it has no healthcheck, so compose refuses to wait for it to be healthy. `image`: it may
   * inherit one from its image.
   */
  readonly healthcheck: Probe | "none" | "image";
  readonly dependsOn: readonly ServiceDependency[];
  /** The restart policy, such as `no`, `always`, `unless-stopped` or `on-failure:3`. */
  readonly restart: string;
  readonly position: Position;
}

/** The services of one or more compose files. */
export interface ComposeProject {
  readonly services: readonly ComposeService[];
}
