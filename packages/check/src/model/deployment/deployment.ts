import type { Notice } from "../finding.ts";
import type { Infrastructure } from "../route/infrastructure.ts";
import type { ComposeProject } from "./compose-project.ts";
import type { DeclaredNode } from "./declared-node.ts";
import type { Host } from "./host.ts";
import type { ParsedContainer } from "./parsed-probe.ts";
import type { ProxiedPool } from "./proxied-pool.ts";
import type { ServiceUnit } from "./service-unit.ts";
import type { KubernetesObjects } from "./workload.ts";

/** What a file deploys, independent of its format. */
export interface Deployment {
  readonly containers: readonly ParsedContainer[];
  /** The backend pools of its proxies. */
  readonly pools?: readonly ProxiedPool[];
  readonly notices: readonly Notice[];
  /** Parts that may contain probes but could not be read. */
  readonly unjudged?: readonly Notice[];
  /** The lnd nodes that it starts, with their options. */
  readonly nodes?: readonly DeclaredNode[];
  /** All of its compose services or pods, with their addresses and the proxies that they run. */
  readonly hosts?: readonly Host[];
  /** The Kubernetes objects related to lnd's pods. */
  readonly kubernetes?: KubernetesObjects;
  /** The services of a compose file. */
  readonly project?: ComposeProject;
  /** The containers, Services and Secrets that its nodes may depend on. */
  readonly infrastructure?: Infrastructure;
  /** The systemd service that runs lnd. */
  readonly unit?: ServiceUnit;
}
