import type { MemberSettings } from "./member-cluster.ts";
import type { Scene } from "./scene.ts";

/** Something that happens to three members, and what their clients then get. */
export interface Incident {
  readonly name: string;
  readonly settings?: MemberSettings;
  /**
   * Whether ours may not skip ahead in time: a server that stops closes its connections by the machine's clock, whatever
   * its own is.
   */
  readonly isOnMachineTime?: boolean;
  /** Makes it happen on members of its own, and states the facts. */
  readonly play: (scene: Scene) => Promise<void>;
}
