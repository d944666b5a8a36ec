import type { MemberSettings } from "./member-cluster.ts";
import type { Scene } from "./scene.ts";

/** A failure scenario for a three-member cluster, with the results that clients should see. */
export interface Incident {
  readonly name: string;
  readonly settings?: MemberSettings;
  /**
   * Runs our members in real time instead of virtual time. For example, a server that shuts down
   * closes its connections on real timers, whichever clock it was given.
   */
  readonly isOnMachineTime?: boolean;
  /** Runs the scenario on a dedicated cluster and registers its facts (assertions). */
  readonly play: (scene: Scene) => Promise<void>;
}
