import { deploysLnd, detectFileKind } from "@leaderlab/check-formats";
import { resolveDeployment } from "@leaderlab/check-launch";
import {
  findLastEntry,
  formatImageVersion,
  type Guard,
  type ProbeTimings,
  readFence,
  SourceError,
} from "@leaderlab/check-model";
import { hasUnknownRelease } from "@leaderlab/check-model/release";
import { type LndRelease, leaderSettingFlags } from "@leaderlab/lnd-node";
import { loadPaths } from "./load-paths.ts";
import { createSiblingLister, createSiblingReader } from "./sibling-reader.ts";

/** The settings of a deployed node that decide how long a failover takes. */
export interface ConfiguredNode extends Guard {
  /** For example `lnd.yaml: StatefulSet lnd, container lnd`. */
  readonly name: string;
  /** The election's switch and timings, and `db.backend`, by option name, as lnd gets them. */
  readonly options: { readonly [name: string]: string };
  /** The release by which it is judged. Undefined if nothing names a known one. */
  readonly release: LndRelease | undefined;
  /** Its image's version, if that is not a known release and the user has named none. */
  readonly unknownVersion: string | undefined;
  /** Whether its files install the fence. `check` judges whether that fence works. */
  readonly hasFence: boolean;
  /** Whether `db.use-native-sql` is on. Undefined if a part that was not read may set it. */
  readonly usesNativeSql?: boolean | undefined;
  /** The timings of its readiness probe or healthcheck. */
  readonly probe: ProbeTimings | undefined;
}

/**
 * Returns the nodes that a manifest, chart, Compose file or unit starts. If any use leader
 * election, returns only those. Rejects with a SourceError if there are no nodes, or their timings
 * cannot be read. `lndVersion` applies to a node whose image names no known release.
 */
export async function readConfiguredNodes(
  path: string,
  lndVersion?: string,
): Promise<readonly ConfiguredNode[]> {
  const { sources, failures, folders } = await loadPaths([path]);
  if (failures[0] !== undefined) throw new SourceError(failures[0].message);
  const fence = readFence(sources);
  const hasFence =
    fence !== undefined && fence.logins?.length !== 0 && fence.unusedFiles.length === 0;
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
      { lndVersion },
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
      const { release, version } = effective;
      const probe = containers
        .find(({ name }) => name === subject)
        ?.probes.find((item) => item.probe.role === "readiness")?.probe.timings;
      found.push({
        hasElection: effective.election === "yes",
        node: {
          name: `${source.file}: ${subject}`,
          options,
          release,
          unknownVersion:
            version && hasUnknownRelease(effective) ? formatImageVersion(version) : undefined,
          hasFence,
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
