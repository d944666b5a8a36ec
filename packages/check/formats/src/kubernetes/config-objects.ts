import {
  type ConfEntry,
  decodeBase64Text,
  entriesAt,
  itemsAt,
  type MountedFile,
  memoize,
  ScriptText,
  SourcePositions,
  type SourceText,
  scriptFromScalar,
  textAt,
  unknownValue,
  type YamlNode,
  yamlRoots,
} from "@leaderlab/check-model";
import { readConfEntries } from "../lnd-conf/read-conf.ts";

/** The keys of a ConfigMap or Secret, with their decoded values. */
export type ConfigData = ReadonlyMap<string, MountedFile>;

/** Looks up a ConfigMap or Secret. Returns undefined if it is in none of the checked files. */
export type FindConfig = (kind: "ConfigMap" | "Secret", name: string) => ConfigData | undefined;

/**
 * Creates a function that finds the ConfigMaps and Secrets of a pod in `source`. If several files define
 * an object, as they do for different environments, the one nearest to `source` wins.
 */
export function createConfigLookup(
  source: SourceText,
  others: readonly SourceText[],
  namespace: string | undefined,
): FindConfig {
  const cache = new Map<string, ConfigData | undefined>();
  const mayBeInNamespace = (actual: string | undefined) =>
    namespace === undefined || actual === undefined || actual === namespace;
  const find = (key: string, isSecret: boolean) => {
    const nearest = (indexOthers(others).get(key) ?? [])
      .filter(({ file }) => file.file !== source.file)
      .toSorted((a, b) => countSharedFolders(b.file, source) - countSharedFolders(a.file, source));
    const found = [...(indexFile(source).get(key) ?? []), ...nearest].find(({ root }) =>
      mayBeInNamespace(textAt(root, "metadata", "namespace")),
    );
    return found && readData(found.file, found.root, isSecret, locateIn(found.file));
  };
  return (kind, name) => {
    const key = `${kind} ${name}`;
    if (!cache.has(key)) cache.set(key, find(key, kind === "Secret"));
    return cache.get(key);
  };
}

/** Groups the objects of these files by kind and name, as in `Secret lnd`. */
function indexObjects(files: readonly SourceText[]) {
  const objects = files.flatMap((file) =>
    yamlRoots(file)
      .flatMap(flattenList)
      .map((root) => ({ file, root })),
  );
  return Map.groupBy(
    objects,
    ({ root }) => `${textAt(root, "kind")} ${textAt(root, "metadata", "name")}`,
  );
}

const indexOthers = memoize(indexObjects);
const indexFile = memoize((file: SourceText) => indexObjects([file]));
const locateIn = memoize((file: SourceText) => new SourcePositions(file));

function countSharedFolders(a: SourceText, b: SourceText): number {
  const folders = b.file.split("/");
  return a.file.split("/").findIndex((name, index) => name !== folders[index]);
}

/** Returns the items of a List, or else the object itself. */
export function flattenList(root: YamlNode): readonly YamlNode[] {
  const isList = (textAt(root, "kind") ?? "").endsWith("List");
  return isList ? itemsAt(root, "items").flatMap(flattenList) : [root];
}

/** Returns the options of any lnd.conf in these objects, by the name of its ConfigMap or Secret. */
export function readConfigSettings(
  source: SourceText,
  objects: readonly YamlNode[],
): ReadonlyMap<string, readonly ConfEntry[]> {
  const positions = new SourcePositions(source);
  const settings = new Map<string, readonly ConfEntry[]>();
  for (const root of objects) {
    const kind = textAt(root, "kind");
    const file = textAt(root, "metadata", "name");
    if (file === undefined || (kind !== "ConfigMap" && kind !== "Secret")) continue;
    const values = [...readData(source, root, kind === "Secret", positions).values()];
    const entries = readConfEntries(values.map(({ text }) => ({ file, text: text.text })));
    if (entries.length > 0) settings.set(file, entries);
  }
  return settings;
}

function readData(
  source: SourceText,
  root: YamlNode,
  isSecret: boolean,
  positions: SourcePositions,
): ConfigData {
  const data = new Map<string, MountedFile>();
  // `stringData` overrides a key of `data`.
  for (const field of ["binaryData", "data", "stringData"]) {
    const isEncoded = field === "binaryData" || (isSecret && field === "data");
    for (const { key, value } of entriesAt(root, field)) {
      if (value.kind !== "scalar") continue;
      const mapping = { offsets: undefined, whole: value.range, encode: () => undefined };
      const text = isEncoded
        ? new ScriptText(decodeBase64Text(value.text) ?? unknownValue(key), positions, mapping)
        : scriptFromScalar(source, positions, value);
      data.set(key, { text, isSecret: isSecret || isEncoded });
    }
  }
  return data;
}
