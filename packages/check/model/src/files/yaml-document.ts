import { findOddIndent, findOddSeparator } from "@leaderlab/text";
import {
  Composer,
  type CST,
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  type ParsedNode,
  Parser,
} from "yaml";
import { SourceError, tryParse } from "./source-error.ts";
import { SourcePositions } from "./source-positions.ts";
import type { SourceText } from "./source-text.ts";
import {
  findEntry,
  type ScalarStyle,
  type YamlEntry,
  type YamlNode,
  type YamlScalar,
} from "./yaml-node.ts";

const yamlLimits = {
  chars: 4 * 1024 * 1024,
  documents: 2000,
  /** Nodes behind an alias count once for each use. */
  nodes: 300_000,
  depth: 100,
} as const;

const tooManyNodesMessage = `with its aliases the file has more than ${yamlLimits.nodes} values: that is too large to be checked`;

/** One document of a YAML file. */
export interface YamlDocument {
  readonly root: YamlNode;
}

/**
 * Parses YAML or JSON with positions, and returns its non-empty documents. Anchors, aliases and
 * merge keys are resolved. Throws a SourceError at the first error, or when a limit is exceeded.
 */
export function readYaml(source: SourceText): readonly YamlDocument[] {
  const cached = cache.get(source);
  if (cached instanceof SourceError) throw cached;
  if (cached !== undefined) return cached;
  try {
    const documents = readDocuments(source);
    cache.set(source, documents);
    return documents;
  } catch (error) {
    if (!(error instanceof SourceError)) throw error;
    const errorWithHint = withHint(error, source);
    cache.set(source, errorWithHint);
    throw errorWithHint;
  }
}

/** Adds a hint to the error if the file looks like an unrendered template, or was pasted from Markdown. */
function withHint(error: SourceError, { text }: SourceText): SourceError {
  if (/^(?:```|~~~)/m.test(text))
    return new SourceError(`${error.message}; remove the Markdown code fence`, error.position);
  if (!/\{\{/.test(text)) return error;
  const hint = "it has {{ … }}: render a Helm chart first (helm template) and check the output";
  return new SourceError(`${error.message}; ${hint}`, error.position);
}

/** Parse results by file. Format detection looks at the same YAML several times. */
const cache = new WeakMap<SourceText, readonly YamlDocument[] | SourceError>();

function readDocuments(source: SourceText): readonly YamlDocument[] {
  const { file, text } = source;
  if (text.length > yamlLimits.chars) {
    throw new SourceError(
      `${file} has ${text.length} characters; at most ${yamlLimits.chars} are read: check the part that has the probes`,
    );
  }
  const positions = new SourcePositions(source);
  const documents = parse(source, positions);
  if (documents.length > yamlLimits.documents) {
    throw new SourceError(`${file} has more than ${yamlLimits.documents} documents: split it`);
  }
  const converter = new NodeConverter(text, positions);
  return documents.flatMap((document) => {
    const root = converter.convertDocument(document);
    return root === undefined ? [] : [{ root }];
  });
}

type ParsedDocument = Document.Parsed<ParsedNode>;

function parse({ text }: SourceText, positions: SourcePositions): readonly ParsedDocument[] {
  const tokens = [...new Parser().parse(text)];
  const tooDeep = findTooDeep(tokens, yamlLimits.depth);
  if (tooDeep !== undefined) {
    throw new SourceError(
      `nested more than ${yamlLimits.depth} levels deep`,
      positions.between(tooDeep, tooDeep + 1),
    );
  }
  const composer = new Composer({ uniqueKeys: false, logLevel: "silent", strict: true });
  const documents = [...composer.compose(tokens)] as readonly ParsedDocument[];
  for (const { errors } of documents) {
    const first = errors[0];
    if (first === undefined) continue;
    const cause = findOddIndent(text, first.pos[0]);
    if (cause)
      throw new SourceError(cause.message, positions.between(cause.offset, cause.offset + 1));
    // The parser quotes the offending text after a colon, and that may be an unquoted password.
    const reason = first.message.replace(/(?<=\w): .*/s, "");
    throw new SourceError(`invalid YAML: ${reason}`, positions.between(...first.pos));
  }
  return documents;
}

/**
 * Returns the offset of a token that is nested deeper than the limit. This runs before composing,
 * because the composer recurses, and V8 aborts the process if it has to compile a regular
 * expression on a full stack.
 */
function findTooDeep(tokens: readonly CST.Token[], limit: number): number | undefined {
  const stack = tokens.map((token) => ({ token, depth: 0 }));
  let count = 0;
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    const { token, depth } = next;
    if (++count > yamlLimits.nodes) throw new SourceError(tooManyNodesMessage);
    if (depth > limit) return "offset" in token ? token.offset : 0;
    const add = (inner: CST.Token | null | undefined) => {
      if (inner != null) stack.push({ token: inner, depth: depth + 1 });
    };
    if (token.type === "document") add(token.value);
    if (!("items" in token)) continue;
    for (const item of token.items) {
      add(item.key);
      add(item.value);
    }
  }
  return undefined;
}

class NodeConverter {
  readonly #text: string;
  readonly #positions: SourcePositions;
  #nodeCount = 0;
  /** The anchors of the current document, each with its node and that node's size. */
  #anchors = new Map<string, { readonly node: YamlNode; readonly size: number }>();

  constructor(text: string, positions: SourcePositions) {
    this.#text = text;
    this.#positions = positions;
  }

  convertDocument({ contents }: ParsedDocument): YamlNode | undefined {
    this.#anchors = new Map();
    if (contents === null) return undefined;
    const root = this.#convert(contents);
    return root.kind === "scalar" && root.value === null ? undefined : root;
  }

  #convert(node: ParsedNode | null, fallbackOffset = 0): YamlNode {
    if (node === null) return this.#nullScalar(fallbackOffset);
    const countBefore = this.#nodeCount;
    this.#count(1, node);
    if (isAlias(node)) return this.#resolveAlias(node.source, node);
    const [start, end] = node.range;
    const position = this.#positions.between(start, end);
    let converted: YamlNode;
    if (isMap(node)) converted = { kind: "map", entries: this.#convertEntries(node), position };
    else if (isSeq(node)) {
      const items = node.items.map((item) => this.#convert(item as ParsedNode, start));
      converted = { kind: "list", items, position };
    } else converted = this.#scalar(node);
    if (node.anchor !== undefined) {
      this.#anchors.set(node.anchor, { node: converted, size: this.#nodeCount - countBefore });
    }
    return converted;
  }

  #nullScalar(at: number): YamlScalar {
    const position = this.#positions.between(at, at);
    return { kind: "scalar", value: null, text: "", style: "plain", position, range: [at, at] };
  }

  #scalar(node: ParsedNode): YamlNode {
    const [start, end] = node.range;
    const position = this.#positions.between(start, end);
    if (!isScalar(node)) throw new SourceError("invalid YAML: expected a value", position);
    const style = toScalarStyle(node.type);
    const { source = "" } = node;
    const isUntagged = style === "plain" && node.tag === undefined;
    const value = (isUntagged ? parseYaml11Integer(source) : undefined) ?? node.value;
    const scalarValue =
      value === null || typeof value === "number" || typeof value === "boolean"
        ? value
        : String(value);
    const text = typeof scalarValue === "string" ? scalarValue : source;
    const range = [start, end] as const;
    const odd = style === "plain" ? findOddSeparator(this.#text, start, end) : undefined;
    if (odd)
      throw new SourceError(odd.message, this.#positions.between(odd.offset, odd.offset + 1));
    return { kind: "scalar", value: scalarValue, text, style, position, range };
  }

  #convertEntries(map: Extract<ParsedNode, { items: unknown }>): readonly YamlEntry[] {
    const ownEntries: YamlEntry[] = [];
    const merged: YamlEntry[] = [];
    const seen = new Set<string>();
    for (const pair of map.items as readonly { key: ParsedNode; value: ParsedNode | null }[]) {
      const key = this.#convert(pair.key, map.range[0]);
      if (key.kind !== "scalar") throw new SourceError("keys must be strings", key.position);
      const value = this.#convert(pair.value, key.range[1]);
      if (key.text === "<<" && key.style === "plain") {
        merged.push(...mergedEntries(value));
        this.#count(merged.length, pair.key);
        continue;
      }
      if (seen.has(key.text)) {
        throw new SourceError(`duplicate key ${quoteKey(key.text)}`, key.position);
      }
      seen.add(key.text);
      ownEntries.push({ key: key.text, keyPosition: key.position, value });
    }
    for (const entry of merged) {
      if (!seen.has(entry.key)) ownEntries.push(entry);
      seen.add(entry.key);
    }
    return ownEntries;
  }

  #resolveAlias(name: string, node: ParsedNode): YamlNode {
    const anchor = this.#anchors.get(name);
    if (anchor === undefined) {
      throw new SourceError(
        "this alias has no anchor that ends before it; quote a value that starts with *",
        this.#positions.between(node.range[0], node.range[1]),
      );
    }
    this.#count(anchor.size, node);
    return anchor.node;
  }

  #count(addedNodes: number, node: ParsedNode): void {
    this.#nodeCount += addedNodes;
    const position = this.#positions.between(node.range[0], node.range[1]);
    if (this.#nodeCount > yamlLimits.nodes) {
      throw new SourceError(tooManyNodesMessage, position);
    }
  }
}

function mergedEntries(value: YamlNode): readonly YamlEntry[] {
  if (value.kind === "map") return value.entries;
  const maps = value.kind === "list" ? value.items : [];
  if (maps.length > 0 && maps.every(({ kind }) => kind === "map"))
    return maps.flatMap(mergedEntries);
  throw new SourceError("<< takes a map or a list of maps", value.position);
}

/** Parses YAML 1.1 integers, as Go's parsers do: `010` is 8, `0b11` is 3, and `1_000` is 1000. */
function parseYaml11Integer(text: string): number | undefined {
  if (!/^[-+]?\d\w*$/.test(text)) return undefined;
  const digits = text.replace(/[-+_]/g, "").replace(/^0(?=[0-7]+$)/, "0o");
  const value = Number(digits);
  if (!Number.isFinite(value)) return undefined;
  return text.startsWith("-") ? -value : value;
}

function toScalarStyle(type: string | undefined): ScalarStyle {
  if (type === "QUOTE_SINGLE") return "single";
  if (type === "QUOTE_DOUBLE") return "double";
  if (type === "BLOCK_LITERAL") return "literal";
  return type === "BLOCK_FOLDED" ? "folded" : "plain";
}

function quoteKey(text: string): string {
  return JSON.stringify(text.length > 60 ? `${text.slice(0, 60)}…` : text);
}

/** Returns the root of each document, or none if the text is not valid YAML. */
export function yamlRoots(source: SourceText): readonly YamlNode[] {
  return tryParse(() => readYaml(source).map(({ root }) => root)) ?? [];
}

/** Returns whether a document is a Kubernetes object, with `apiVersion` and `kind`. */
export function isKubernetesObject(root: YamlNode): boolean {
  return findEntry(root, "apiVersion") !== undefined && findEntry(root, "kind") !== undefined;
}
