import {
  type DeclaredNode,
  type Deployment,
  formatClusterSubject,
  getElectionPrefix,
  getOwner,
  hasPlaceholder,
  type NodeGroup,
} from "@leaderlab/check-model";
import { findDatabase, identifyDatabase } from "./database-link.ts";
import { dialEtcd } from "./election-link.ts";
import { listMembers } from "./members.ts";

interface Candidate {
  readonly node: DeclaredNode;
  readonly replicas: number;
  readonly folder: string;
  /** Its name without the per-node suffix, such as `lnd` for `lnd-2`. */
  readonly stem: string;
  readonly isClustered: boolean;
  readonly etcd: string | undefined;
  readonly prefix: string;
  /** Identifies its database. Undefined if the database is local, or differs between its replicas. */
  readonly database: string | undefined;
}

/**
 * Groups a deployment's nodes into the clusters that they are meant to form. Nodes belong together if
 * they share an election or a database. A node that would be alone joins those with similar names
 * and options, since it most likely has a typo in its options.
 */
export function groupNodes(deployment: Deployment): readonly NodeGroup[] {
  const candidates = (deployment.nodes ?? []).flatMap(
    (node) => toCandidate(node, deployment) ?? [],
  );
  const sharesState = (a: Candidate, b: Candidate) => sharesElection(a, b) || sharesDatabase(a, b);
  const inFolders = mergeGroups(
    candidates.map((item) => [item]),
    (a, b) => a.folder === b.folder && sharesState(a, b),
  );
  const isAlone = (item: Candidate) =>
    item.replicas === 1 && inFolders.some((group) => group.length === 1 && group[0] === item);
  const groups = mergeGroups(inFolders, (a, b) =>
    a.folder === b.folder
      ? (isAlone(a) || isAlone(b)) && isSibling(a, b)
      : isAlone(a) && isAlone(b) && sharesState(a, b),
  );
  return groups.filter(isCluster).map((group) => {
    const nodes = group.map(({ node }) => node);
    const workloads = (deployment.kubernetes?.workloads ?? []).filter(({ lndNodes }) =>
      lndNodes.some((node) => nodes.includes(node)),
    );
    return { subject: formatClusterSubject([...new Set(nodes.map(getOwner))]), nodes, workloads };
  });
}

const nodeSuffix = /(?:[-_]?\d+|[-_](?:[a-z]|primary|secondary|standby|backup|blue|green))$/;

function toCandidate(node: DeclaredNode, { infrastructure }: Deployment): Candidate | undefined {
  const members = listMembers([node], infrastructure);
  const [member] = members;
  if (member === undefined || node.nodes === 0) return undefined;
  const databases = members.map((item) => findDatabase(item, infrastructure));
  const [database, ...others] = databases.map(identifyDatabase);
  const { isLocal, problem } = databases[0]?.dialed ?? {};
  const isShared = !isLocal && !problem && others.every((other) => other === database);
  return {
    node,
    replicas: node.nodes ?? 1,
    folder: (node.launch?.position.file ?? "").replace(/[^/]*$/, ""),
    stem: getOwner(node).replace(nodeSuffix, ""),
    isClustered: member.entries.some(({ name }) => name.startsWith("cluster.")),
    etcd: dialEtcd(member, infrastructure)?.key,
    prefix: getElectionPrefix(member),
    database: isShared ? database : undefined,
  };
}

const hasElection = ({ node }: Candidate) => node.effective?.election === "yes";

const sharesElection = (a: Candidate, b: Candidate) =>
  hasElection(a) && hasElection(b) && a.etcd === b.etcd && a.prefix === b.prefix;

/** Databases with placeholders never match, since one variable name may refer to different Secrets. */
const sharesDatabase = (a: Candidate, b: Candidate) =>
  a.database !== undefined && a.database === b.database && !hasPlaceholder(a.database);

/** Returns whether two nodes look like one cluster. Separate ones usually differ in prefix and database. */
function isSibling(a: Candidate, b: Candidate): boolean {
  // Any two Compose services may be siblings. On Kubernetes the names must match, since a single
  // pod may have its own election.
  const hasSimilarName = a.stem === b.stem || a.stem.startsWith("service ");
  const mayShareElection = a.isClustered && b.isClustered && (hasElection(a) || hasElection(b));
  if (!hasSimilarName || !mayShareElection) return false;
  const inEtcd = [a, b].every(({ database }) => database?.startsWith("db.etcd"));
  return a.prefix === b.prefix || a.database === b.database || (inEtcd && a.etcd === b.etcd);
}

/** Without an election, several nodes are only a cluster if they share a database or have a cluster's options. */
function isCluster(group: readonly Candidate[]): boolean {
  if (group.some(hasElection)) return true;
  const isVisible = ({ node }: Candidate) =>
    node.effective?.replicas.every(({ unreadOptions }) => unreadOptions !== "possible") === true;
  return (
    group.every((item) => isVisible(item) && (item.database !== undefined || item.isClustered)) &&
    group.reduce((sum, { replicas }) => sum + replicas, 0) > 1
  );
}

/** Merges groups that have related members, unless they define the same workload or are in different namespaces. */
function mergeGroups(
  groups: readonly (readonly Candidate[])[],
  isRelated: (a: Candidate, b: Candidate) => boolean,
): readonly (readonly Candidate[])[] {
  const merged: Candidate[][] = [];
  const conflicts = ({ node: a }: Candidate, { node: b }: Candidate) =>
    a.subject === b.subject || a.launch?.scope !== b.launch?.scope;
  for (const group of groups) {
    const hasPair = (other: readonly Candidate[], predicate: typeof isRelated) =>
      other.some((a) => group.some((b) => predicate(a, b)));
    const target = merged.find((other) => hasPair(other, isRelated) && !hasPair(other, conflicts));
    if (target === undefined) merged.push([...group]);
    else target.push(...group);
  }
  return merged;
}
