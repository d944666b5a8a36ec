import { deploysLnd, detectFileKind } from "@leaderlab/check-formats";
import { resolveDeployment } from "@leaderlab/check-launch";
import { findLastEntry, type Guard, type ProbeTimings, SourceError } from "@leaderlab/check-model";
import { leaderSettingFlags } from "@leaderlab/lnd-node";
import { loadPaths } from "./load-paths.ts";
import { createSiblingLister, createSiblingReader } from "./sibling-reader.ts";

/** The settings of a deployed node that decide how long a failover takes. */
export interface ConfiguredNode extends Guard {
  /** For example `lnd.yaml: StatefulSet lnd, container lnd`. */
  readonly name: string;
  /** The election's switch and timings, and `db.backend`, by option name, as lnd gets them. */
  readonly options: { readonly [name: string]: string };
  /** The version to simulate, such as `0.18.5`. Undefined if the image tag has no version. */
  readonly version: string | undefined;
  /** Whether `db.use-native-sql` is on. Undefined if a part that was not read may set it. */
  readonly usesNativeSql?: boolean | undefined;
  /** The timings of its readiness probe or healthcheck. */
  readonly probe: ProbeTimings | undefined;
}

/**
 * Returns the nodes that a manifest, chart, Compose file or unit starts. If any use leader
 * election, returns only those. Rejects with a SourceError if there are no nodes, or their timings
 * cannot be read.
 */
export async function readConfiguredNodes(path: string): Promise<readonly ConfiguredNode[]> {
  const { sources, failures, folders } = await loadPaths([path]);
  if (failures[0] !== undefined) throw new SourceError(failures[0].message);
  const found: { readonly hasElection: boolean; readonly node: ConfiguredNode }[] = [];
  for (const source of sources) {
    if (source.isInFolder === true && !deploysLnd(source.text)) continue;
    const files = {
      readFile: createSiblingReader(source.file, { folders }),
      listFiles: createSiblingLister(source.file, { folders }),
      manifests: sources,
    };
    const { nodes = [], containers } = await resolveDeployment(
      detectFileKind(source).read(source, files),
      {},
    );
    for (const { subject, entries, effective } of nodes) {
      if (effective === undefined) continue;
      const [unreadSource] = effective.unreadOptionSources;
      if (unreadSource !== undefined)
        throw new SourceError(unreadSource.message, unreadSource.position);
      const options = Object.fromEntries(
        [...leaderSettingFlags, "db.backend", "cluster.enable-leader-election"]
          .flatMap((name) => findLastEntry(entries, name) ?? [])
          .map(({ name, value }) => [name, value]),
      );
      const version = effective.flags
        .find((flag) => flag.startsWith("--sim.version="))
        ?.split("=")[1];
      const probe = containers
        .find(({ name }) => name === subject)
        ?.probes.find((item) => item.probe.role === "readiness")?.probe.timings;
      found.push({
        hasElection: effective.election === "yes",
        node: {
          name: `${source.file}: ${subject}`,
          options,
          version,
          usesNativeSql: effective.database?.usesNativeSql,
          probe,
          ...effective.guard,
        },
      });
    }
  }
  if (found.length === 0) throw new SourceError(`${path} starts no lnd`);
  const withElection = found.filter(({ hasElection }) => hasElection);
  return (withElection.length > 0 ? withElection : found).map(({ node }) => node);
}
