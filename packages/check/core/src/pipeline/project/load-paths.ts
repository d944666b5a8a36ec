import { readFile, stat } from "node:fs/promises";
import { explainEncoding, mayConcernLnd } from "@leaderlab/check-formats";
import {
  isBlank,
  maxSourceBytes,
  mayConcernFence,
  type ProjectSource,
  SourceError,
  type SourceText,
  sourceOf,
  tooLarge,
} from "@leaderlab/check-model";
import { toPortablePath } from "@leaderlab/files/system";
import { goReadError } from "@leaderlab/golang";
import { walkPath } from "./expand-path.ts";
import { dirname, relative } from "./host-path.ts";
import { explainUnsafeLink, findRoot } from "./outward-links.ts";
import {
  type LoadedSources,
  type LoadFailure,
  type RenderOptions,
  renderSources,
} from "./render-sources.ts";
import { isFenceSql } from "./support-files.ts";

/** Matches symbolic links that may be part of a deployment. Others, such as a virtualenv's, are ignored. */
const deploymentNamePattern = /\.(?:ya?ml|conf|cfg)$|(?:^|[/\\])lnd[^/\\]*$/i;

export interface LoadOptions extends RenderOptions {
  /** Reads one file. Default: reads a regular file from disk. */
  readonly readSource?: ((file: string) => Promise<SourceText>) | undefined;
}

/** Reads files and folders, and renders the Helm charts, kustomizations and Compose projects among them. */
export async function loadPaths(
  paths: readonly string[],
  options: LoadOptions = {},
): Promise<LoadedSources> {
  const { readSource = readRegularFile, signal } = options;
  const sources = new Map<string, ProjectSource>();
  const blank: string[] = [];
  const failures: LoadFailure[] = [];
  const fail = (target: string, error: unknown) => {
    signal?.throwIfAborted();
    failures.push({ target, message: (error as Error).message });
  };
  const folders: string[] = [];
  const links: string[] = [];
  for (const path of paths.map(toPortablePath)) {
    try {
      const { files, isFolder } = walkPath(path, (link) => {
        if (deploymentNamePattern.test(relative(path, link))) links.push(link);
      });
      if (isFolder) folders.push(path);
      if (files.length === 0) throw new Error(`${path} has no file that can be checked`);
      for (const file of files) {
        // In a folder, ignore read errors unless the file's name suggests a deployment.
        const isSql = isFolder && file.endsWith(".sql");
        const source = await readSource(file).catch((error: unknown) => {
          const hasRelevantName = !isSql && /lnd|compose/i.test(file.slice(path.length));
          const mayHideDeployment = hasRelevantName && !(error instanceof SourceError);
          if (!isFolder || mayHideDeployment) fail(file, error);
        });
        if (source === undefined || (isSql && !mayConcernFence(source.text))) continue;
        const depth = relative(path, file).split("/").length - 1;
        const encodingProblem = explainEncoding({ ...source, isInFolder: isFolder }, options.kind);
        if (isBlank(source.text)) {
          if (isFolder) blank.push(file);
          // An empty file that was passed by name is usually the output of a failed command.
          else fail(file, new Error(describeEmptyInput(file)));
        } else if (encodingProblem !== undefined && (!isFolder || mayConcernLnd(source)))
          fail(file, new Error(encodingProblem));
        else if (isFenceSql(source))
          // SQL gets no verdict of its own, so it is optional even if it was passed by name.
          sources.set(file, { ...source, isInFolder: true, depth });
        else if (!isFolder) sources.set(file, source);
        else if (!sources.has(file)) sources.set(file, { ...source, isInFolder: true, depth });
      }
    } catch (error) {
      fail(path, error);
    }
  }
  const rendered = await renderSources([...sources.values()], options, folders);
  // Report links that leave the checked folder, because they could hide part of the deployment.
  for (const link of links) {
    const message = explainUnsafeLink(link, findRoot(dirname(link), folders));
    if (message !== undefined && !rendered.failures.some((other) => other.message === message))
      failures.push({ target: link, message });
  }
  return {
    folders,
    helm: options.helm,
    sources: rendered.sources,
    skipped: [...blank, ...rendered.skipped],
    failures: [...failures, ...rendered.failures],
  };
}

async function readRegularFile(file: string): Promise<SourceText> {
  const explain = (error: unknown): never => {
    throw new Error(goReadError(file, error));
  };
  const stats = await stat(file).catch(explain);
  if (!stats.isFile()) throw new Error(`${file} is not a regular file`);
  if (stats.size > maxSourceBytes) throw new Error(tooLarge(file));
  return sourceOf(file, await readFile(file).catch(explain));
}

export function describeEmptyInput(file: string): string {
  const name = file === "-" ? "standard input" : file;
  return `${name} is empty or has only comments; check that the command that wrote it succeeded`;
}
