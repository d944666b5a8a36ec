import {
  findRepeatedHostIds,
  groupHosts,
  type HostContext,
  resolveHostRoute,
} from "@leaderlab/check-facts";
import { resolveNode } from "@leaderlab/check-launch";
import {
  type DeclaredNode,
  type DeployedProxy,
  findLastEntry,
  type JointFacts,
  listFlagErrors,
  markLeaderProxies,
  noObjects,
  type ResolvedRoute,
  type SourceText,
  type StartedReplica,
} from "@leaderlab/check-model";
import {
  combineUnitAndConf,
  findCommonFolder,
  findUnit,
  type HostFile,
  type HostProxy,
  listNearest,
} from "./host-files.ts";

/** Comparing files takes quadratic time, so above this limit the clusters are not judged. */
const maxHostFiles = 500;

interface HostNode {
  readonly node: DeclaredNode;
  /** The deepest folder that it shares with another node, such as `prod/`. Used to tell environments apart. */
  readonly folder: string;
  readonly conf: HostFile;
  readonly unit: readonly HostFile[];
}

/**
 * Pairs each lnd.conf with its systemd unit, and groups nearby ones into clusters. Returns the
 * `together` setting for each file involved. `hasEtcdCluster` is true if the files configure an
 * etcd with several members.
 */
export async function joinHosts(
  files: readonly HostFile[],
  proxies: readonly HostProxy[],
  hasEtcdCluster: boolean,
  leaderProxies: readonly DeployedProxy[],
): Promise<ReadonlyMap<SourceText, JointFacts>> {
  const joined = new Map<SourceText, JointFacts>();
  const leaderPorts = leaderProxies.flatMap(({ listeners = [] }) =>
    listeners.flatMap(({ port }) => port ?? []),
  );
  const base = { objects: noObjects, clusters: [], leaderPorts };
  for (const { source } of proxies) joined.set(source, base);
  if (files.length + proxies.length < 2) return joined;
  if (files.length > maxHostFiles) {
    const message = `the clusters in these ${files.length} files of plain hosts, because at most ${maxHostFiles} are compared: check each cluster's folder by itself`;
    const reporter = files.find(({ node }) => node.isFile && node.entries.length > 0) ?? files[0];
    return reporter ? joined.set(reporter.source, { ...base, unjudged: [{ message }] }) : joined;
  }
  const hosts = await resolveHosts(files);
  const repeatedIds = findRepeatedHostIds(hosts.map(({ node }) => node));
  const groups = groupHosts(new Map(hosts.map(({ node, folder }) => [node, folder])));
  // With several clusters, the files do not say which proxy belongs to which.
  const clusterProxies = groups.length === 1 ? proxies : [];
  const hostContext = {
    proxies: clusterProxies.map(({ deployment }) => markLeaderProxies(deployment, leaderPorts)),
    leaderPools: groups.length === 1 ? leaderProxies.flatMap(({ pools }) => pools) : [],
    hasEtcdCluster,
  };
  const createFacts = (hostNode: DeclaredNode) => ({ ...base, hostNode });
  for (const { node, conf, unit } of hosts) {
    for (const { source } of unit) joined.set(source, createFacts(node));
    // Outside a cluster too, an lnd.conf is judged with its unit's flags and image.
    if (unit.length > 0) joined.set(conf.source, createFacts(node));
  }
  for (const group of groups) {
    const members = hosts.filter(({ node }) => group.members.some((item) => item.node === node));
    const isGuessed = group.isGuessed || group.members.length > members.length;
    const route = resolveRoute(members, isGuessed, hostContext);
    const brokenAt = route.links.find(({ status }) => status === "broken")?.position;
    // The route appears in one report only: that of the file with the mistake, or else the first.
    const reporter = members.find(({ conf }) => conf.source.file === brokenAt?.file) ?? members[0];
    for (const { node, conf, unit } of members) {
      const facts = createFacts(node);
      for (const { source } of [...unit, ...clusterProxies]) joined.set(source, facts);
      joined.set(conf.source, {
        ...facts,
        repeatedIds,
        routes: conf === reporter?.conf ? [route] : [],
      });
    }
  }
  // A shared unit is checked only once, so prefer a node whose flags lnd rejects.
  for (const { node, unit } of hosts.filter((host) => listFlagErrors(host.node).length > 0))
    for (const { source } of unit) joined.set(source, createFacts(node));
  return joined;
}

function resolveRoute(
  members: readonly HostNode[],
  isGuessed: boolean,
  hostContext: HostContext,
): ResolvedRoute {
  const confs = members.map(({ conf }) => conf);
  const subject =
    confs.length > 1
      ? `the cluster in ${findCommonFolder(...confs) || "./"}`
      : `${confs[0]?.source.file}`;
  const nodes = members.map((member) => markUnreadOptions(member, members));
  const route = resolveHostRoute(
    { subject, nodes, workloads: [] },
    confs[0]?.node.launch?.position,
    hostContext,
  );
  if (!isGuessed) return route;
  const links = route.links.map(({ defects = [], ...link }) => ({
    ...link,
    defects: defects.map((defect) => ({
      ...defect,
      uncertainty: defect.uncertainty ?? { condition: "these nodes are meant to be one cluster" },
    })),
  }));
  return { ...route, links };
}

async function resolveHosts(files: readonly HostFile[]) {
  const confs = files.filter(({ node }) => node.isFile === true);
  const units = files.filter(({ node }) => node.isFile !== true);
  // Leave out configurations without cluster options, such as a signer's or a watchtower's.
  const clustered = confs.filter(({ node }) =>
    node.entries.some(({ name }) => /^(?:cluster|db\.etcd)\./.test(name)),
  );
  const root = findCommonFolder(...confs);
  const hosts: HostNode[] = [];
  for (const conf of confs) {
    const unit = findUnit(conf, units, confs);
    const [neighbor = conf] = listNearest(conf, clustered);
    const folder = findCommonFolder(conf, neighbor);
    const declared =
      unit[0] === undefined ? conf.node : combineUnitAndConf(unit[0], conf, clustered);
    const workload = { kind: "file", name: conf.source.file.slice(root.length) };
    const subject = `file ${workload.name}`;
    const { lndVersion, asCluster } = conf.settings;
    const resolved = await resolveNode(
      { ...declared, subject, workload, hasWholeConf: showsAllOptions(unit) },
      { lndVersion, asCluster },
    );
    // An id with a specifier such as %H, a variable or a template may differ from host to host.
    const isLiteral = /^[a-z\d][\w.-]*$/i.test(
      findLastEntry(resolved.entries, "cluster.id")?.value ?? "",
    );
    const entries = resolved.entries.map((entry) =>
      entry.isFlag && entry.name === "cluster.id" && resolved.nodes === 1
        ? { ...entry, isPerNode: !isLiteral }
        : entry,
    );
    hosts.push({ node: { ...resolved, entries }, folder, conf, unit });
  }
  return hosts;
}

/** An image's entrypoint, a command that prepares lnd.conf, or a unit outside the files may add options. */
const showsAllOptions = (unit: readonly HostFile[]) =>
  unit.length > 0 &&
  unit[0]?.node.launch?.image === undefined &&
  !unit.some(({ source }) => /^\s*ExecStartPre\s*=.*conf/m.test(source.text));

/** Records whether a node may have options outside the files. If not, a missing option is a mistake. */
function markUnreadOptions({ node, unit }: HostNode, members: readonly HostNode[]): DeclaredNode {
  const { effective } = node;
  const isCluster = members.some((member) => member.node.effective?.election === "yes");
  const hasEvidence = unit.length > 0 || members.length > 1;
  const isFullyResolved = effective?.unverified.length === 0;
  if (!isFullyResolved || !isCluster || !hasEvidence) return node;
  const unreadOptions = showsAllOptions(unit) ? "none" : "unlikely";
  const replicas = effective.replicas.map(
    (replica): StartedReplica => ({ ...replica, unreadOptions }),
  );
  return { ...node, effective: { ...effective, replicas } };
}
