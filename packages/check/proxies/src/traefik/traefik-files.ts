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
  SourcePositions,
  type SourceText,
  textAt,
  tryParse,
  type YamlEntry,
  type YamlNode,
  yamlRoots,
} from "@leaderlab/check-model";

export function isToml({ file, text }: SourceText): boolean {
  return /\.toml$/.test(file) || hasLine(text, /^\s*\[+(http|tcp|udp|tls)\b[^:]*\]$/);
}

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

/** Converts the labels whose names begin with `prefix` to nested maps, with keys in lower case. */
export function nestLabels(labels: readonly YamlEntry[], prefix: string): readonly YamlEntry[] {
  const inside = labels.filter(({ key }) => key.toLowerCase().startsWith(prefix));
  const getName = ({ key }: YamlEntry) =>
    key.slice(prefix.length).toLowerCase().replace(/\..*/, "");
  return [...Map.groupBy(inside, getName)].flatMap(([key, group]) =>
    group.slice(0, 1).map(({ keyPosition, value }): YamlEntry => {
      const entries = nestLabels(group, `${prefix}${key}.`);
      const map = { kind: "map", entries, position: keyPosition } as const;
      return { key, keyPosition, value: entries.length === 0 ? value : map };
    }),
  );
}

/** Matches a comment, or the name of a flag or variable that sets an entry point or the default transport. */
const staticOption =
  /(?<=^|\s)#.*|(?:--|(?<![\w-])-|TRAEFIK_)((?:entrypoints|serverstransport)[._](?:[\w.-]|\[\d+\])+)/gim;

/** Matches the value after such a name. It follows `=` or `:`, or is the next word, list item or `value`. */
const staticValue = /["']?(?:[=:] *|[\s,]+(?:- +|value: *)?)["']?(?!-)((?:[^\s"'\]},]|,(?=\w))*)/y;

/** Lists the static options on the command lines and in the environments of a file, as labels. */
function listStaticOptions(source: SourceText): readonly YamlEntry[] {
  const positions = new SourcePositions(source);
  return [...source.text.matchAll(staticOption)].flatMap(({ 0: all, 1: name, index }) => {
    if (name === undefined) return [];
    const path = all.startsWith("-") ? name.replace(/\[\d+\]/g, "") : name.replaceAll("_", ".");
    const end = index + all.length;
    staticValue.lastIndex = end;
    const [, text = ""] = staticValue.exec(source.text) ?? [];
    return toEntry(`traefik.${path}`, text, positions.between(index, end));
  });
}

function labelsToRoot(labels: readonly YamlEntry[]): readonly YamlNode[] {
  const entries = nestLabels(labels, "traefik.");
  const position = entries[0]?.keyPosition;
  return position === undefined ? [] : [{ kind: "map", entries, position }];
}

/**
 * Returns what a file may tell Traefik, as documents with the layout of Traefik's own files. It may
 * be one of those, hold them in a ConfigMap, or give Traefik labels, flags and variables.
 */
export const readTraefikRoots = memoize((source: SourceText): readonly YamlNode[] => {
  if (isToml(source)) return [tryParse(() => readToml(source)) ?? []].flat();
  const roots = yamlRoots(source);
  const embedded = roots
    .flatMap((root) => entriesAt(root, "data"))
    .map(({ key, value }) => ({ file: key, text: textAt(value) ?? "" }))
    .filter(({ text }) => /entrypoints/i.test(text));
  const services = roots.flatMap((root) => entriesAt(root, "services"));
  return [
    ...roots,
    ...embedded.flatMap(readTraefikRoots),
    ...labelsToRoot(services.flatMap(({ value }) => listLabels(value))),
    // An option may be given twice, or to two Traefiks, and each value counts.
    ...listStaticOptions(source).flatMap((option) => labelsToRoot([option])),
  ];
});

/** Finds a middleware or a transport. Its name is in lower case if a label defines it. */
export const findDefinition =
  (roots: readonly YamlNode[], ...section: string[]) =>
  (name: string) =>
    roots
      .map((root) => nodeAt(root, ...section, name) ?? nodeAt(root, ...section, name.toLowerCase()))
      .find(Boolean);

/** Reports a setting of another file at `position`, where an ignore comment can accept it. */
export const anchorTo =
  (position: Position) =>
  <Setting extends ProxySetting>(setting: Setting): Setting => {
    const { file } = setting.position;
    const name = `${setting.name} in ${baseName(file)}`;
    return file === position.file ? setting : { ...setting, name, position };
  };
