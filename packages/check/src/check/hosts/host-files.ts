import { detectFileKind } from "../../formats/file-kinds.ts";
import { composeKind } from "../../formats/manifests/compose/read-compose.ts";
import { lndConfKind } from "../../formats/manifests/lnd-conf/lnd-conf-kind.ts";
import { readUnit, systemdKind } from "../../formats/manifests/systemd/read-unit.ts";
import {
  readUnitCommand,
  readUnitEnvironment,
} from "../../formats/manifests/systemd/unit-commands.ts";
import { readUnitSettings } from "../../formats/manifests/systemd/unit-settings.ts";
import { readLeaderProxy } from "../../formats/proxies/leader-proxy-flags.ts";
import { proxyFormats } from "../../formats/proxies/proxy-formats.ts";
import type { DeclaredNode } from "../../model/deployment/declared-node.ts";
import type { Deployment } from "../../model/deployment/deployment.ts";
import type { DeployedProxy } from "../../model/deployment/host.ts";
import { toMountedFile } from "../../model/deployment/launch.ts";
import { lndPools } from "../../model/deployment/lnd-pools.ts";
import { findLastEntry } from "../../model/deployment/lnd-settings.ts";
import { mayConcernLnd } from "../../model/files/relevance.ts";
import { SourceError } from "../../model/files/source-error.ts";
import type { SourceText } from "../../model/files/source-text.ts";
import { baseName } from "../../model/route/file-mount.ts";
import type { CheckSettings } from "../check-settings.ts";
import { withIncludedText } from "../included-sources.ts";

/** An lnd.conf, or a systemd unit or Compose file that runs lnd on one host. */
export interface HostFile {
  readonly source: SourceText;
  readonly node: DeclaredNode;
  readonly settings: CheckSettings;
}

/** Reads a host's file. Returns undefined for other files, and for errors, which the file's own report shows. */
export function readHostFile(source: SourceText, settings: CheckSettings): HostFile | undefined {
  const mayBeOne =
    /network_mode: *["']?host/.test(source.text) ||
    lndConfKind.recognises(source) ||
    systemdKind.recognises(source);
  if (!mayBeOne || isExample(source) || source.renderedFrom !== undefined) return undefined;
  try {
    const kind = detectFileKind(source, settings.kind);
    if (![lndConfKind, systemdKind, composeKind].includes(kind)) return undefined;
    const deployment = kind.read(source, settings);
    const [node] =
      kind !== composeKind || isHostService(deployment) ? (deployment.nodes ?? []) : [];
    return node?.launch && { source, node, settings };
  } catch (error) {
    if (error instanceof SourceError) return undefined;
    throw error;
  }
}

/** Returns whether a Compose project only runs lnd on its host's network, as a systemd unit would. */
export const isHostService = ({ hosts, nodes }: Deployment) =>
  hosts?.length === 1 && nodes?.[0]?.hasOwnHostname === false;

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
    const kind = detectFileKind(source, settings.kind);
    if (!(kind.name in proxyFormats || kind.name === "keepalived")) return undefined;
    const deployment = kind.read(source, settings);
    const parts = lndPools(deployment.pools ?? []).length + deployment.containers.length;
    return parts > 0 ? { source, deployment } : undefined;
  } catch (error) {
    if (error instanceof SourceError) return undefined;
    throw error;
  }
}

/** Reads the `leaderlab proxy` that a systemd unit starts, if any. */
export function readProxyUnit(source: SourceText): DeployedProxy | undefined {
  if (!source.file.endsWith(".service") || !source.text.includes("leaderlab")) return undefined;
  const settings = readUnitSettings([source]);
  const start = settings.findLast(({ name }) => name === "ExecStart");
  if (start === undefined) return undefined;
  const environment = readUnitEnvironment(settings, () => undefined);
  const argv = readUnitCommand(start, environment)?.argv ?? [];
  const words = argv.map((text) => ({ text, position: start.position }));
  return readLeaderProxy("", words);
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

/**
 * Returns a unit's node as it starts with one of `confs`. Hosts that share both differ in their
 * `EnvironmentFile`, so each version of that file makes a replica.
 */
export function withConf(unit: HostFile, conf: HostFile, confs: readonly HostFile[]): DeclaredNode {
  if (unit.node.isUnit !== true) return unit.node;
  const { readFile: readBeside = () => undefined } = conf.settings;
  let nodes = 1;
  const readOwnFile = (ordinal: number, path: string, shared: string | undefined) => {
    const text = readBeside(baseName(path)) ?? shared;
    if (text !== undefined || !confs.includes(conf)) return text;
    const versions = listVersions(conf, baseName(path));
    if (confs.length > 1 && versions.length !== confs.length) return undefined;
    if (confs.length === 1) nodes = Math.max(nodes, versions.length);
    const version = versions[confs.indexOf(conf) + ordinal];
    return version && readBeside(version);
  };
  const readNode = (ordinal: number) =>
    readUnit(unit.source, unit.settings, (path, shared) => readOwnFile(ordinal, path, shared))
      .nodes?.[0] ?? unit.node;
  const node = readNode(0);
  const { launch } = node;
  if (launch === undefined) return node;
  const processes = (ordinal: number) => {
    const { main } = (readNode(ordinal).launch ?? launch).processes(0);
    const readFile = (path: string) => {
      if (path.endsWith(".conf")) return toMountedFile(conf.source);
      if (!path.endsWith(".env")) return main.readFile(path);
      const text = readOwnFile(ordinal, path, main.readFile(path)?.text.text);
      return text === undefined ? undefined : toMountedFile({ file: path, text });
    };
    return { main: { ...main, readFile } };
  };
  return { ...node, nodes, launch: { ...launch, processes } };
}

const maxSearchDepth = 5;

/** Lists the checked folder's files that are named like an `EnvironmentFile`, or else after a host, as in `lnd-1.env`. */
function listVersions({ source, settings }: HostFile, name: string): readonly string[] {
  const list = (folder: string, depth: number): readonly string[] =>
    (settings.listFiles?.(folder, { skipLinks: true }) ?? [])
      .filter((item) => !/^\.|node_modules/.test(item))
      .flatMap((item) => [
        folder + item,
        ...(depth > 1 ? list(`${folder}${item}/`, depth - 1) : []),
      ]);
  const paths = source.isInFolder
    ? list(`./${"../".repeat(source.depth ?? 0)}`, maxSearchDepth).toSorted()
    : [];
  const namesakes = paths.filter((path) => baseName(path) === name);
  if (namesakes.length > 0) return namesakes;
  // A file for another purpose must not stand in for one that is kept out of the repository.
  const stem = name.replace(/\.env$/, "");
  const isForHost = (item: string) =>
    item.includes(stem) ||
    (/^(?:lnd|node|watchdog|%\w)$/.test(stem) && /^[a-z]+-?(?:\d+|-[a-z])\.env$/.test(item));
  return paths.filter((path) => path.endsWith(".env") && isForHost(baseName(path)));
}
