import { fileKindOf } from "../../formats/file-kinds.ts";
import { lndConfKind } from "../../formats/manifests/lnd-conf/lnd-conf-kind.ts";
import { systemdKind } from "../../formats/manifests/systemd/read-unit.ts";
import { proxyFormats } from "../../formats/proxies/proxy-formats.ts";
import type { DeclaredNode } from "../../model/deployment/declared-node.ts";
import type { Deployment } from "../../model/deployment/deployment.ts";
import { toMountedFile } from "../../model/deployment/launch.ts";
import { lndPools } from "../../model/deployment/lnd-pools.ts";
import { findLastEntry } from "../../model/deployment/lnd-settings.ts";
import { mayConcernLnd } from "../../model/files/relevance.ts";
import { SourceError } from "../../model/files/source-error.ts";
import type { SourceText } from "../../model/files/source-text.ts";
import { baseName } from "../../model/route/file-mount.ts";
import type { CheckSettings } from "../check-settings.ts";
import { withIncludedText } from "../included-sources.ts";

/** An lnd.conf, or a systemd unit that runs lnd. */
export interface HostFile {
  readonly source: SourceText;
  readonly node: DeclaredNode;
}

/** Reads a host's file. Returns undefined for other files, and for errors, which the file's own report shows. */
export function readHostFile(source: SourceText, settings: CheckSettings): HostFile | undefined {
  const mayBeOne = lndConfKind.recognises(source) || systemdKind.recognises(source);
  if (!mayBeOne || isExample(source) || source.renderedFrom !== undefined) return undefined;
  try {
    const kind = fileKindOf(source, settings.kind);
    const [node] =
      kind === lndConfKind || kind === systemdKind ? (kind.read(source, settings).nodes ?? []) : [];
    return node?.launch && { source, node };
  } catch (error) {
    if (error instanceof SourceError) return undefined;
    throw error;
  }
}

/** A proxy configuration that forwards to lnd or assigns a virtual IP to its host. */
export interface HostProxy {
  readonly source: SourceText;
  readonly deployment: Deployment;
}

/**
 * Parses a proxy configuration. Returns undefined for any other file, and on a parse error, which
 * is reported when that file is checked.
 */
export function readHostProxy(source: SourceText, settings: CheckSettings): HostProxy | undefined {
  if (isExample(source) || source.renderedFrom !== undefined) return undefined;
  if (!mayConcernLnd(withIncludedText(source, settings))) return undefined;
  try {
    const kind = fileKindOf(source, settings.kind);
    if (!(kind.name in proxyFormats || kind.name === "keepalived")) return undefined;
    const deployment = kind.read(source, settings);
    const parts = lndPools(deployment.pools ?? []).length + deployment.containers.length;
    return parts > 0 ? { source, deployment } : undefined;
  } catch (error) {
    if (error instanceof SourceError) return undefined;
    throw error;
  }
}

/** Returns whether a file lists several members of one etcd, or starts a gateway to them. */
export const joinsEtcdMembers = (text: string) =>
  /^[^#\n]*(?:initial[-_]cluster["']?[=: ][^\n]*,|\betcd (?:gateway|grpc-proxy) start\b)/im.test(
    text,
  );

const isExample = ({ file }: SourceText) => /example|sample/i.test(baseName(file));

/** Returns the innermost folder that has all of the files, with its trailing slash. */
export function findCommonFolder(...files: readonly HostFile[]): string {
  const [first = "", ...others] = files.map(({ source }) => source.file);
  let length = 0;
  while (length < first.length && others.every((path) => path[length] === first[length])) length++;
  return first.slice(0, length).replace(/[^/]*$/, "");
}

/** Returns those of `others` that are closest to a file in the folder tree. */
export function listNearest(file: HostFile, others: readonly HostFile[]): readonly HostFile[] {
  const depths = others.map((other) =>
    other === file ? -1 : findCommonFolder(file, other).length,
  );
  const deepest = Math.max(0, ...depths);
  return others.filter((_, index) => depths[index] === deepest);
}

/** Returns the unit that starts lnd with a configuration, and its drop-ins. It is empty unless one unit fits best. */
export function findUnit(
  conf: HostFile,
  units: readonly HostFile[],
  confs: readonly HostFile[],
): readonly HostFile[] {
  const mayRead = (unit: HostFile) => {
    const name = baseName(findLastEntry(unit.node.entries, "configfile")?.value ?? "lnd.conf");
    const namesakes = confs.filter(({ source }) => baseName(source.file) === name);
    const hasStandardName = /(?:^|\/)lnd(?:@|-?\d+)?\.service/.test(unit.source.file);
    // A unit with another name, such as a signer's, gets only the file that it names, in its own folder.
    if (!hasStandardName)
      return namesakes.includes(conf) && findCommonFolder(unit) === findCommonFolder(conf);
    // The file of lnd.service may be in another folder, or get its name only when it is installed.
    return listNearest(unit, namesakes.length > 0 ? namesakes : confs).includes(conf);
  };
  const nearest = listNearest(conf, units).filter(mayRead);
  const commands = new Set(nearest.map(({ node }) => node.launch?.position.file));
  return commands.size === 1 ? nearest : [];
}

/** Returns a unit's node as it starts with this configuration. */
export function withConf({ node }: HostFile, conf: HostFile): DeclaredNode {
  const { launch } = node;
  if (launch === undefined) return node;
  const { main } = launch.processes(0);
  const readFile = (path: string) =>
    path.endsWith(".conf") ? toMountedFile(conf.source) : main.readFile(path);
  return { ...node, launch: { ...launch, processes: () => ({ main: { ...main, readFile } }) } };
}
