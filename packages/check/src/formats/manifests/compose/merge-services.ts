import { findEntry, nodeAt, textAt, type YamlNode } from "../../../model/files/yaml-node.ts";

/** Lists that an override file replaces. All other lists are appended to. */
const replaced = /^(command|entrypoint|test)$/;

/** Merges part of a compose file with the same part of a later one, as compose does. */
export function mergeParts(base: YamlNode, later: YamlNode, key = ""): YamlNode {
  if (base.kind === "list" && later.kind === "list" && !replaced.test(key)) {
    return { ...later, items: [...base.items, ...later.items] };
  }
  if (base.kind !== "map" || later.kind !== "map") return later;
  const own = base.entries.map((entry) => {
    const other = findEntry(later, entry.key);
    return other === undefined
      ? entry
      : { ...other, value: mergeParts(entry.value, other.value, entry.key) };
  });
  const added = later.entries.filter(({ key: name }) => findEntry(base, name) === undefined);
  return { ...later, entries: [...own, ...added] };
}

const maxDepth = 10;

/** Resolves a service's `extends`. `read` returns the root node of another file. */
export function extendedService(
  service: YamlNode,
  root: YamlNode,
  read: (file: string) => YamlNode | undefined,
  depth = 0,
): YamlNode {
  const name = textAt(service, "extends", "service") ?? textAt(service, "extends");
  if (name === undefined || depth > maxDepth) return service;
  const file = textAt(service, "extends", "file");
  const home = file === undefined ? root : read(file);
  const base = nodeAt(home, "services", name);
  if (home === undefined || base === undefined) return service;
  return mergeParts(extendedService(base, home, read, depth + 1), service);
}
