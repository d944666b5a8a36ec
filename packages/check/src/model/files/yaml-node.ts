import type { Position } from "../finding.ts";

/** The style of a scalar. */
export type ScalarStyle = "plain" | "single" | "double" | "literal" | "folded";

/** A text, a number, true, false or null. */
export interface YamlScalar {
  readonly kind: "scalar";
  readonly value: string | number | boolean | null;
  /** The value as text; for one without quotes, as written. */
  readonly text: string;
  readonly style: ScalarStyle;
  readonly position: Position;
  /** Its offsets in the file; a block scalar starts at its `|`. */
  readonly range: readonly [start: number, end: number];
}

/** A list. */
export interface YamlList {
  readonly kind: "list";
  readonly items: readonly YamlNode[];
  readonly position: Position;
}

/** One `key: value`. */
export interface YamlEntry {
  readonly key: string;
  readonly keyPosition: Position;
  readonly value: YamlNode;
}

/** A map, with entries in the order of the file, followed by those merged with `<<`. */
export interface YamlMap {
  readonly kind: "map";
  readonly entries: readonly YamlEntry[];
  readonly position: Position;
}

/** Part of a YAML document. An alias has the value of its anchor, and also its position. */
export type YamlNode = YamlScalar | YamlList | YamlMap;

/** The node at a path of keys and indexes; undefined when the path does not exist. */
export function nodeAt(
  node: YamlNode | undefined,
  ...path: readonly (string | number)[]
): YamlNode | undefined {
  let at = node;
  for (const step of path) {
    if (at === undefined) return undefined;
    if (typeof step === "number") at = at.kind === "list" ? at.items[step] : undefined;
    else at = entryOf(at, step)?.value;
  }
  return at;
}

/** The map entry with this key; undefined when it is missing, or the node is not a map. */
export function entryOf(node: YamlNode | undefined, key: string): YamlEntry | undefined {
  return node?.kind === "map" ? node.entries.find((entry) => entry.key === key) : undefined;
}

/** The text at a path, if there is a scalar that is not null. */
export function textAt(
  node: YamlNode | undefined,
  ...path: readonly (string | number)[]
): string | undefined {
  const found = nodeAt(node, ...path);
  return found?.kind === "scalar" && found.value !== null ? found.text : undefined;
}

/** The items at a path; empty when there is no list. */
export function itemsAt(
  node: YamlNode | undefined,
  ...path: readonly (string | number)[]
): readonly YamlNode[] {
  const found = nodeAt(node, ...path);
  return found?.kind === "list" ? found.items : [];
}

/** The node with other names for the keys of its maps; positions stay. */
export function withKeys(node: YamlNode, rename: (key: string) => string): YamlNode {
  if (node.kind === "scalar") return node;
  if (node.kind === "list") {
    return { ...node, items: node.items.map((item) => withKeys(item, rename)) };
  }
  const entries = node.entries.map((entry) => ({
    ...entry,
    key: rename(entry.key),
    value: withKeys(entry.value, rename),
  }));
  return { ...node, entries };
}

/** The node as plain values, as JSON would have it. */
export function plainOf(node: YamlNode): unknown {
  if (node.kind === "scalar") return node.value;
  if (node.kind === "list") return node.items.map(plainOf);
  return Object.fromEntries(node.entries.map(({ key, value }) => [key, plainOf(value)]));
}
