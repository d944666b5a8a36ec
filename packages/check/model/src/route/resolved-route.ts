import type { DeclaredNode } from "../deployment/declared-node.ts";
import type { DeployedProxy } from "../deployment/host.ts";
import type { ConfEntry, LndSettings } from "../deployment/lnd-settings.ts";
import type { Service, Workload } from "../deployment/workload.ts";
import type { Position } from "../findings/finding.ts";
import type { Uncertainty } from "../findings/policy.ts";
import type { PoolFacts } from "./pool-facts.ts";
import type { LinkKind, Route, RouteLink } from "./route.ts";

/** The nodes that are meant to form one cluster, even if a misconfiguration keeps them apart. */
export interface NodeGroup {
  /** Its workloads or services, such as `StatefulSet lnd`. */
  readonly subject: string;
  /** One entry per workload or service. Each may stand for several replicas. */
  readonly nodes: readonly DeclaredNode[];
  /** The workloads that run the nodes. Empty outside Kubernetes. */
  readonly workloads: readonly Workload[];
}

/** A container in the files that reaches lnd's TLS endpoint and seems to verify its certificate. */
export interface VerifyingClient {
  readonly subject: string;
  readonly host: string;
  readonly isVerified: boolean;
}

/** How clients reach the nodes, which determines the names that lnd's certificate needs. */
export interface ClientAccess {
  /** The host names that clients may dial. The certificate has to include at least one. */
  readonly names: readonly string[];
  /** The namespace of the Services with these names, unless it is chosen at installation. */
  readonly namespace?: string | undefined;
  /** Whether a proxy terminates TLS, so that clients never see lnd's certificate. */
  readonly terminatesTls: boolean;
  readonly verifiesNodes?: boolean;
  readonly clients?: readonly VerifyingClient[] | undefined;
}

/** A node's misconfiguration, in a form that the lab can simulate. */
export interface NodeMisconfiguration {
  readonly flags?: readonly string[];
  readonly isPartitioned?: boolean | undefined;
  readonly hasOwnDatabase?: boolean;
  /** `none` means that the node has no password file, and `wrong` that the password is incorrect. */
  readonly password?: "none" | "wrong";
}

/** A misconfiguration that breaks a link. */
export interface LinkDefect {
  /** The Service, pool or node that has to change, such as `Service lnd`. */
  readonly subject: string;
  readonly message: string;
  readonly advice?: string | undefined;
  readonly position?: Position | undefined;
  /** Why the route may still work, for example because the part is unused or is fixed elsewhere. */
  readonly uncertainty?: Uncertainty | undefined;
}

/** A `cluster.id` that several nodes of one election have. */
export interface SharedId {
  readonly node: LndSettings;
  readonly id: ConfEntry;
  /** The earlier node with this id. Undefined if the node's own replicas share it. */
  readonly other?: LndSettings;
  /** Whether the two nodes may be in separate environments, where they can have the same id. */
  readonly isUncertain?: boolean;
}

/** A link, with the facts that rules and simulations need but reports leave out. */
export interface BaseLink<Kind extends LinkKind> extends RouteLink {
  readonly kind: Kind;
  readonly defects?: readonly LinkDefect[];
  /** A sentence that states what was assumed. If it is set, reports show the link as unknown. */
  readonly assumption?: string | undefined;
  /** How each node is misconfigured, if the lab can simulate what breaks the link. */
  readonly misconfigurations?: readonly NodeMisconfiguration[] | undefined;
}

/** A Service, published port or proxy between the clients and the nodes. */
export interface EntryLink extends BaseLink<"entry"> {
  readonly pools?: readonly PoolFacts[];
  readonly proxies?: readonly DeployedProxy[];
  /** Whether the proxy's configuration was not fully understood, which makes a pass inconclusive. */
  readonly isUnreadable?: boolean;
}

interface ServerLink<Kind extends LinkKind> extends BaseLink<Kind> {
  /** Whether the link would be sound if the nodes' etcd addresses were known to be one cluster. */
  readonly needsEtcdCluster?: boolean;
  /** If the database has asynchronous replicas that can be promoted, where they are declared. */
  readonly asyncReplicasAt?: Position | undefined;
}

interface ElectionLink extends ServerLink<"election"> {
  /** Duplicate `cluster.id` values. Only checked if the link has no other defect. */
  readonly sharedIds?: readonly SharedId[];
}

/** A link of any kind. */
export type ResolvedLink =
  EntryLink | ElectionLink | ServerLink<"database"> | BaseLink<"listen" | "unlock" | "certificate">;

/** The route of one group of nodes. */
export interface ResolvedRoute extends Pick<Route, "isPartial"> {
  readonly group: NodeGroup;
  readonly links: readonly ResolvedLink[];
  /** Whether clients reach the leader without relying on readiness, so that standbys may be ready. */
  readonly findsLeader?: boolean;
  /** The Services that select the nodes, but do not rely on their readiness to find the leader. */
  readonly internalServices?: readonly Service[];
}
