/** Traefik's configuration as plain values, for the lab's copy. */
import {
  parseBoolean,
  type SourceText,
  toPlainValue,
  tryParse,
  type YamlNode,
} from "@leaderlab/check-model";
import {
  isRival,
  readDocuments,
  readFileRoots,
  readLabelRoots,
  readStaticRoots,
} from "./traefik-files.ts";

/** A section of the configuration. Keys are lowercased, except for user-defined names. */
export type Section = { [key: string]: unknown };

export const isSection = (value: unknown): value is Section =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** Returns the map at a path, or a new one if there is none. */
export function sectionAt(value: unknown, ...path: readonly string[]): Section {
  const found = path.reduce((item, key) => (isSection(item) ? item[key] : undefined), value);
  return isSection(found) ? found : {};
}

/** Lists the maps in the map at a path, with their names. */
export const listSections = (value: unknown, ...path: readonly string[]) =>
  Object.entries(sectionAt(value, ...path)).filter((entry): entry is [string, Section] =>
    isSection(entry[1]),
  );

export const toTexts = (value: unknown): readonly string[] => [value ?? []].flat().map(String);

/** Copies a value, and passes each part to `change` with its path, the inner parts first. */
export function mapValues(
  value: unknown,
  change: (value: unknown, path: string) => unknown,
  path = "",
): unknown {
  if (Array.isArray(value)) return value.map((item) => mapValues(item, change, path));
  if (!isSection(value)) return change(value, path);
  const hasNames = /^\/(?:entrypoints|(?:http|tcp)\/\w+|tls\/options)$/.test(path);
  const entries = Object.entries(value).map(([key, item]) => {
    // Go's case folding also takes a few letters outside ASCII for `s` and `k`.
    const name = hasNames ? key : key.toUpperCase().toLowerCase();
    return [name, mapValues(item, change, `${path}/${hasNames ? "*" : name}`)];
  });
  return change(Object.fromEntries(entries.filter(([, item]) => item !== undefined)), path);
}

/** Matches the paths of references to a service, a middleware or a transport. */
const referencePath =
  /^\/(?:http|tcp|entrypoints)\/.*\/(?:service|fallback|middlewares|serverstransport|(?:services|mirrors)\/name)$/;

/** The copy has only the file provider, so what labels define gets this suffix in place of `@docker`. */
export const labelSuffix = "--docker";

/** Gives each of Compose's variables its default, or else its own name, which can stand for a host. */
const fillVariables = (text: string) =>
  text.replace(/\$\$|\$\{(\w+)(?::?-([^}]*)|[^}]*)\}/g, (_all, name?: string, value?: string) =>
    name === undefined ? "$" : (value ?? name.toLowerCase().replaceAll("_", "-")),
  );

/** Converts a document to plain values. `suffix` is that of the names which it defines. */
export function toSection(root: YamlNode, suffix = ""): Section {
  const convert = (value: unknown, path: string) => {
    if (isSection(value) && /^\/(?:http|tcp)\/\w+$/.test(path))
      return Object.fromEntries(Object.entries(value).map(([key, item]) => [key + suffix, item]));
    if (typeof value !== "string") return value;
    const text = suffix === "" ? value : fillVariables(value);
    if (!referencePath.test(path)) return text;
    const name = text.includes("@") ? text : text + suffix;
    return name.replace(/@(?:docker|swarm)$/, labelSuffix).replace(/@file$/, "");
  };
  return sectionAt(mapValues(toPlainValue(root), convert));
}

/** Returns the entry points of a router. If it names none, it has the default ones. */
export function listEntryPoints(router: Section, config: Section): readonly string[] {
  const all = listSections(config, "entrypoints").filter(
    ([, item]) => !/\/udp$/.test(String(item["address"])),
  );
  const marked = all.filter(([, item]) => parseBoolean(String(item["asdefault"])));
  const defaults = [marked, all].map((items) => items.map(([name]) => name));
  return [toTexts(router["entrypoints"]), ...defaults].find(({ length }) => length) ?? ["default"];
}

/** Merges two values. Where they differ, the first one counts, and `onConflict` gets its key. */
export function merge(
  first: unknown,
  second: unknown,
  onConflict: (key: string) => void,
  key = "",
): unknown {
  if (!isSection(first) || !isSection(second)) {
    const isSame = JSON.stringify(first) === JSON.stringify(second);
    if (first !== undefined && second !== undefined && !isSame) onConflict(key);
    // A flag such as `http.tls=true` only turns on the section that other flags fill.
    return first === undefined || isSection(second) ? second : first;
  }
  const keys = Object.keys({ ...first, ...second });
  return Object.fromEntries(
    keys.map((name) => [name, merge(first[name], second[name], onConflict, name)]),
  );
}

const pick = (section: Section, keys: string): Section =>
  Object.fromEntries(Object.entries(section).filter(([key]) => keys.split(" ").includes(key)));

/**
 * Returns one document with a dynamic configuration, what Traefik's other files add to it, and the
 * parts of the static configuration that affect requests.
 */
export function combineFiles(source: SourceText, others: readonly SourceText[]): SourceText {
  const config = readConfig(source);
  const [root] = readFileRoots(source);
  const toSections = (roots: readonly YamlNode[], suffix?: string) =>
    roots.filter((item) => !isRival(root, item, suffix)).map((item) => toSection(item, suffix));
  for (const other of [
    ...toSections(others.flatMap(readFileRoots)),
    ...toSections(others.flatMap(readLabelRoots), labelSuffix),
  ]) {
    for (const part of ["http", "tcp", "tls"])
      for (const [kind, items] of listSections(other, part)) {
        if (!/^(?:routers|services|middlewares|serverstransports|options)$/.test(kind)) continue;
        // A service with servers of its own is run with the file that defines it.
        const added = listSections(items).filter(([, item]) =>
          kind === "routers" ? "rule" in item : !("loadbalancer" in item),
        );
        const all = { ...Object.fromEntries(added), ...sectionAt(config, part, kind) };
        config[part] = { ...sectionAt(config, part), [kind]: all };
      }
  }
  const combined = {
    ...pick(config, "http tcp tls"),
    ...readStaticConfig([source, ...others]),
  };
  return { file: source.file, text: JSON.stringify(combined, undefined, 1) };
}

/** Reads the static options that affect requests. `conflicts` lists those to which the files give different values. */
export function readStaticConfig(sources: readonly SourceText[]): Section {
  const conflicts = new Set<string>();
  const options = readStaticRoots(sources)
    .map((root) => pick(toSection(root), staticKeys))
    .reduce((all, item) => sectionAt(merge(all, item, (key) => conflicts.add(key))), {});
  conflicts.delete("address");
  return { ...options, conflicts: [...conflicts] };
}

const staticKeys = "entrypoints serverstransport tcpserverstransport core";

/** Reads a dynamic configuration, or a result of `combineFiles`. Traefik reads only the first document. */
export function readConfig(source: SourceText): Section {
  const [root] = tryParse(() => readDocuments(source)) ?? [];
  return root === undefined ? {} : pick(toSection(root), `http tcp tls conflicts ${staticKeys}`);
}
