import type { DeclaredNode } from "../../model/deployment/declared-node.ts";
import { enablesElection } from "../../model/deployment/lnd-settings.ts";
import { parseDsn } from "./addresses.ts";
import { findDatabase, networks } from "./database-link.ts";
import { dialEtcd } from "./election-link.ts";
import type { Member } from "./members.ts";
import { getValue, isEnabled, listMembers } from "./members.ts";

/** The options in which the nodes of one cluster have to agree. */
function describeWiring(member: Member) {
  const dsn = getValue(member, "db.postgres.dsn");
  const { host, database } = parseDsn(dsn ?? "", member.env) ?? {};
  return {
    election: enablesElection(member.entries),
    prefix: getValue(member, "cluster.etcd-election-prefix") ?? "/leader/",
    namespace: getValue(member, "db.etcd.namespace"),
    backend: getValue(member, "db.backend"),
    postgres: `${host}/${database}`,
    network: networks.find((name) => isEnabled(member, name)),
  };
}

/**
 * Groups the nodes of one folder into the clusters that they are meant to form. Nodes with the same
 * wiring belong together. One that would be alone joins those from which it differs in a single option.
 */
export function groupHosts(nodes: readonly DeclaredNode[]): readonly (readonly DeclaredNode[])[] {
  const alike = new Map<string, Member[]>();
  for (const member of listMembers(nodes, undefined)) {
    const key = JSON.stringify(describeWiring(member));
    alike.set(key, [...(alike.get(key) ?? []), member]);
  }
  const groups: Member[][] = [];
  for (const group of [...alike.values()].toSorted((a, b) => b.length - a.length)) {
    const loner = group.length === 1 ? group[0] : undefined;
    const target = loner && groups.find((other) => isStray(loner, other));
    if (target === undefined) groups.push(group);
    else target.push(...group);
  }
  const hasClusterOption = ({ entries }: Member) =>
    entries.some(({ name }) => name.startsWith("cluster."));
  return groups
    .filter((group) => group.some(hasClusterOption))
    .map((group) => group.map(({ node }) => node));
}

/** Returns whether a node looks like one of a group with a mistake, rather than like another environment. */
function isStray(member: Member, group: readonly Member[]): boolean {
  const [usual = member] = group;
  const [own, wanted] = [describeWiring(member), describeWiring(usual)];
  const options = Object.keys(own) as (keyof typeof own)[];
  const [difference, ...more] = options.filter((name) => own[name] !== wanted[name]);
  if (more.length > 0) return false;
  const etcd = dialEtcd(member, undefined);
  const addresses = new Set(group.map((item) => dialEtcd(item, undefined)?.key));
  const sharesEtcd = addresses.has(etcd?.key) && etcd?.isLocal === false;
  // Each host may dial its own member of one etcd cluster.
  const mayShareEtcd = addresses.has(etcd?.key) || addresses.size > 1;
  // A file without an id may be for all hosts of another cluster.
  const isOneHost = group.length > 1 || getValue(member, "cluster.id") !== undefined;
  if (difference === "network") return sharesEtcd;
  if (difference === "namespace") return mayShareEtcd && isOneHost;
  const sharesPostgres =
    own.backend === "postgres" &&
    difference !== "postgres" &&
    findDatabase(member, undefined)?.dialed?.isLocal === false;
  return sharesEtcd || sharesPostgres || (mayShareEtcd && isOneHost);
}
