import type {
  DeployedProgram,
  Infrastructure,
  NetworkPolicy,
  NetworkRules,
  Position,
} from "@leaderlab/check-model";
import {
  type Connection,
  findPeerDoubt,
  mayMatchPeer,
  mayMatchPort,
  type PeerDoubt,
  type Pod,
  selectsPod,
} from "./match-policy.ts";

/** Why the NetworkPolicies drop a connection, and how to allow it. */
export interface Block {
  readonly policy: string;
  readonly message: string;
  readonly advice: string;
  readonly position: Position;
  /** False if a rule may allow the connection, depending on something outside the files. */
  readonly isCertain: boolean;
}

/** Returns the first block that provably drops a connection. */
export const findCertain = (blocks: readonly Block[]) => blocks.find(({ isCertain }) => isCertain);

/** Returns the blocks of the most promising of several connections, of which one is enough. */
export function chooseAlternative(alternatives: readonly (readonly Block[])[]): readonly Block[] {
  if (alternatives.some((blocks) => blocks.length === 0)) return [];
  return alternatives.find((blocks) => findCertain(blocks) === undefined) ?? alternatives[0] ?? [];
}

type Direction = "ingress" | "egress";

export interface Network extends NetworkRules {
  readonly pods: readonly Pod[];
}

/** Collects the policies and pods. Returns undefined if there are no policies, or some that we cannot evaluate. */
export function createNetwork(infrastructure: Infrastructure | undefined): Network | undefined {
  const { network, programs = [] } = infrastructure ?? {};
  if (network === undefined || network.policies.length === 0 || network.otherPolicies.length > 0)
    return undefined;
  return { ...network, pods: programs.map((program) => toPod(program, programs)) };
}

export function toPod(program: DeployedProgram, programs: readonly DeployedProgram[]): Pod {
  const { owner, namespace, labels, sharedNetwork } = program;
  const containers = programs.filter(
    (item) => item.owner === owner && item.namespace === namespace,
  );
  return {
    name: owner,
    namespace,
    labels,
    namedPorts: new Map(containers.flatMap(({ namedPorts = [] }) => [...namedPorts])),
    isOnHostNetwork: sharedNetwork === "host",
  };
}

/** Explains why the policies drop a connection, or may drop it, in each direction. */
export function listBlocks(connection: Connection, network: Network): readonly Block[] {
  const { from, to, port } = connection;
  if (from?.isOnHostNetwork || to.isOnHostNetwork) return [];
  return (["ingress", "egress"] as const).flatMap((direction) => {
    const denial = findDenial(connection, direction, network);
    if (denial === undefined) return [];
    const target = port === undefined ? to.name : `port ${port} of ${to.name}`;
    const [key, peer, selectedPod] =
      direction === "ingress" ? ["from", from, to] : ["to", to, from];
    const peers = peer && `${key}: [${formatPeer(peer, selectedPod)}]`;
    const ports = port && `ports: [{port: ${port}}]`;
    return toBlock(
      denial,
      `${direction} from ${from?.name ?? "any client"} to ${target}`,
      `${direction} rule {${[peers, ports].filter(Boolean).join(", ")}}`,
    );
  });
}

/** Explains why the policies let a pod reach none of these ports, whatever the destination. */
export function listPortBlocks(
  from: Pod,
  server: string,
  ports: readonly (number | undefined)[],
  network: Network,
): readonly Block[] {
  if (from.isOnHostNetwork) return [];
  const to = { name: server, namespace: undefined, matchesPeers: true };
  const denials = ports.map((port) =>
    findDenial({ from, to, port, protocol: "TCP" }, "egress", network),
  );
  const [denial] = denials;
  if (denial === undefined || denials.includes(undefined) || ports.includes(undefined)) return [];
  // Any of the rules may be the one that was meant for this server.
  const block = toBlock(
    { ...denial, position: denial.policy.position },
    `egress from ${from.name} to port ${ports[0]} of ${server}`,
    `egress rule {ports: [{port: ${ports[0]}}]}`,
  );
  const advice = `${block.advice} If a Service maps that port to another, add it to the checked files.`;
  return [{ ...block, advice }];
}

/** Returns whether the policies let a pod reach a port of every destination. */
export function allowsAnywhere(from: Pod, port: number | undefined, network: Network): boolean {
  if (from.isOnHostNetwork) return true;
  const to = { name: "any server", namespace: undefined, matchesPeers: false };
  return findDenial({ from, to, port, protocol: "TCP" }, "egress", network) === undefined;
}

/** Where cluster DNS runs on Kubernetes and on OpenShift. */
const dnsServers = [
  { namespace: "kube-system", port: 53 },
  { namespace: "openshift-dns", port: 5353 },
];

/** Explains why the policies drop a pod's DNS queries, or may drop them. */
export function listDnsBlocks(from: Pod, network: Network): readonly Block[] {
  if (from.isOnHostNetwork) return [];
  const traffic = `egress from ${from.name} to cluster DNS on UDP port 53`;
  const rule = "egress rule {ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]}";
  const alternatives = dnsServers.map(({ namespace, port }) => {
    const to = { name: "DNS", namespace };
    const denial = findDenial({ from, to, port, protocol: "UDP" }, "egress", network);
    return denial === undefined ? [] : [toBlock(denial, traffic, rule)];
  });
  return chooseAlternative(alternatives);
}

interface Denial {
  readonly policy: NetworkPolicy;
  readonly position: Position;
  /** The field that may allow the connection after all. */
  readonly field?: PeerDoubt["field"];
}

const doubtReasons = {
  ipBlock: "That depends on its range, and some network plugins never apply it to pods.",
  namespaceSelector: "That depends on the labels of a Namespace that is not in these files.",
};

function toBlock({ policy, position, field }: Denial, traffic: string, rule: string): Block {
  const { name } = policy;
  return {
    policy: name,
    message:
      field === undefined
        ? `neither ${name} nor another policy in these files allows ${traffic}, so a network plugin that enforces policies drops it`
        : `Only this ${field} may allow ${traffic}. ${doubtReasons[field]}`,
    advice: `Add the ${rule} to ${name}.`,
    position,
    isCertain: field === undefined,
  };
}

function formatPeer({ labels = new Map(), namespace }: Pod, selected: Pod | undefined): string {
  // Quotes keep a value such as 1.0 or true a string.
  const quote = (value: string) =>
    /^(?![a-z])|^(?:true|false|yes|no|on|off|y|n|null)$/i.test(value) ? `"${value}"` : value;
  const pairs = [...labels].map(([key, value]) => `${key}: ${quote(value)}`);
  const pods = `podSelector: {matchLabels: {${pairs.join(", ")}}}`;
  return namespace === undefined || namespace === selected?.namespace
    ? `{${pods}}`
    : `{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ${quote(namespace)}}}, ${pods}}`;
}

/** Finds the policy to blame for a dropped connection. Any policy that selects the pod can allow it. */
function findDenial(
  connection: Connection,
  direction: Direction,
  network: Network,
): Denial | undefined {
  const { from, to } = connection;
  const [selectedPod, other] = direction === "ingress" ? [to, from] : [from, to];
  if (selectedPod === undefined) return undefined;
  const policies = network.policies.filter(
    (policy) => policy[direction] !== undefined && selectsPod(policy, selectedPod) !== false,
  );
  const isolating = policies.filter((policy) => selectsPod(policy, selectedPod));
  const [first] = isolating;
  if (first === undefined) return undefined;
  const rules = policies.flatMap((policy) =>
    (policy[direction] ?? []).map(({ peers, ports }) => {
      const namespace = policy.namespace ?? selectedPod.namespace;
      const matching = peers.filter((peer) => mayMatchPeer(peer, other, namespace, network));
      const unusedPeer = peers.find((peer) =>
        network.pods.every((pod) => !mayMatchPeer(peer, pod, namespace, network)),
      );
      const hasPeer = peers.length === 0 || matching.length > 0;
      const hasPort = ports.length === 0 || ports.some((item) => mayMatchPort(item, connection));
      return { policy, peers, ports, matching, unusedPeer, hasPeer, hasPort };
    }),
  );
  const allowing = rules.filter(({ hasPeer, hasPort }) => hasPeer && hasPort);
  if (allowing.some(({ peers }) => peers.length === 0)) return undefined;
  const doubts = allowing.flatMap(({ policy, matching }) =>
    matching.map((peer) => {
      const doubt = findPeerDoubt(peer, other, network);
      return doubt && { ...doubt, policy };
    }),
  );
  if (doubts.length > 0) return doubts.includes(undefined) ? undefined : doubts[0];
  // The mistake is most likely in the rule that comes closest to allowing the connection.
  const candidates = rules.filter(({ policy }) => isolating.includes(policy));
  const suspects = [
    ...candidates.map((rule) => ({ rule, item: rule.hasPort ? rule.unusedPeer : undefined })),
    ...candidates.map((rule) => ({
      rule,
      item: rule.hasPeer && rule.peers.length > 0 ? rule.ports[0] : undefined,
    })),
    ...candidates.map((rule) => ({ rule, item: rule.hasPort ? rule.peers[0] : undefined })),
  ];
  const suspect = suspects.find(({ item }) => item !== undefined);
  const policy = suspect?.rule.policy ?? isolating.find(({ pods }) => pods.length > 0) ?? first;
  return { policy, position: suspect?.item?.position ?? policy.position };
}
