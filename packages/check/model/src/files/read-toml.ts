import { type AST, ParseError, parseTOML } from "toml-eslint-parser";
import type { Position } from "../findings/finding.ts";
import { SourceError } from "./source-error.ts";
import { SourcePositions } from "./source-positions.ts";
import type { SourceText } from "./source-text.ts";
import type { YamlEntry, YamlNode } from "./yaml-node.ts";

/** The maximum nesting depth. Real configurations have only a few levels. */
const maxDepth = 50;

/** A table or array of tables that later lines may add to. */
type MutableNode =
  | { readonly kind: "map"; readonly entries: YamlEntry[]; readonly position: Position }
  | { readonly kind: "list"; readonly items: YamlNode[]; readonly position: Position };

type Key = AST.TOMLBare | AST.TOMLQuoted;

/**
 * Parses TOML 1.0 into the same nodes as YAML, with positions. Dates become strings. Throws a
 * SourceError at the first error.
 */
export function readToml(source: SourceText): YamlNode {
  const positions = new SourcePositions(source);
  const toPosition = ({ range }: { readonly range: AST.Range }) => positions.between(...range);

  /** Returns the table at a path, creating it if necessary. A number indexes an array of tables. */
  const tableAt = (from: MutableNode, path: readonly (string | number)[], keys: readonly Key[]) => {
    let table = from;
    let keyCount = 0;
    for (const [index, step] of path.entries()) {
      if (typeof step === "string") keyCount += 1;
      const key = keys[keyCount - 1];
      const position = key === undefined ? from.position : toPosition(key);
      const kind = typeof path[index + 1] === "number" ? "list" : "map";
      table = getOrCreateChild(table, step, kind, position);
    }
    return table;
  };
  const add = (table: MutableNode, { key, value }: AST.TOMLKeyValue, depth: number) => {
    const { keys } = key;
    const last = keys.at(-1);
    if (keys.length + depth > maxDepth) throw tooDeep(toPosition(key));
    const parent = tableAt(table, keys.slice(0, -1).map(keyText), keys);
    if (last === undefined || parent.kind === "list") return;
    const node = convert(value, depth);
    parent.entries.push({ key: keyText(last), keyPosition: toPosition(last), value: node });
  };
  const convert = (node: AST.TOMLContentNode, depth: number): YamlNode => {
    const position = toPosition(node);
    if (depth > maxDepth) throw tooDeep(position);
    if (node.type === "TOMLArray") {
      const items = node.elements.map((item) => convert(item, depth + 1));
      return { kind: "list", items, position };
    }
    if (node.type === "TOMLInlineTable") {
      const table: MutableNode = { kind: "map", entries: [], position };
      for (const entry of node.body) add(table, entry, depth + 1);
      return table;
    }
    const { range } = node;
    const sourceText = source.text.slice(...range);
    const value = node.value instanceof Date ? sourceText : node.value;
    return node.kind === "string"
      ? { kind: "scalar", value, text: node.value, style: quoteStyle(node), position, range }
      : { kind: "scalar", value, text: sourceText, style: "plain", position, range };
  };

  const [top] = parse(source, positions).body;
  const root: MutableNode = { kind: "map", entries: [], position: toPosition(top) };
  for (const part of top.body) {
    if (part.type !== "TOMLTable") add(root, part, 0);
    else {
      const { key, resolvedKey, body } = part;
      if (key.keys.length > maxDepth) throw tooDeep(toPosition(key));
      const table = tableAt(root, resolvedKey, key.keys);
      for (const entry of body) add(table, entry, 0);
    }
  }
  return root;
}

function parse({ text }: SourceText, positions: SourcePositions): AST.TOMLProgram {
  try {
    return parseTOML(text, { tomlVersion: "1.0" });
  } catch (error) {
    if (error instanceof ParseError) {
      const at = positions.between(error.index, error.index + 1);
      throw new SourceError(`invalid TOML: ${error.message}`, at);
    }
    if (error instanceof RangeError) throw tooDeep();
    throw error;
  }
}

/** Returns or creates a child table. The parser has already rejected keys that clash with values. */
function getOrCreateChild(
  parent: MutableNode,
  step: string | number,
  kind: MutableNode["kind"],
  position: Position,
): MutableNode {
  const found =
    parent.kind === "list"
      ? parent.items[Number(step)]
      : parent.entries.find(({ key }) => key === step)?.value;
  if (found !== undefined) return found as MutableNode;
  const created: MutableNode =
    kind === "list" ? { kind, items: [], position } : { kind, entries: [], position };
  if (parent.kind === "list") parent.items.push(created);
  else parent.entries.push({ key: String(step), keyPosition: position, value: created });
  return created;
}

const keyText = (key: Key) => (key.type === "TOMLBare" ? key.name : key.value);
const quoteStyle = ({ style }: AST.TOMLStringValue) => (style === "basic" ? "double" : "single");

function tooDeep(position?: Position): SourceError {
  return new SourceError(`invalid TOML: nested more than ${maxDepth} levels deep`, position);
}
