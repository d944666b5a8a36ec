import { type AST, ParseError, parseTOML } from "toml-eslint-parser";
import type { Position } from "../finding.ts";
import { SourceError } from "./source-error.ts";
import { SourcePositions } from "./source-positions.ts";
import type { SourceText } from "./source-text.ts";
import type { YamlEntry, YamlNode } from "./yaml-node.ts";

/** The deepest nesting of values; real configurations have a few levels. */
const maxDepth = 50;

/** A table or a list of tables that further lines of the file may add to. */
type OpenNode =
  | { readonly kind: "map"; readonly entries: YamlEntry[]; readonly position: Position }
  | { readonly kind: "list"; readonly items: YamlNode[]; readonly position: Position };

type Key = AST.TOMLBare | AST.TOMLQuoted;

/**
 * Reads TOML 1.0 with positions, into the same nodes as YAML; dates are texts. Throws a SourceError at the first error.
 */
export function readToml(source: SourceText): YamlNode {
  const positions = new SourcePositions(source);
  const positionOf = ({ range }: { readonly range: AST.Range }) => positions.between(...range);

  /** The parser lists tables as written; here a table contains its own. Numbers are places in lists of tables. */
  const tableAt = (from: OpenNode, path: readonly (string | number)[], keys: readonly Key[]) => {
    let at = from;
    let names = 0;
    for (const [index, step] of path.entries()) {
      if (typeof step === "string") names += 1;
      const key = keys[names - 1];
      const position = key === undefined ? from.position : positionOf(key);
      at = childOf(at, step, typeof path[index + 1] === "number" ? "list" : "map", position);
    }
    return at;
  };
  const add = (table: OpenNode, { key, value }: AST.TOMLKeyValue, depth: number) => {
    const { keys } = key;
    const last = keys.at(-1);
    if (keys.length + depth > maxDepth) throw tooDeep(positionOf(key));
    const parent = tableAt(table, keys.slice(0, -1).map(textOf), keys);
    if (last === undefined || parent.kind === "list") return;
    const node = nodeOf(value, depth);
    parent.entries.push({ key: textOf(last), keyPosition: positionOf(last), value: node });
  };
  const nodeOf = (node: AST.TOMLContentNode, depth: number): YamlNode => {
    const position = positionOf(node);
    if (depth > maxDepth) throw tooDeep(position);
    if (node.type === "TOMLArray") {
      const items = node.elements.map((item) => nodeOf(item, depth + 1));
      return { kind: "list", items, position };
    }
    if (node.type === "TOMLInlineTable") {
      const table: OpenNode = { kind: "map", entries: [], position };
      for (const entry of node.body) add(table, entry, depth + 1);
      return table;
    }
    const { range } = node;
    const written = source.text.slice(...range);
    const value = node.value instanceof Date ? written : node.value;
    return node.kind === "string"
      ? { kind: "scalar", value, text: node.value, style: styleOf(node), position, range }
      : { kind: "scalar", value, text: written, style: "plain", position, range };
  };

  const [top] = parse(source, positions).body;
  const root: OpenNode = { kind: "map", entries: [], position: positionOf(top) };
  for (const part of top.body) {
    if (part.type !== "TOMLTable") add(root, part, 0);
    else {
      const { key, resolvedKey, body } = part;
      if (key.keys.length > maxDepth) throw tooDeep(positionOf(key));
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

/** What a step leads to; it is created when it is missing. The parser has refused keys that are already values. */
function childOf(
  parent: OpenNode,
  step: string | number,
  kind: OpenNode["kind"],
  position: Position,
): OpenNode {
  const found =
    parent.kind === "list"
      ? parent.items[Number(step)]
      : parent.entries.find(({ key }) => key === step)?.value;
  if (found !== undefined) return found as OpenNode;
  const made: OpenNode =
    kind === "list" ? { kind, items: [], position } : { kind, entries: [], position };
  if (parent.kind === "list") parent.items.push(made);
  else parent.entries.push({ key: String(step), keyPosition: position, value: made });
  return made;
}

const textOf = (key: Key) => (key.type === "TOMLBare" ? key.name : key.value);
const styleOf = ({ style }: AST.TOMLStringValue) => (style === "basic" ? "double" : "single");

function tooDeep(position?: Position): SourceError {
  return new SourceError(`invalid TOML: nested more than ${maxDepth} levels deep`, position);
}
