import {
  type DeclaredNode,
  enablesElection,
  getElectionPrefix,
  isEnabled,
  type LndSettings,
  networks,
  type SharedId,
} from "@leaderlab/check-model";
import { findRepeatedIds } from "../nodes/shared-ids.ts";
import { parseDsn } from "./addresses.ts";
import { findDatabase } from "./database-link.ts";
import { type Dialed, dialServer } from "./dial-server.ts";
import { dialEtcd } from "./election-link.ts";
import { getEntry, getValue, listMembers, type Member } from "./members.ts";

/** Nodes on plain hosts that are taken to be one cluster. */
export interface HostGroup {
  readonly members: Member[];
  /** Whether a node only resembles the others, and may belong to another environment. */
  isGuessed: boolean;
}

function getClusterOptions(member: Member) {
  const dsn = getValue(member, "db.postgres.dsn");
  const { database } = parseDsn(dsn ?? "", member.env) ?? {};
  return {
    election: enablesElection(member.entries),
    prefix: getValue(member, "cluster.etcd-election-prefix") ?? "/leader/",
    namespace: getValue(member, "db.etcd.namespace"),
    backend: getValue(member, "db.backend"),
    database,
    network: networks.find((name) => isEnabled(member, name)),
  };
}

/**
 * Groups nodes into their intended clusters. Nodes in one folder with the same cluster options
 * belong together. A remaining single node may join a group from which it differs in one option.
 */
export function groupHosts(folders: ReadonlyMap<DeclaredNode, string>): readonly HostGroup[] {
  const membersByKey = new Map<string, Member[]>();
  for (const member of listMembers([...folders.keys()], undefined)) {
    const folder = folders.get(member.node);
    const key = JSON.stringify([folder, getClusterOptions(member), getPostgres(member)?.key]);
    membersByKey.set(key, [...(membersByKey.get(key) ?? []), member]);
  }
  const groups: HostGroup[] = [];
  // The largest groups come first, so that they exist when a single node looks for one to join.
  for (const members of [...membersByKey.values()].toSorted((a, b) => b.length - a.length)) {
    const single = members.length === 1 ? members[0] : undefined;
    const findGroup = (membership: Membership) =>
      single &&
      groups.find((group) => judgeMembership(single, group.members, folders) === membership);
    const proven = findGroup("proven");
    const target = proven ?? findGroup("guessed");
    if (target === undefined)
      groups.push({ members, isGuessed: describeEtcdUse(members) === "mixed" });
    else {
      target.members.push(...members);
      target.isGuessed ||= proven === undefined;
    }
  }
  return groups.filter(({ members }) => isCluster(members));
}

/** How sure it is that a node belongs to a group. In a guessed group, mistakes are only warnings. */
type Membership = "proven" | "guessed" | "none";

function judgeMembership(
  member: Member,
  group: readonly Member[],
  folders: ReadonlyMap<DeclaredNode, string>,
): Membership {
  const [reference = member] = group;
  const [actual, expected] = [getClusterOptions(member), getClusterOptions(reference)];
  const options = Object.keys(actual) as (keyof typeof actual)[];
  const [difference, ...more] = options.filter((name) => actual[name] !== expected[name]);
  if (more.length > 0) return "none";
  const etcd = dialEtcd(member, undefined);
  const postgres = getPostgres(member);
  const hasSameEtcd = group.some((other) => dialEtcd(other, undefined)?.key === etcd?.key);
  const hasSamePostgres = postgres?.key === getPostgres(reference)?.key;
  const sharesEtcd = hasSameEtcd && etcd?.isLocal === false;
  const sharesPostgres =
    hasSamePostgres && postgres?.isLocal === false && difference !== "database";
  // A namespace separates both the election and the data in etcd, which may be intended.
  const mayBeIntended = difference === "namespace";
  if (sharesPostgres || (sharesEtcd && !mayBeIntended)) return "proven";
  const isNeighbor = folders.get(member.node) === folders.get(reference.node);
  // A file without a `cluster.id` may be shared by all hosts of another cluster.
  const id = getEntry(member, "cluster.id");
  const hasIdInFile = id !== undefined && id.isFlag !== true;
  const isOneHost = group.length > 1 || hasIdInFile;
  const looksLikeSameEnvironment = isNeighbor && hasSamePostgres && difference !== "network";
  if (!looksLikeSameEnvironment || !isOneHost) return "none";
  // If each host dials a different etcd member, one more address does not suggest another cluster.
  const hasDedicatedEtcdMember =
    hasIdInFile && etcd?.isLocal === false && describeEtcdUse(group) === "one each";
  const usesEtcdLikeGroup = hasSameEtcd || hasDedicatedEtcdMember;
  const differsFromMajority = group.length > 1 && usesEtcdLikeGroup && !mayBeIntended;
  return differsFromMajority ? "proven" : "guessed";
}

/** Classifies how nodes address etcd. `mixed` suggests that they belong to several environments. */
function describeEtcdUse(members: readonly Member[]): "shared" | "one each" | "mixed" {
  const { size } = new Set(members.flatMap((member) => dialEtcd(member, undefined)?.key ?? []));
  if (size <= 1) return "shared";
  return size === members.length ? "one each" : "mixed";
}

const getPostgres = (member: Member) => {
  const target = parseDsn(getValue(member, "db.postgres.dsn") ?? "", member.env);
  return target && dialServer(member, "Postgres", target, undefined);
};

function isCluster(members: readonly Member[]): boolean {
  const hasClusterOption = ({ entries }: Member) =>
    entries.some(({ name }) => name.startsWith("cluster."));
  const hasRemoteDatabase = (member: Member) => findDatabase(member, undefined) !== undefined;
  return members.some(hasClusterOption) || (members.length > 1 && members.every(hasRemoteDatabase));
}

/**
 * Finds the ids that repeat among hosts with the same election prefix and network. Different etcd
 * addresses may be members of one etcd, so they do not prove that the elections are separate.
 */
export function findRepeatedHostIds(nodes: readonly DeclaredNode[]): readonly SharedId[] {
  const members = new Map<LndSettings, Member>(
    listMembers(nodes, undefined).map((member) => [member.node, member]),
  );
  const repeats = findRepeatedIds(nodes, (node) => {
    const member = members.get(node);
    return member && `${getElectionPrefix(member)} ${getClusterOptions(member).network}`;
  });
  return repeats.map((repeat, index) => {
    // `other` is the first node with this id, and may be in another environment. Try the later ones
    // too.
    const earlierRepeats = repeats.slice(0, index).filter(({ other }) => other === repeat.other);
    const duplicate = [repeat.other, ...earlierRepeats.map(({ node }) => node)].find(
      (node) => node && !haveSeparateServers(members.get(node), members.get(repeat.node)),
    );
    return duplicate === undefined
      ? { ...repeat, isUncertain: true }
      : { ...repeat, other: duplicate };
  });
}

/** Returns whether two nodes differ in both their etcd and their Postgres, as separate environments do. */
function haveSeparateServers(a: Member | undefined, b: Member | undefined): boolean {
  if (a === undefined || b === undefined) return false;
  const differ = (first?: Dialed, second?: Dialed) =>
    first?.isLocal === false && second?.isLocal === false && first.key !== second.key;
  return (
    differ(dialEtcd(a, undefined), dialEtcd(b, undefined)) && differ(getPostgres(a), getPostgres(b))
  );
}
