import { interpolate, readEnvFile } from "@leaderlab/check-formats";
import {
  itemsAt,
  nodeAt,
  type SourceText,
  textAt,
  tryParse,
  type YamlNode,
  yamlRoots,
} from "@leaderlab/check-model";
import { dirname, isAbsolute, join, relative } from "./host-path.ts";
import { toLocalPath } from "./render-job.ts";
import { readLocalFile } from "./sibling-reader.ts";

const maxReferences = 200;

interface ComposeReferences {
  readonly files: readonly SourceText[];
  /** Their paths, and those of `.env`, `env_file` and `label_file`. Some may not exist. */
  readonly paths: readonly string[];
  /** Set if there are too many to follow, so that some were not inspected. */
  readonly limitError: string | undefined;
}

/** Follows `include` and `extends`. The project directory is the folder of the first file. */
export function findComposeReferences(project: readonly SourceText[]): ComposeReferences {
  const paths = new Set<string>();
  const files = new Map<string, SourceText>();
  const knownValues = new Map([["PWD", "."]]);
  const addEnvFile = (path: string) => {
    paths.add(path);
    for (const [name, value] of readEnvFile(readLocalFile(path)?.text ?? ""))
      if (!knownValues.has(name)) knownValues.set(name, value);
  };
  const visit = (source: SourceText, folder: string) => {
    addEnvFile(join(folder, ".env"));
    const resolvePaths = (node: YamlNode | undefined) =>
      (node?.kind === "list" ? node.items : [node]).flatMap((item) => {
        const path = substituteVariables(textAt(item) ?? textAt(item, "path") ?? "", knownValues);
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
        for (const path of resolvePaths(nodeAt(item, "env_file"))) addEnvFile(path);
        const included = resolvePaths(nodeAt(item, "path") ?? item);
        const [base = dirname(included[0] ?? folder)] = resolvePaths(
          nodeAt(item, "project_directory"),
        );
        for (const path of included) follow(path, base);
      }
      for (const service of listMapValues(nodeAt(root, "services"))) {
        for (const path of resolvePaths(nodeAt(service, "extends", "file"))) follow(path);
        for (const key of ["env_file", "label_file"])
          for (const path of resolvePaths(nodeAt(service, key))) paths.add(path);
      }
    }
  };
  for (const source of project) visit(source, dirname(project[0]?.file ?? "."));
  const limitError =
    files.size >= maxReferences
      ? `it includes or extends ${maxReferences} files or more: check the project that runs lnd by itself`
      : undefined;
  return { files: [...files.values()], paths: [...paths], limitError };
}

function substituteVariables(text: string, knownValues: ReadonlyMap<string, string>): string {
  return (
    tryParse(() => {
      // Compose runs without the user's environment, so variables that are not in `knownValues` are empty.
      const containerOnly = new Set(text.match(/\w+/g));
      return interpolate(text, { knownValues, containerOnly });
    }) ?? text
  );
}

function listMapValues(node: YamlNode | undefined): readonly YamlNode[] {
  return node?.kind === "map" ? node.entries.map(({ value }) => value) : [];
}

/**
 * Makes the absolute mount paths in Compose's output relative to `folder`, because the parser only
 * follows relative paths. Compose escapes `$` as `$$`.
 */
export function withRelativePaths(text: string, folder: string): string {
  const [root] = yamlRoots({ file: "compose.yaml", text });
  const scalars = [
    ...listMapValues(nodeAt(root, "services"))
      .flatMap((service) => itemsAt(service, "volumes"))
      .map((volume) => nodeAt(volume, "source")),
    ...["configs", "secrets"]
      .flatMap((key) => listMapValues(nodeAt(root, key)))
      .map((item) => nodeAt(item, "file")),
  ].filter((node) => node?.kind === "scalar");
  let result = text;
  // Replace from the end, so that earlier offsets stay valid.
  for (const { text: path, range } of scalars.toSorted((a, b) => b.range[0] - a.range[0])) {
    const local = relative(folder, path.replaceAll("$$", "$"));
    if (!isAbsolute(path) || local.startsWith("../../../")) continue;
    const escaped = JSON.stringify(toLocalPath(local).replaceAll("$", () => "$$"));
    result = result.slice(0, range[0]) + escaped + result.slice(range[1]);
  }
  return result;
}
