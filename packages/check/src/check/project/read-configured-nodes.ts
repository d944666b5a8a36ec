import { leaderSettingFlags } from "@leaderlab/lnd-sim";
import { detectFileKind } from "../../formats/file-kinds.ts";
import { resolveDeployment } from "../../harness/launch/resolve-deployment.ts";
import { findLastEntry, hasWatchdog } from "../../model/deployment/lnd-settings.ts";
import type { ProbeTimings } from "../../model/deployment/probe.ts";
import type { Guard } from "../../model/deployment/watchdog.ts";
import { deploysLnd } from "../../model/files/relevance.ts";
import { SourceError } from "../../model/files/source-error.ts";
import type { SourceText } from "../../model/files/source-text.ts";
import { readSettings } from "../check-settings.ts";
import { readHostFile } from "../hosts/host-files.ts";
import { resolveHosts } from "../hosts/join-hosts.ts";
import { loadPaths } from "./load-paths.ts";
import { createSiblingLister, createSiblingReader } from "./sibling-reader.ts";

/** The settings of a deployed node that decide how long a failover takes. */
export interface ConfiguredNode extends Guard {
  /** For example `lnd.yaml: StatefulSet lnd, container lnd`. */
  readonly name: string;
  /** The election's timings and `db.backend` by option name, as lnd gets them. */
  readonly options: { readonly [name: string]: string };
  /** The version to simulate, such as `0.18.5`. Undefined if the image tag has no version. */
  readonly version: string | undefined;
  /** The timings of its readiness probe or healthcheck. */
  readonly probe: ProbeTimings | undefined;
}

interface FoundNode {
  readonly node: ConfiguredNode;
  readonly hasElection: boolean;
  /** Its path, if it is an lnd.conf. */
  readonly confFile: string | undefined;
  /** Otherwise, the files that its options come from. */
  readonly loadedFiles: readonly string[];
}

/**
 * Returns the nodes that a manifest, chart, Compose file or unit starts. If any use leader
 * election, returns only those. Rejects with a SourceError if there are no nodes, or their timings
 * cannot be read.
 */
export async function readConfiguredNodes(path: string): Promise<readonly ConfiguredNode[]> {
  const { sources, failures, folders } = await loadPaths([path]);
  if (failures[0] !== undefined) throw new SourceError(failures[0].message);
  const getFiles = ({ file }: SourceText) => ({
    readFile: createSiblingReader(file, { folders }),
    listFiles: createSiblingLister(file, { folders }),
    manifests: sources,
  });
  const settings = readSettings("readConfiguredNodes", {});
  const hosts = await resolveHosts(
    sources.flatMap((source) => readHostFile(source, { ...settings, ...getFiles(source) }) ?? []),
  );
  const found: FoundNode[] = [];
  for (const source of sources) {
    if (source.isInFolder === true && !deploysLnd(source.text)) continue;
    const { nodes = [], containers } = await resolveDeployment(
      detectFileKind(source).read(source, getFiles(source)),
      {},
    );
    // Only its unit shows that an lnd.conf runs under the watchdog.
    const host = hosts.find(({ conf, node }) => conf.source === source && hasWatchdog(node))?.node;
    for (const node of nodes) {
      const { subject, isFile } = node;
      const { entries, effective } = host ?? node;
      if (effective === undefined) continue;
      const [unreadSource] = effective.unreadOptionSources;
      if (unreadSource !== undefined)
        throw new SourceError(unreadSource.message, unreadSource.position);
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
        hasElection: effective.election === "yes",
        node: { name: `${source.file}: ${subject}`, options, version, probe, ...effective.guard },
        confFile: isFile ? source.file : undefined,
        loadedFiles: isFile ? [] : entries.map(({ position }) => position.file),
      });
    }
  }
  if (found.length === 0) throw new SourceError(`${path} starts no lnd`);
  // An lnd.conf that a unit or a service loads is not a node of its own.
  const loaded = new Set(found.flatMap(({ loadedFiles }) => loadedFiles));
  const started = found.filter(({ confFile }) => !loaded.has(confFile ?? ""));
  const withElection = started.filter(({ hasElection }) => hasElection);
  return (withElection.length > 0 ? withElection : started).map(({ node }) => node);
}
