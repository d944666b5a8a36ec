import { groupHosts } from "../../facts/route/host-groups.ts";
import { resolveHostRoute } from "../../facts/route/resolve-routes.ts";
import { resolveNode } from "../../harness/launch/resolve-node.ts";
import type { EvaluatedObjects } from "../../model/cluster/evaluated-cluster.ts";
import type { DeclaredNode } from "../../model/deployment/declared-node.ts";
import type { StartedReplica } from "../../model/deployment/lnd-settings.ts";
import { noObjects } from "../../model/deployment/workload.ts";
import type { SourceText } from "../../model/files/source-text.ts";
import type { HostFile } from "./host-files.ts";
import { findCommonFolder, findUnit, listNearest, withConf } from "./host-files.ts";

/** Comparing files takes cubic time, so a larger folder has each of them checked by itself. */
const maxHostFiles = 200;

/** A node on a plain host, and the files that configure it. */
interface HostNode {
  readonly node: DeclaredNode;
  readonly conf: HostFile;
  readonly unit: readonly HostFile[];
}

/**
 * Joins each lnd.conf with its systemd unit, and compares it with the nearest others. Returns
 * `settings.together` for the files that belong to a cluster.
 */
export async function joinHosts(
  files: readonly HostFile[],
): Promise<ReadonlyMap<SourceText, EvaluatedObjects>> {
  const joined = new Map<SourceText, EvaluatedObjects>();
  if (files.length < 2 || files.length > maxHostFiles) return joined;
  for (const [folder, hosts] of await resolveHosts(files)) {
    for (const group of groupHosts(hosts.map(({ node }) => node))) {
      const members = hosts.filter(({ node }) => group.includes(node));
      const route = resolveHostRoute({
        subject:
          members.length > 1
            ? `the cluster in ${folder || "./"}`
            : `${members[0]?.conf.source.file}`,
        nodes: members.map((member) => withVisibility(member, members)),
        workloads: [],
      });
      const mistake = route.links.find(({ status }) => status === "broken")?.position;
      const reporter = members.find(({ conf }) => conf.source.file === mistake?.file) ?? members[0];
      for (const { node, conf, unit } of members) {
        for (const file of [conf, ...unit]) {
          const routes = file === reporter?.conf ? [route] : [];
          joined.set(file.source, { objects: noObjects, clusters: [], routes, hostNode: node });
        }
      }
    }
  }
  return joined;
}

/** Resolves each node, and files it under the innermost folder that also has another node. That keeps environments apart. */
async function resolveHosts(files: readonly HostFile[]) {
  const confs = files.filter(({ node }) => node.isFile === true);
  const units = files.filter(({ node }) => node.isFile !== true);
  // A host may also have the configuration of a signer or a watchtower.
  const clustered = confs.filter(({ node }) =>
    node.entries.some(({ name }) => /^(?:cluster|db\.etcd)\./.test(name)),
  );
  const byFolder = new Map<string, HostNode[]>();
  for (const conf of confs) {
    const unit = findUnit(conf, units, confs);
    const [neighbor = conf] = listNearest(conf, clustered);
    const folder = findCommonFolder(conf, neighbor);
    const declared = unit[0] === undefined ? conf.node : withConf(unit[0], conf);
    const subject = `file ${conf.source.file.slice(folder.length)}`;
    const resolved = await resolveNode({ ...declared, subject }, {});
    // A specifier or a variable in a shared unit can differ from host to host.
    const entries = resolved.entries.map((entry) =>
      entry.isFlag && /[%$]/.test(entry.value) ? { ...entry, isOwn: true } : entry,
    );
    byFolder.set(folder, [
      ...(byFolder.get(folder) ?? []),
      { node: { ...resolved, entries }, conf, unit },
    ]);
  }
  return byFolder;
}

/** Records whether the files show all of a node's options, so that a missing one counts as a mistake. */
function withVisibility({ node, unit }: HostNode, members: readonly HostNode[]): DeclaredNode {
  const { effective, launch } = node;
  const isCluster = members.some((member) => member.node.effective?.election === "yes");
  const hasEvidence = unit.length > 0 || members.length > 1;
  if (effective?.gaps.length !== 0 || !isCluster || !hasEvidence) return node;
  // An image's entrypoint, or a unit that is not in the files, may add flags.
  const otherOptions = unit.length > 0 && launch?.image === undefined ? "none" : "unlikely";
  const replicas = effective.replicas.map(
    (replica): StartedReplica => ({ ...replica, otherOptions }),
  );
  return { ...node, effective: { ...effective, replicas } };
}
