import { existsSync } from "node:fs";
import { deploysLnd } from "@leaderlab/check-formats";
import {
  entriesAt,
  mentionsLnd,
  type SourceText,
  textAt,
  type YamlNode,
  yamlRoots,
} from "@leaderlab/check-model";
import { basename, dirname, join } from "./host-path.ts";
import { explainUnsafeLinks, findRoot } from "./outward-links.ts";
import { type RenderJob, type RenderPlan, toLocalPath } from "./render-job.ts";
import { readLocalFile } from "./sibling-reader.ts";

const fileNames = ["kustomization.yaml", "kustomization.yml", "Kustomization"];
/** A kustomization with only these fields just lists files. Those are parsed directly, so that they can be fixed. */
const listingFields = /^(?:apiVersion|kind|metadata|resources|bases)$/;
/** The fields, of a kustomization or a built-in plugin, whose values kustomize loads from a path or URL. */
const pathFields =
  /^(?:resources|bases|components|crds|configurations|generators|transformers|validators|patches|patchesStrategicMerge|paths?|files|envs?|targetFilePath)$/i;
const maxFiles = 2000;

interface KustomizationTree {
  readonly files: Map<string, SourceText>;
  transforms: boolean;
  /** The first URL or missing resource that it refers to. */
  remote?: string | undefined;
}

/** Finds the kustomizations that deploy lnd and that no other one builds on. */
export function planKustomizations(
  sources: readonly SourceText[],
  folders: readonly string[],
): RenderPlan {
  const trees = sources
    .filter(
      ({ file, text }) => fileNames.includes(basename(file)) && !/^kind:\s*Component\b/m.test(text),
    )
    .map((source) => ({
      source,
      tree: addToTree(source, { files: new Map(), transforms: false }),
    }));
  const roots = trees.filter(({ source, tree }) => {
    const isBase = trees.some(
      (other) =>
        other.tree !== tree &&
        other.tree.files.has(join(source.file)) &&
        !tree.files.has(join(other.source.file)),
    );
    const isPassedByName = source.isInFolder !== true;
    const needsRendering = tree.transforms || isPassedByName;
    const concernsLnd = ({ text }: SourceText) =>
      deploysLnd(text) || (isPassedByName && mentionsLnd(text));
    return !isBase && needsRendering && [...tree.files.values()].some(concernsLnd);
  });
  const jobs = roots.map(({ source, tree }): RenderJob => {
    const folder = toLocalPath(dirname(source.file));
    return {
      target: source.file,
      inputs: [...tree.files.values()],
      fallback: sources.filter(({ file }) => tree.files.has(join(file))),
      commands: [
        ["kustomize", "build", folder],
        ["kubectl", "kustomize", folder],
      ],
      safetyError:
        tree.files.size >= maxFiles
          ? `it has ${maxFiles} files or more: check the kustomization that deploys lnd by itself`
          : explainUnsafeLinks([...tree.files.keys()], findRoot(dirname(source.file), folders)),
      remoteReason:
        tree.remote &&
        `it refers to ${tree.remote}, which is not on this machine, and check never downloads anything`,
    };
  });
  return { jobs, handledFiles: jobs.flatMap(({ fallback }) => fallback) };
}

function addToTree(source: SourceText, tree: KustomizationTree): KustomizationTree {
  tree.files.set(join(source.file), source);
  const [root] = yamlRoots(source);
  tree.remote ??= root && findUrl(root);
  for (const { key, value } of entriesAt(root)) {
    tree.transforms ||= !listingFields.test(key);
    for (const text of listPossiblePaths(value)) {
      const isResource = /^(?:resources|bases|components)$/.test(key);
      // A generator's file is written as PATH or as KEY=PATH.
      const path = join(dirname(source.file), isResource ? text : text.replace(/^[^=/]*=/, ""));
      if (isResource && !existsSync(path)) tree.remote ??= text;
      const nested = fileNames.map((name) => join(path, name)).find((file) => existsSync(file));
      const file =
        tree.files.has(nested ?? path) || tree.files.size >= maxFiles
          ? undefined
          : readLocalFile(nested ?? path);
      if (file !== undefined && nested !== undefined) addToTree(file, tree);
      else if (file !== undefined) {
        tree.files.set(path, file);
        tree.remote ??= findPluginUrl(file);
      }
    }
  }
  return tree;
}

function listPossiblePaths(node: YamlNode): readonly string[] {
  if (node.kind === "scalar") return /^[^\n\0]{1,500}$/.test(node.text) ? [node.text] : [];
  return (node.kind === "list" ? node.items : node.entries.map(({ value }) => value)).flatMap(
    listPossiblePaths,
  );
}

function findUrl(node: YamlNode, key = ""): string | undefined {
  if (/(?:annotations|labels|valuesInline)$/i.test(key)) return undefined;
  if (node.kind === "list") return node.items.map((item) => findUrl(item, key)).find(Boolean);
  if (node.kind === "map")
    return node.entries.map((entry) => findUrl(entry.value, entry.key)).find(Boolean);
  if (!pathFields.test(key)) return undefined;
  // Capture only the scheme and host, because the rest of a URL may contain a token.
  const url = /^(?:[^=\n]*=)?(https?:\/\/)(?:[^/@]*@)?([^/?]{0,100})/i.exec(node.text);
  // A plugin's configuration can be written in place of its path.
  return url === null
    ? findPluginUrl({ file: "inline.yaml", text: node.text })
    : url.slice(1).join("");
}

function findPluginUrl(source: SourceText): string | undefined {
  if (!source.text.includes("builtin")) return undefined;
  return yamlRoots(source)
    .filter((root) => textAt(root, "apiVersion") === "builtin")
    .map((root) => findUrl(root))
    .find(Boolean);
}
