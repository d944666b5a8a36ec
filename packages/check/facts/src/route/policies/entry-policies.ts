import type { Host, Infrastructure, LinkDefect } from "@leaderlab/check-model";
import type { Arrival } from "../entry/arrivals.ts";
import { listPoolArrivals } from "../entry/backends.ts";
import type { Endpoint } from "../entry/topology.ts";
import type { Entry } from "../entry/trace-entry.ts";
import type { TracedPool } from "../entry/trace-pools.ts";
import {
  type Block,
  createNetwork,
  findCertain,
  listBlocks,
  listDnsBlocks,
  type Network,
} from "./find-block.ts";
import type { Pod } from "./match-policy.ts";

/**
 * Adds a defect for each connection from a client or proxy that a NetworkPolicy blocks. `blocks`
 * also has those that may affect a proxy.
 */
export function applyEntryPolicies(
  entry: Entry,
  infrastructure: Infrastructure | undefined,
): Entry & { readonly blocks: readonly Block[] } {
  const network = createNetwork(infrastructure);
  if (network === undefined) return { ...entry, blocks: [] };
  const arrivals = entry.fronts.flatMap((front) => front.arrivals);
  const pools = [...entry.pools].filter(([, chooser]) => chooser !== "none");
  const connections = pools.flatMap(([pool]) =>
    listBackendBlocks(pool, network).map((blocks) => ({ blocks, subject: pool.host.name })),
  );
  return {
    ...entry,
    frontDefects: [...entry.frontDefects, ...findBlockedClients(arrivals, network)],
    backendDefects: [
      ...entry.backendDefects,
      ...connections.flatMap(({ blocks, subject }) => {
        const block = findCertain(blocks);
        return block === undefined ? [] : { ...block, subject };
      }),
    ],
    blocks: connections.flatMap(({ blocks }) => blocks),
  };
}

/** Returns a host's pod. The labels come from the host, since several files may define the same workload. */
function findPod({ name, pod }: Host, { pods }: Network): Pod | undefined {
  const found = pods.find((item) => item.name === name && item.namespace === pod?.namespace);
  return found && pod && { ...found, labels: pod.labels };
}

function listArrivalBlocks(from: Pod | undefined, { host, port }: Endpoint, network: Network) {
  const to = findPod(host, network);
  return to === undefined ? [] : listBlocks({ from, to, port, protocol: "TCP" }, network);
}

function findBlockedClients(arrivals: readonly Arrival[], network: Network): readonly LinkDefect[] {
  const blocks = arrivals.map((arrival) =>
    findCertain(listArrivalBlocks(undefined, arrival, network)),
  );
  const open = arrivals.filter((_, index) => blocks[index] === undefined);
  return arrivals.flatMap(({ subject, api, host, port }, index) => {
    const block = blocks[index];
    if (block === undefined) return [];
    // A blocked port may be intended if another one is open, unless gRPC is blocked and only REST is left.
    const isOpenElsewhere = open.some(
      (item) => item.port === port && item.host !== host && item.subject === subject,
    );
    const hasAlternative = open.some((item) => api !== "gRPC" || item.api !== "REST");
    const mayBeIntended = hasAlternative && !isOpenElsewhere;
    const uncertainty = mayBeIntended
      ? ({ condition: "clients need that port", kind: "traffic" } as const)
      : undefined;
    return { ...block, subject, uncertainty };
  });
}

/** Lists the blocks of each connection that a pool makes. */
function listBackendBlocks(pool: TracedPool, network: Network): readonly (readonly Block[])[] {
  const from = findPod(pool.host, network);
  if (from === undefined) return [];
  const peerChecks = pool.servers.flatMap(({ peerCheck }) => peerCheck?.endpoints ?? []);
  const arrivals = [...listPoolArrivals(pool), ...peerChecks].filter(({ isLoopback, host }) => {
    // A pod can always reach itself.
    const mayBeOtherPod = host !== pool.host || host.replicas > 1;
    return !isLoopback && mayBeOtherPod;
  });
  const usesDns = pool.servers.some(({ service }) => service !== undefined);
  return [
    ...arrivals.map((arrival) => listArrivalBlocks(from, arrival, network)),
    usesDns ? listDnsBlocks(from, network) : [],
  ];
}
