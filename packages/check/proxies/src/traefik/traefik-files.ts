import {
  baseName,
  entriesAt,
  hasLine,
  itemsAt,
  memoize,
  nodeAt,
  type Position,
  type ProxySetting,
  readToml,
  readYaml,
  SourcePositions,
  type SourceText,
  textAt,
  tryParse,
  withKeys,
  type YamlEntry,
  type YamlNode,
} from "@leaderlab/check-model";

export function isToml({ file, text }: SourceText): boolean {
  // The result of `combineFiles` is JSON, under the name of the user's file.
  if (text.startsWith("{\n")) return false;
  return /\.toml$/.test(file) || hasLine(text, /^\s*\[+(http|tcp|udp|tls)\b[^:]*\]$/);
}

const canonicalKeys = new Map(
  "loadBalancer healthCheck serversTransport serversTransports insecureSkipVerify rootCAs entryPoints"
    .split(" ")
    .map((name) => [name.toLowerCase(), name]),
);

/** Traefik ignores the case of keys, so this gives those that the rules read their usual spelling. */
export const normalizeKeys = (root: YamlNode) =>
  withKeys(root, (key) => canonicalKeys.get(key.toLowerCase()) ?? key);

/** Parses one of Traefik's own files. Throws a SourceError. */
export const readDocuments = (source: SourceText): readonly YamlNode[] =>
  (isToml(source) ? [readToml(source)] : readYaml(source).map(({ root }) => root)).map(
    normalizeKeys,
  );

/** Lists a container's labels, which are either a map or a list of `name=value` strings. */
export function listLabels(service: YamlNode | undefined): readonly YamlEntry[] {
  const labels = nodeAt(service, "labels") ?? nodeAt(service, "deploy", "labels");
  const listed = itemsAt(labels).map((item) => {
    const [, key = "", text = ""] = /^([^=]*)=?(.*)$/s.exec(textAt(item) ?? "") ?? [];
    return toEntry(key, text, item.position);
  });
  return [...entriesAt(labels), ...listed];
}

const toEntry = (key: string, text: string, position: Position): YamlEntry => ({
  key,
  keyPosition: position,
  value: { kind: "scalar", value: text, text, position } as YamlNode,
});

/** Converts the labels whose names begin with `prefix` to nested maps. */
export function nestLabels(labels: readonly YamlEntry[], prefix: string): readonly YamlEntry[] {
  const inside = labels.filter(({ key }) => key.toLowerCase().startsWith(prefix));
  const getName = ({ key }: YamlEntry) => key.slice(prefix.length).replace(/\..*/, "");
  return [...Map.groupBy(inside, (label) => getName(label).toLowerCase())].flatMap(([key, group]) =>
    group.slice(0, 1).map((label): YamlEntry => {
      const entries = nestLabels(group, `${prefix}${key}.`);
      const map = { kind: "map", entries, position: label.keyPosition } as const;
      const isList = listKey.test(key) && !/headers\.$/.test(prefix.replace(/\.headers\.$/, ""));
      const leaf = isList ? splitList(label.value) : label.value;
      return { ...label, key: getName(label), value: entries.length === 0 ? leaf : map };
    }),
  );
}

/** Matches the options that may be lists, which a label or a flag separates with commas. */
const listKey = /(?:s|list|sourcerange)$/;

function splitList(node: YamlNode): YamlNode {
  const texts = textAt(node)?.split(/ *, */) ?? [];
  const items = texts.map((text) => toEntry("", text, node.position).value);
  return items.length > 1 ? { kind: "list", items, position: node.position } : node;
}

/** Matches a comment, or the name of a flag or variable that sets an entry point or the default transport. */
const staticOption =
  /(?<=^|\s)#.*|(?:--|(?<![\w-])-|TRAEFIK_)((?:entrypoints|(?:tcp)?serverstransport|core(?=[._]defaultrule))[._](?:[\w.-]|\[\d+\])+)/gim;

/** Matches the value after such a name. It follows `=` or `:`, or is the next word, list item or `value`. */
const staticValue = /["']?(?:[=:] *|[\s,]+(?:- +|value: *)?)["']?(?!-)((?:[^\s"'\]},]|,(?=\w))*)/y;

/** Lists the static options on the command lines and in the environments of a file, as labels. */
function listStaticOptions(source: SourceText): readonly YamlEntry[] {
  const positions = new SourcePositions(source);
  return [...source.text.matchAll(staticOption)].flatMap(({ 0: all, 1: name, index }) => {
    if (name === undefined) return [];
    const path = all.startsWith("-")
      ? name.replace(/\[\d+\]/g, "")
      : name.toLowerCase().replaceAll("_", ".");
    const end = index + all.length;
    staticValue.lastIndex = end;
    const isSwitch =
      /^-.*\.(?:tls|asdefault|insecure\w*|http3)$/i.test(all) && source.text[end] !== "=";
    const text = isSwitch ? "true" : (staticValue.exec(source.text)?.[1] ?? "");
    return toEntry(`traefik.${path}`, text, positions.between(index, end));
  });
}

/** Converts labels to a document with the layout of Traefik's own files, or to none if none is Traefik's. */
export function labelsToRoot(labels: readonly YamlEntry[]): readonly YamlNode[] {
  const entries = nestLabels(labels, "traefik.");
  const position = entries[0]?.keyPosition;
  return position === undefined ? [] : [normalizeKeys({ kind: "map", entries, position })];
}

/** Returns a file's documents, and those of Traefik's files in its ConfigMaps and Compose configs. */
export const readFileRoots = memoize((source: SourceText): readonly YamlNode[] => {
  const roots = tryParse(() => readDocuments(source)) ?? [];
  const embedded = roots
    .flatMap((root) => [...entriesAt(root, "data"), ...entriesAt(root, "configs")])
    .map(({ key, value }) => ({ file: key, text: textAt(value) ?? textAt(value, "content") ?? "" }))
    .filter(({ text }) => /entrypoints|middlewares|serverstransport/i.test(text));
  return [...roots, ...embedded.flatMap(readFileRoots)];
});

/** Returns the labels of all containers in a Compose file as one document. */
export const readLabelRoots = (source: SourceText) =>
  labelsToRoot(
    readFileRoots(source)
      .flatMap((root) => entriesAt(root, "services"))
      .flatMap(({ value }) => listLabels(value)),
  );

/** Returns the dynamic configuration that a file may give Traefik, in documents or in labels. */
export const readTraefikRoots = memoize((source: SourceText): readonly YamlNode[] => [
  ...readFileRoots(source),
  ...readLabelRoots(source),
]);

/** Returns the static configuration. If Traefik has a file with it, it ignores its flags and variables. */
export function readStaticRoots(sources: readonly SourceText[]): readonly YamlNode[] {
  const files = sources
    .flatMap(readFileRoots)
    .filter((root) => nodeAt(root, "entryPoints") ?? nodeAt(root, "serversTransport"));
  if (files.length > 0) return files;
  return sources.flatMap(listStaticOptions).flatMap((option) => labelsToRoot([option]));
}

/**
 * Returns whether another document defines a service of the same name, and so is for another Traefik.
 * `suffix` is what `root` appends to that document's names.
 */
export const isRival = (root: YamlNode | undefined, other: YamlNode, suffix = "") =>
  ["http", "tcp"].some((protocol) =>
    entriesAt(other, protocol, "services").some(({ key }) =>
      nodeAt(root, protocol, "services", key + suffix),
    ),
  );

/** Finds a middleware or a transport. */
export const findDefinition =
  (roots: readonly YamlNode[], ...section: string[]) =>
  (name: string) =>
    roots.map((root) => nodeAt(root, ...section, name)).find(Boolean);

/** Reports a setting of another file at `position`, where an ignore comment can accept it. */
export const anchorTo =
  (position: Position) =>
  <Setting extends ProxySetting>(setting: Setting): Setting => {
    const { file } = setting.position;
    const name = `${setting.name} in ${baseName(file)}`;
    return file === position.file ? setting : { ...setting, name, position };
  };
