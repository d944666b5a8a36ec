import { interpolate, readEnvFile } from "../../formats/manifests/compose/compose-variables.ts";
import { SourceError } from "../../model/files/source-error.ts";
import type { SourceText } from "../../model/files/source-text.ts";
import { yamlRoots } from "../../model/files/yaml-document.ts";
import { itemsAt, nodeAt, textAt, type YamlNode } from "../../model/files/yaml-node.ts";
import { dirname, isAbsolute, join, relative } from "./host-path.ts";
import { toLocalPath } from "./render-job.ts";
import { readLocalFile } from "./sibling-reader.ts";

const maxReferences = 200;

/** What compose reads besides the files on its command line. */
interface ComposeReferences {
  /** The files that are included or extended, directly or not. */
  readonly files: readonly SourceText[];
  /** Their paths, and those of `.env`, `env_file` and `label_file`. Some may not exist. */
  readonly paths: readonly string[];
}

/** Follows the references of a project's files. The first file's folder is the project's. */
export function findComposeReferences(project: readonly SourceText[]): ComposeReferences {
  const paths = new Set<string>();
  const files = new Map<string, SourceText>();
  const knownValues = new Map<string, string>();
  const addEnvFile = (path: string) => {
    paths.add(path);
    for (const [name, value] of readEnvFile(readLocalFile(path)?.text ?? ""))
      if (!knownValues.has(name)) knownValues.set(name, value);
  };
  const visit = (source: SourceText, folder: string) => {
    addEnvFile(join(folder, ".env"));
    const locate = (node: YamlNode | undefined) =>
      (node?.kind === "list" ? node.items : [node]).flatMap((item) => {
        const path = expand(textAt(item) ?? textAt(item, "path") ?? "", knownValues);
        return path === "" ? [] : [isAbsolute(path) ? path : join(folder, path)];
      });
    const follow = (path: string, base = dirname(path)) => {
      paths.add(path);
      const file = files.has(path) || files.size >= maxReferences ? undefined : readLocalFile(path);
      if (file === undefined) return;
      files.set(path, file);
      visit(file, base);
    };
    for (const root of yamlRoots(source)) {
      for (const item of itemsAt(root, "include")) {
        for (const path of locate(nodeAt(item, "env_file"))) addEnvFile(path);
        const included = locate(nodeAt(item, "path") ?? item);
        const [base = dirname(included[0] ?? folder)] = locate(nodeAt(item, "project_directory"));
        for (const path of included) follow(path, base);
      }
      for (const service of listValues(nodeAt(root, "services"))) {
        for (const path of locate(nodeAt(service, "extends", "file"))) follow(path);
        for (const key of ["env_file", "label_file"])
          for (const path of locate(nodeAt(service, key))) paths.add(path);
      }
    }
  };
  for (const source of project) visit(source, dirname(project[0]?.file ?? "."));
  return { files: [...files.values()], paths: [...paths] };
}

function expand(text: string, knownValues: ReadonlyMap<string, string>): string {
  try {
    // The tool runs without the user's variables, so any other one is empty.
    const containerOnly = new Set(text.match(/\w+/g));
    return interpolate(text, { knownValues, containerOnly });
  } catch (error) {
    if (error instanceof SourceError) return text;
    throw error;
  }
}

function listValues(node: YamlNode | undefined): readonly YamlNode[] {
  return node?.kind === "map" ? node.entries.map(({ value }) => value) : [];
}

/**
 * Makes the mounted paths in compose's output relative to the project's folder, because only those
 * are read. Compose quotes and folds them as YAML needs, and writes `$` as `$$`.
 */
export function withRelativePaths(text: string, folder: string): string {
  const [root] = yamlRoots({ file: "compose.yaml", text });
  const scalars = [
    ...listValues(nodeAt(root, "services"))
      .flatMap((service) => itemsAt(service, "volumes"))
      .map((volume) => nodeAt(volume, "source")),
    ...["configs", "secrets"]
      .flatMap((key) => listValues(nodeAt(root, key)))
      .map((item) => nodeAt(item, "file")),
  ].filter((node) => node?.kind === "scalar");
  let result = text;
  for (const { text: path, range } of scalars.toSorted((a, b) => b.range[0] - a.range[0])) {
    const local = relative(folder, path.replaceAll("$$", "$"));
    if (!isAbsolute(path) || local.startsWith("../../../")) continue;
    const escaped = JSON.stringify(toLocalPath(local).replaceAll("$", () => "$$"));
    result = result.slice(0, range[0]) + escaped + result.slice(range[1]);
  }
  return result;
}
