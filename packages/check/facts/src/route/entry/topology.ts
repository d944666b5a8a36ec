import type {
  DeclaredNode,
  Deployment,
  Host,
  NodeGroup,
  Position,
  Service,
  Uncertainty,
} from "@leaderlab/check-model";

/** The parts of a deployment through which traffic can get to one group of nodes. */
export interface Topology {
  readonly hosts: readonly Host[];
  readonly services: readonly Service[];
  readonly nodes: ReadonlyMap<Host, DeclaredNode>;
  /** Whether another container runs next to a node, and may listen on ports that it does not declare. */
  readonly hasSidecars: boolean;
}

export interface Replica {
  readonly host: Host;
  readonly ordinal: number;
}

export interface Endpoint extends Replica {
  /** Undefined if the configuration gives none. */
  readonly port: number | undefined;
  /** Where the port is given, if not in the address that was dialed. */
  readonly portPosition?: Position;
  readonly isLoopback?: boolean;
}

/** A mistake in an address, and how to correct it. */
export interface Mistake {
  readonly message: string;
  readonly advice: string;
  /** Default: where the address is written. */
  readonly position?: Position | undefined;
  readonly uncertainty?: Uncertainty;
}

/** What an address resolves to. If every field is empty, the address is outside the deployment. */
export interface Lookup {
  readonly endpoints: readonly Endpoint[];
  readonly service?: Service;
  /** Whether the name is a virtual IP, behind which each connection goes to any of the endpoints. */
  readonly isBalanced?: boolean;
  readonly mistake?: Mistake;
  /** The name of the Service that would provide it, and that is not among the checked files. */
  readonly missingService?: string;
}

/** Collects the hosts and Services around a group of nodes. */
export function createTopology(group: NodeGroup, deployment: Deployment): Topology {
  const file = group.nodes[0]?.launch?.position.file ?? "";
  const declared = keepNearest(deployment.hosts ?? [], ({ pod }) => pod?.namespace, file);
  const byNetworkMode = new Map<string, Host>(
    declared
      .toReversed()
      .flatMap((host) =>
        host.compose ? [[`service:${host.compose.service}`, host] as const] : [],
      ),
  );
  const findOwner = (host: Host) => byNetworkMode.get(host.compose?.networkMode ?? "") ?? host;
  // A compose service that joins another one's network is a sidecar of that service.
  const byOwner = Map.groupBy(declared, findOwner);
  const merged = new Map(
    declared
      .filter((host) => findOwner(host) === host)
      .map((owner) => {
        const proxies = (byOwner.get(owner) ?? []).flatMap((host) => host.proxies);
        return [owner, { ...owner, proxies }];
      }),
  );
  const nodes = group.nodes.flatMap((node) => {
    const workload = group.workloads.find(({ lndNodes }) => lndNodes.includes(node));
    const nodeHost = declared.find(
      ({ name, pod }) =>
        name === (workload?.name ?? node.subject) && pod?.namespace === workload?.namespace,
    );
    const host = nodeHost && merged.get(findOwner(nodeHost));
    return host === undefined ? [] : [[host, node] as const];
  });
  const services = deployment.kubernetes?.services ?? [];
  return {
    hosts: [...merged.values()],
    services: keepNearest(services, ({ namespace }) => namespace, file),
    nodes: new Map(nodes),
    hasSidecars: (deployment.infrastructure?.programs ?? []).some(
      ({ owner, subject, runs }) =>
        runs === "restarted" &&
        group.workloads.some(({ name }) => name === owner) &&
        !group.nodes.some((node) => node.subject === subject),
    ),
  };
}

/** Of several definitions of one object, keeps the one whose path shares the longest prefix with `file`. */
function keepNearest<Item extends { readonly name: string; readonly position: Position }>(
  items: readonly Item[],
  getNamespace: (item: Item) => string | undefined,
  file: string,
): readonly Item[] {
  const getCommonPrefixLength = ({ position }: Item) =>
    [...`${position.file}\0`].findIndex((char, index) => char !== file[index]);
  const nearest = new Map<string, Item>();
  for (const item of items) {
    const key = `${getNamespace(item)} ${item.name}`;
    const other = nearest.get(key);
    if (other === undefined || getCommonPrefixLength(item) > getCommonPrefixLength(other))
      nearest.set(key, item);
  }
  return [...nearest.values()];
}

/** The number of replicas that are examined per host. More would only repeat the defects. */
const maxReplicas = 100;

export function listReplicas(host: Host): readonly Replica[] {
  const length = Math.min(host.replicas, maxReplicas);
  return Array.from({ length }, (_, ordinal) => ({ host, ordinal }));
}

/** Returns a replica's pod name or service name, such as `lnd-2`. */
export function formatReplica({ host, ordinal }: Replica): string {
  const name = stripKind(host);
  return (
    host.pod?.names[ordinal] ?? (host.replicas === 1 ? name : `replica ${ordinal + 1} of ${name}`)
  );
}

export const isSameReplica = (a: Replica, b: Replica) =>
  a.host === b.host && a.ordinal === b.ordinal;

/** Returns `lnd` for `Service lnd`. */
export const stripKind = ({ name }: { readonly name: string }) => name.slice(name.indexOf(" ") + 1);
