import {
  baseName,
  type DeployedProxy,
  type ExpandedConfig,
  formatPosition,
  getFilePosition,
  type MountedFile,
  type Position,
  type ProcessSpec,
  SourceError,
  type SourceText,
} from "@leaderlab/check-model";
import { type CommandWord, readLeaderProxy } from "./common/leader-proxy-flags.ts";
import type { ProxyConfig, ProxyFormat } from "./common/proxy-format.ts";
import { expandIncludes } from "./includes/expand-includes.ts";
import type { IncludableFiles } from "./includes/find-files.ts";
import { allProxyFormats } from "./proxy-formats.ts";
import { readExpanded } from "./read-expanded.ts";

/** What a container runs and mounts. */
export interface ContainerSpec extends Pick<ProcessSpec, "volumes" | "paths" | "readFile"> {
  readonly name: string;
  readonly image: string;
  readonly words: readonly CommandWord[];
  readonly position: Position;
  /** The file that defines the container, whose flags, variables and labels may configure the proxy too. */
  readonly manifest: SourceText;
  /** Whether the files are those of a build context, whose paths in the image are unknown. Default: false. */
  readonly isBuildContext?: boolean;
  listFolder?(path: string): readonly string[];
}

const defaultFileNames = allProxyFormats.flatMap((format) => format.defaultFileNames);

/** Returns the proxy that a container runs, if any, with its mounted configuration. */
export function readDeployedProxy(container: ContainerSpec): DeployedProxy | undefined {
  const { name, image, words, position, manifest } = container;
  const leaderProxy = readLeaderProxy(image, words);
  if (leaderProxy !== undefined) return leaderProxy;
  const program = image.replace(/[:@][^/]*$/, "");
  if (/exporter/.test(program)) return undefined;
  const hints = [program, name, ...words.map(({ text }) => text)].join(" ").toLowerCase();
  const mentioned = allProxyFormats.filter((format) => hints.includes(format.name));
  const mayBeProxy = /proxy|\blb\b|balancer|gateway|openresty/.test(hints);
  if (mentioned.length === 0 && !mayBeProxy) return undefined;
  const formats = mentioned.length > 0 ? mentioned : allProxyFormats;
  const files = toIncludable(container);
  const read = (candidates: readonly NamedFile[]) =>
    readProxy(formats, candidates, files, manifest);
  const configs = readCandidates(listConfigArguments(words), files);
  const configured = read(configs);
  // The file on the command line may only include others, which are generated from mounted templates.
  const hasOnlyIncludes = configured?.pools.length === 0 && configured.notices.length > 0;
  const proxy =
    configs.length === 0 || hasOnlyIncludes
      ? (read(readCandidates(listMountedPaths(container), files)) ?? configured)
      : configured;
  if (proxy !== undefined) return proxy;
  const imageName = /(?:^|\/)([\w-]+)$/.exec(program)?.[1];
  const format = formats.find(
    ({ name, isAlwaysProxy }) => isAlwaysProxy && imageName?.startsWith(name),
  );
  if (format === undefined) return undefined;
  const message = "its configuration is not among the checked files";
  return {
    kind: format.name,
    traits: format,
    pools: [],
    files: [],
    notices: [],
    unread: { message, position, isInvalid: false },
  };
}

type NamedFile = MountedFile & { readonly path: string };

/** Returns a container's files, except for those of Secrets, which a report may not quote. */
function toIncludable(container: ContainerSpec): IncludableFiles {
  const { volumes, paths, readFile, listFolder, isBuildContext = false } = container;
  const known = [...paths, ...volumes.map(({ path }) => path)];
  return {
    isUnmounted: isBuildContext,
    read(path) {
      const file = readFile(path);
      return file?.isSecret === true ? undefined : file?.text;
    },
    list(folder) {
      const below = known.filter((path) => path.startsWith(`${folder}/`));
      const names = below.flatMap((path) => path.slice(folder.length + 1).split("/", 1));
      return [...names, ...(listFolder?.(folder) ?? [])];
    },
  };
}

function listConfigArguments(words: readonly CommandWord[]): readonly string[] {
  return words.flatMap(({ text }, index) =>
    /^(?:-f|-c|--config|--config-path)$/.test(words[index - 1]?.text ?? "") ? [text] : [],
  );
}

function listMountedPaths({ volumes, paths, listFolder, isBuildContext }: ContainerSpec) {
  const inVolumes = volumes.flatMap(({ path }) => {
    const names = isBuildContext === true ? [] : (listFolder?.(path) ?? []);
    return [path, ...[...defaultFileNames, ...names].map((name) => `${path}/${name}`)];
  });
  return [...paths, ...inVolumes];
}

function readCandidates(paths: readonly string[], files: IncludableFiles): readonly NamedFile[] {
  return [...new Set(paths)].flatMap((path) => {
    const text = files.read(path);
    return text === undefined || text.text.startsWith("#!") ? [] : [{ path, text }];
  });
}

/** Parses the candidates in the first format that matches any. An included file is not parsed by itself. */
function readProxy(
  formats: readonly ProxyFormat[],
  candidates: readonly NamedFile[],
  files: IncludableFiles,
  manifest: SourceText,
): DeployedProxy | undefined {
  const identify = (text: MountedFile["text"]) => formatPosition(getFilePosition(text));
  const others = [
    manifest,
    ...candidates.map(({ path, text }) => ({ file: path, text: text.text })),
  ];
  for (const format of formats) {
    const mainFiles = new Map<string, NamedConfig>();
    const seen = new Set<string>();
    for (const { path, text } of candidates) {
      const name = baseName(path);
      const hasFormat =
        format.recognises({ file: name, text: text.text }) || format.fileNames?.test(name) === true;
      if (!hasFormat || seen.has(identify(text))) continue;
      const config = expandIncludes(format.includes, { path, text }, files);
      for (const id of [text, ...config.included].map(identify)) {
        seen.add(id);
        mainFiles.delete(id);
      }
      mainFiles.set(identify(text), { name, ...config });
    }
    if (mainFiles.size > 0) return readConfigs(format, [...mainFiles.values()], others);
  }
  return undefined;
}

type NamedConfig = ExpandedConfig & { readonly name: string };

function readConfigs(
  format: ProxyFormat,
  expanded: readonly NamedConfig[],
  others: readonly SourceText[],
): DeployedProxy {
  const identity = { kind: format.name, traits: format };
  const files = expanded.flatMap(({ main, included }) => [main, ...included].map(getFilePosition));
  const configs: ProxyConfig[] = [];
  for (const { name, ...config } of expanded) {
    try {
      configs.push(readExpanded(format, name, config, others));
    } catch (error) {
      if (!(error instanceof SourceError)) throw error;
      const position = error.position ?? config.main.position([0, 0]);
      const unread = { message: `${name}: ${error.message}`, position, isInvalid: true };
      return { ...identity, pools: [], files, expanded, notices: [], unread };
    }
  }
  const listeners = configs.flatMap((config) => config.listeners ?? []);
  return {
    ...identity,
    pools: configs.flatMap(({ pools }) => pools),
    listeners: listeners.length === 0 ? undefined : listeners,
    files,
    expanded,
    notices: configs.flatMap(({ notices = [] }) => notices),
  };
}
