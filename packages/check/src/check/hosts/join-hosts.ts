import { findRepeatedHostIds, groupHosts } from "../../facts/route/host-groups.ts";
import { type HostSetting, resolveHostRoute } from "../../facts/route/resolve-routes.ts";
import { resolveNode } from "../../harness/launch/resolve-node.ts";
import type { JointFacts } from "../../model/cluster/evaluated-cluster.ts";
import { type DeclaredNode, listFlagErrors } from "../../model/deployment/declared-node.ts";
import type { DeployedProxy } from "../../model/deployment/host.ts";
import { markLeaderProxies } from "../../model/deployment/lnd-pools.ts";
import { findLastEntry, type StartedReplica } from "../../model/deployment/lnd-settings.ts";
import { noObjects } from "../../model/deployment/workload.ts";
import type { SourceText } from "../../model/files/source-text.ts";
import type { ResolvedRoute } from "../../model/route/resolved-route.ts";
import type { HostFile, HostProxy } from "./host-files.ts";
import { findCommonFolder, findUnit, listNearest, withConf } from "./host-files.ts";

/** Every file is compared with every other, so a larger folder has each of them checked by itself. */
const maxHostFiles = 500;

/** A node on a plain host, and the files that configure it. */
interface HostNode {
  readonly node: DeclaredNode;
  /** The innermost folder that it shares with another node, such as `prod/`. It stands for its environment. */
  readonly folder: string;
  readonly conf: HostFile;
  readonly unit: readonly HostFile[];
}

/**
 * Joins each lnd.conf with its systemd unit, and compares it with the nearest others. Returns
 * `settings.together` for the units, and for the other files that belong to a cluster. `hasEtcdCluster`
 * says whether the files join several etcd addresses.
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
  if (files.length + proxies.length < 2 || files.length > maxHostFiles) return joined;
  const hosts = await resolveHosts(files);
  const repeatedIds = findRepeatedHostIds(hosts.map(({ node }) => node));
  const groups = groupHosts(new Map(hosts.map(({ node, folder }) => [node, folder])));
  // With several clusters, the files do not say which proxy belongs to which.
  const fronts = groups.length === 1 ? proxies : [];
  const setting = {
    proxies: fronts.map(({ deployment }) => markLeaderProxies(deployment, leaderPorts)),
    leaderPools: groups.length === 1 ? leaderProxies.flatMap(({ pools }) => pools) : [],
    hasEtcdCluster,
  };
  const toCommon = (hostNode: DeclaredNode) => ({ ...base, hostNode });
  for (const { node, unit } of hosts)
    for (const { source } of unit) joined.set(source, toCommon(node));
  for (const group of groups) {
    const members = hosts.filter(({ node }) => group.members.some((item) => item.node === node));
    const route = resolveRoute(
      members,
      group.isGuessed || group.members.length > members.length,
      setting,
    );
    const mistake = route.links.find(({ status }) => status === "broken")?.position;
    // The route appears in one report only: that of the file with the mistake, or else the first.
    const reporter = members.find(({ conf }) => conf.source.file === mistake?.file) ?? members[0];
    for (const { node, conf, unit } of members) {
      const common = toCommon(node);
      for (const { source } of [...unit, ...fronts]) joined.set(source, common);
      joined.set(conf.source, {
        ...common,
        repeatedIds,
        routes: conf === reporter?.conf ? [route] : [],
      });
    }
  }
  // A unit that several hosts share is reported once, so it gets a node that fails to start, if any.
  for (const { node, unit } of hosts.filter((host) => listFlagErrors(host.node).length > 0))
    for (const { source } of unit) joined.set(source, toCommon(node));
  return joined;
}

function resolveRoute(
  members: readonly HostNode[],
  isGuessed: boolean,
  setting: HostSetting,
): ResolvedRoute {
  const confs = members.map(({ conf }) => conf);
  const subject =
    confs.length > 1
      ? `the cluster in ${findCommonFolder(...confs) || "./"}`
      : `${confs[0]?.source.file}`;
  const nodes = members.map((member) => withVisibility(member, members));
  const route = resolveHostRoute(
    { subject, nodes, workloads: [] },
    confs[0]?.node.launch?.position,
    setting,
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
  // A host may also have the configuration of a signer or a watchtower.
  const clustered = confs.filter(({ node }) =>
    node.entries.some(({ name }) => /^(?:cluster|db\.etcd)\./.test(name)),
  );
  const root = findCommonFolder(...confs);
  const hosts: HostNode[] = [];
  for (const conf of confs) {
    const unit = findUnit(conf, units, confs);
    const [neighbor = conf] = listNearest(conf, clustered);
    const folder = findCommonFolder(conf, neighbor);
    const declared = unit[0] === undefined ? conf.node : withConf(unit[0], conf, clustered);
    const subject = `file ${conf.source.file.slice(root.length)}`;
    const resolved = await resolveNode({ ...declared, subject }, {});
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

/** Records whether the files show all of a node's options, so that a missing one counts as a mistake. */
function withVisibility({ node, unit }: HostNode, members: readonly HostNode[]): DeclaredNode {
  const { effective, launch } = node;
  const isCluster = members.some((member) => member.node.effective?.election === "yes");
  const hasEvidence = unit.length > 0 || members.length > 1;
  const isFullyResolved = effective?.unverified.length === 0;
  if (!isFullyResolved || !isCluster || !hasEvidence) return node;
  // An image's entrypoint, a command that prepares lnd.conf, or a unit outside the files may add options.
  const isPrepared = unit.some(({ source }) => /^\s*ExecStartPre\s*=.*conf/m.test(source.text));
  const isComplete = unit.length > 0 && launch?.image === undefined && !isPrepared;
  const unreadOptions = isComplete ? "none" : "unlikely";
  const replicas = effective.replicas.map(
    (replica): StartedReplica => ({ ...replica, unreadOptions }),
  );
  return { ...node, effective: { ...effective, replicas } };
}
