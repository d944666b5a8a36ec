import type { DeclaredNode } from "../../../model/deployment/declared-node.ts";
import { isIpAddress } from "../../../model/deployment/host.ts";
import type { PooledServer, ProxiedPool } from "../../../model/deployment/proxied-pool.ts";

/** A node on a plain host, and the proxy's servers that refer to it. */
export interface MatchedNode {
  readonly node: DeclaredNode;
  /** The servers that refer to this node and to no other. Empty if the files do not say. */
  readonly servers: readonly PooledServer[];
  /** Whether the node's certificate suggests another address than one of its servers has. */
  readonly hasAddressConflict: boolean;
}

/** An option that can identify a node, such as `cluster.id`, or a segment of its file's path. */
interface NodeName {
  readonly name: string;
  readonly value: string;
}

/**
 * Finds each node's servers by their names and addresses. A setting that several nodes have, such
 * as an address in a shared certificate, does not identify a node.
 */
export function matchServers(
  nodes: readonly DeclaredNode[],
  allServers: readonly PooledServer[],
): readonly MatchedNode[] {
  return nodes.map((node) => {
    const names = listNodeNames(node);
    const otherNames = nodes.filter((other) => other !== node).flatMap(listNodeNames);
    const ownNames = subtract(names, otherNames);
    const foreignNames = subtract(otherNames, names);
    const servers = allServers.filter(
      (server) => refersTo(server, ownNames) && !refersTo(server, foreignNames),
    );
    // The address to dial is probably one that only this node's certificate has. Failing that, a
    // certificate that lists some of the servers should list this node's too.
    const [unique, certified] = [listCertifiedIps(ownNames), listCertifiedIps(names)];
    const listsServers = allServers.some(({ host }) => certified.includes(host));
    const expected = unique.length === 0 && listsServers ? certified : unique;
    const hasAddressConflict =
      expected.length > 0 &&
      servers.some(({ host }) => isIpAddress(host) && !expected.includes(host));
    return { node, servers, hasAddressConflict };
  });
}

/** Whether every pool has a server for the node, all on one host that its certificate agrees with. */
export function isInEveryPool(
  { servers, hasAddressConflict }: MatchedNode,
  pools: readonly ProxiedPool[],
): boolean {
  return (
    !hasAddressConflict &&
    new Set(servers.map(({ host }) => host)).size === 1 &&
    pools.every((pool) => pool.servers.some((server) => servers.includes(server)))
  );
}

/** Whether a server's name or address appears in any node's settings, shared or not. */
export function refersToAnyNode(server: PooledServer, nodes: readonly DeclaredNode[]): boolean {
  return refersTo(server, nodes.flatMap(listNodeNames));
}

function listNodeNames({ entries, subject }: DeclaredNode): readonly NodeName[] {
  return [
    ...entries.filter(({ name }) => /^(?:cluster\.id|tlsextra\w+|(?:rpc|rest|)listen)$/.test(name)),
    ...subject.split(/[ /]|\.conf$/).map((value) => ({ name: "subject", value })),
  ].filter(({ value }) => value !== "");
}

function listCertifiedIps(names: readonly NodeName[]): readonly string[] {
  return names.flatMap(({ name, value }) => (name === "tlsextraip" ? value : []));
}

function subtract(names: readonly NodeName[], others: readonly NodeName[]): readonly NodeName[] {
  return names.filter(({ name, value }) =>
    others.every((other) => other.name !== name || other.value !== value),
  );
}

function refersTo({ name, host }: PooledServer, names: readonly NodeName[]): boolean {
  const normalize = (item: string) => item.toLowerCase().replace(/:\d+$|[-_]/g, "");
  const serverNames = [name, host, host.replace(/\..*/, "")].map(normalize);
  return names.some(({ value }) => serverNames.includes(normalize(value)));
}
