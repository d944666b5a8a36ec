import type { Notice } from "../finding.ts";
import type { ComposeProject } from "./compose-project.ts";
import type { LndSettings } from "./lnd-settings.ts";
import type { ProxiedPool } from "./proxied-pool.ts";
import type { ReadContainer } from "./read-probe.ts";
import type { ServiceUnit } from "./service-unit.ts";
import type { KubernetesObjects } from "./workload.ts";

/** What a file says of a cluster, and notices about parts that were not understood. */
export interface Deployment {
  readonly containers: readonly ReadContainer[];
  /** The pools of servers of its proxies. */
  readonly pools?: readonly ProxiedPool[];
  readonly notices: readonly Notice[];
  /** Parts that may have probes and could not be read. */
  readonly unjudged?: readonly Notice[];
  /** The lnds that it starts, with the settings in their commands. */
  readonly nodes?: readonly LndSettings[];
  /** The objects of Kubernetes that belong to lnd's pods. */
  readonly kubernetes?: KubernetesObjects;
  /** The services of a compose file. */
  readonly project?: ComposeProject;
  /** A service of systemd that runs an lnd. */
  readonly unit?: ServiceUnit;
}
