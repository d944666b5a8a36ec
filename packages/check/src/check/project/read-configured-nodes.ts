import { leaderSettingFlags } from "@leaderlab/lnd-sim";
import { detectFileKind } from "../../formats/file-kinds.ts";
import { resolveDeployment } from "../../harness/launch/resolve-deployment.ts";
import { findLastEntry } from "../../model/deployment/lnd-settings.ts";
import type { ProbeTimings } from "../../model/deployment/probe.ts";
import { deploysLnd } from "../../model/files/relevance.ts";
import { SourceError } from "../../model/files/source-error.ts";
import { loadPaths } from "./load-paths.ts";
import { createSiblingLister, createSiblingReader } from "./sibling-reader.ts";

/** The settings of a deployed node that decide how long a failover takes. */
export interface ConfiguredNode {
  /** For example `lnd.yaml: StatefulSet lnd, container lnd`. */
  readonly name: string;
  /** The election's timings and `db.backend` by option name, as written. */
  readonly options: { readonly [name: string]: string };
  /** The version to simulate, such as `0.18.5`. Undefined if the image does not tell. */
  readonly version: string | undefined;
  /** The timings of its readiness probe or healthcheck. */
  readonly probe: ProbeTimings | undefined;
}

/**
 * Returns the nodes that a manifest, chart, compose file or unit starts: those with an election, or
 * else all. Rejects with a SourceError if it has none, or if their timings cannot be read.
 */
export async function readConfiguredNodes(path: string): Promise<readonly ConfiguredNode[]> {
  const { sources, failures, folders } = await loadPaths([path]);
  if (failures[0] !== undefined) throw new SourceError(failures[0].message);
  const found: { readonly isElected: boolean; readonly node: ConfiguredNode }[] = [];
  for (const source of sources.filter(
    (item) => item.isInFolder !== true || deploysLnd(item.text),
  )) {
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
      const [gap] = effective.unreadOptionSources;
      if (gap !== undefined) throw new SourceError(gap.message, gap.position);
      const options = Object.fromEntries(
        [...leaderSettingFlags, "db.backend"]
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
        isElected: effective.election === "yes",
        node: { name: `${source.file}: ${subject}`, options, version, probe },
      });
    }
  }
  if (found.length === 0) throw new SourceError(`${path} starts no lnd`);
  const elected = found.filter(({ isElected }) => isElected);
  return (elected.length > 0 ? elected : found).map(({ node }) => node);
}
