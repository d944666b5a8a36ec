import type { Position } from "../findings/finding.ts";

/** How a scalar is written: unquoted, in single or double quotes, or as a `|` or `>` block. */
export type ScalarStyle = "plain" | "single" | "double" | "literal" | "folded";

/** A string, number, boolean or null. */
export interface YamlScalar {
  readonly kind: "scalar";
  readonly value: string | number | boolean | null;
  /** The value as a string. For a plain scalar, this is how it was written. */
  readonly text: string;
  readonly style: ScalarStyle;
  readonly position: Position;
  /** Its offsets in the file. A block scalar starts at its `|`. */
  readonly range: readonly [start: number, end: number];
}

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

/** A map. Its own entries come first, in file order, followed by those merged with `<<`. */
export interface YamlMap {
  readonly kind: "map";
  readonly entries: readonly YamlEntry[];
  readonly position: Position;
}

/** A node of a YAML document. An alias has the value and the position of its anchor. */
export type YamlNode = YamlScalar | YamlList | YamlMap;

/** Returns the node at a path of keys and indexes, or undefined if there is none. */
export function nodeAt(
  node: YamlNode | undefined,
  ...path: readonly (string | number)[]
): YamlNode | undefined {
  let current = node;
  for (const step of path) {
    if (current === undefined) return undefined;
    if (typeof step === "number")
      current = current.kind === "list" ? current.items[step] : undefined;
    else current = findEntry(current, step)?.value;
  }
  return current;
}

/** Returns the entry with this key, or undefined if it is missing or the node is not a map. */
export function findEntry(node: YamlNode | undefined, key: string): YamlEntry | undefined {
  return node?.kind === "map" ? node.entries.find((entry) => entry.key === key) : undefined;
}

/** Returns the text of the non-null scalar at a path. */
export function textAt(
  node: YamlNode | undefined,
  ...path: readonly (string | number)[]
): string | undefined {
  const target = nodeAt(node, ...path);
  return target?.kind === "scalar" && target.value !== null ? target.text : undefined;
}

/**
 * Returns the boolean at a path, quoted or not. Kubernetes, Helm, Compose and Envoy accept YAML 1.1's
 * `yes` and `on`, and Traefik and ingress-nginx accept Go's `1` and `t`.
 */
export function booleanAt(
  node: YamlNode | undefined,
  ...path: readonly (string | number)[]
): boolean | undefined {
  return parseBoolean(textAt(node, ...path));
}

/** Reads a boolean in any of the spellings of `booleanAt`. */
export function parseBoolean(text = ""): boolean | undefined {
  if (/^(?:true|t|yes|y|on|1)$/i.test(text)) return true;
  return /^(?:false|f|no|n|off|0)$/i.test(text) ? false : undefined;
}

/** Returns the number at a path, quoted or not: NaN for other text, and undefined if there is no value. */
export function numberAt(
  node: YamlNode | undefined,
  ...path: readonly (string | number)[]
): number | undefined {
  const target = nodeAt(node, ...path);
  if (target?.kind !== "scalar" || target.value === null) return undefined;
  return typeof target.value === "number" ? target.value : Number(target.text);
}

/** Returns the items of the list at a path, or none if it is not a list. */
export function itemsAt(
  node: YamlNode | undefined,
  ...path: readonly (string | number)[]
): readonly YamlNode[] {
  const target = nodeAt(node, ...path);
  return target?.kind === "list" ? target.items : [];
}

/** Returns the entries of the map at a path, or none if it is not a map. */
export function entriesAt(
  node: YamlNode | undefined,
  ...path: readonly (string | number)[]
): readonly YamlEntry[] {
  const target = nodeAt(node, ...path);
  return target?.kind === "map" ? target.entries : [];
}

/** Renames the keys of all maps in a node. Positions are kept. */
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

/** Converts a node to plain JSON values. */
export function toPlainValue(node: YamlNode): unknown {
  if (node.kind === "scalar") return node.value;
  if (node.kind === "list") return node.items.map(toPlainValue);
  return Object.fromEntries(node.entries.map(({ key, value }) => [key, toPlainValue(value)]));
}

/** Joins the values in a node with spaces, so that an exec probe reads like a command line. */
export function joinScalars(node: YamlNode): string {
  if (node.kind === "scalar") return String(node.value);
  const children = node.kind === "list" ? node.items : node.entries.map(({ value }) => value);
  return children.map(joinScalars).join(" ");
}
