import type { Notice } from "../findings/finding.ts";
import type { ComposeProject } from "./compose-project.ts";
import type { DeclaredNode } from "./declared-node.ts";
import type { Host } from "./host.ts";
import type { Infrastructure } from "./infrastructure.ts";
import type { ParsedContainer } from "./parsed-probe.ts";
import type { ProxiedPool } from "./proxied-pool.ts";
import type { ServiceUnit } from "./service-unit.ts";
import type { KubernetesObjects } from "./workload.ts";

/** What a file deploys, independent of its format. */
export interface Deployment {
  readonly containers: readonly ParsedContainer[];
  readonly pools?: readonly ProxiedPool[];
  readonly notices: readonly Notice[];
  /** Parts that may contain probes but could not be read. */
  readonly unjudged?: readonly Notice[];
  readonly nodes?: readonly DeclaredNode[];
  /** All of its compose services or pods, with their addresses and the proxies that they run. */
  readonly hosts?: readonly Host[];
  readonly kubernetes?: KubernetesObjects;
  readonly project?: ComposeProject;
  readonly infrastructure?: Infrastructure;
  readonly unit?: ServiceUnit;
}
