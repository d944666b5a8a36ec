import {
  type Edit,
  type FieldValue,
  type FieldValues,
  findEntry,
  type KubernetesObject,
  nodeAt,
  SourcePositions,
  type SourceText,
  textAt,
  type YamlMap,
  type YamlNode,
} from "@leaderlab/check-model";

/** Creates the edits that set fields in a manifest's objects. */
export class ObjectWriter {
  readonly #source: SourceText;
  readonly #positions: SourcePositions;

  constructor(source: SourceText) {
    this.#source = source;
    this.#positions = new SourcePositions(source);
  }

  describeObject(root: YamlNode, next: string): KubernetesObject {
    const kind = findEntry(root, "kind")?.value ?? root;
    const name = textAt(root, "metadata", "name") ?? textAt(root, "metadata", "generateName");
    const namespace = textAt(root, "metadata", "namespace");
    return {
      name: `${textAt(root, "kind") ?? "object"} ${name ?? "without a name"}`,
      ...(namespace !== undefined && { namespace }),
      position: kind.position,
      write: (fields) => this.fields(nodeAt(root, "spec"), fields, next),
    };
  }

  /**
   * Sets fields of a map, one line each. Existing fields are replaced in place. New ones are
   * inserted before the entry `next`, or at the end.
   */
  fields(map: YamlNode | undefined, fields: FieldValues, next?: string): readonly Edit[] {
    if (map?.kind !== "map") return [];
    // A Compose service may be merged from several files.
    if (map.entries.some(({ keyPosition }) => keyPosition.file !== this.#source.file)) return [];
    const positions = this.#positions;
    const first = map.entries[0]?.keyPosition ?? map.position;
    const isJson = this.#source.text[positions.offsetsOf(first)[0]] === '"';
    const edits: Edit[] = [];
    const added: string[] = [];
    for (const [name, value] of Object.entries(fields)) {
      const entry = findEntry(map, name);
      const line = isJson ? `"${name}": ${JSON.stringify(value)}` : `${name}: ${toYaml(value)}`;
      if (entry === undefined) {
        added.push(line);
        continue;
      }
      const [start] = positions.offsetsOf(entry.keyPosition);
      const [, end] = positions.offsetsOf(entry.value.position);
      const original = this.#source.text.slice(start, end).trimEnd();
      const position = positions.between(start, start + original.length);
      edits.push({ position, text: line });
    }
    if (added.length === 0) return edits;
    const nextEntry = next === undefined ? undefined : findEntry(map, next);
    const at =
      nextEntry === undefined ? this.#findEnd(map) : positions.offsetsOf(nextEntry.keyPosition)[0];
    const [start, end] = positions.offsetsOf(map.position);
    const isMerged = [at, positions.offsetsOf(first)[0]].some((key) => key < start || key > end);
    const separator =
      nextEntry !== undefined && isMerged ? this.#readSeparator(at) : detectSeparator(map);
    const text = added.map((line) =>
      nextEntry === undefined ? `${separator}${line}` : `${line}${separator}`,
    );
    return [...edits, { position: positions.between(at, at), text: text.join("") }];
  }

  /** Returns the separator before the key at `offset`. A merged map may not have a uniform one. */
  #readSeparator(offset: number): string {
    const before = this.#source.text.slice(0, offset);
    const indent = " ".repeat(offset - before.lastIndexOf("\n") - 1);
    return /[,{]/.test(before.trimEnd().slice(-1)) ? ", " : `\n${indent}`;
  }

  #findEnd(map: YamlMap): number {
    const last = map.entries.at(-1)?.value ?? map;
    const [start, end] = this.#positions.offsetsOf(last.position);
    return start + this.#source.text.slice(start, end).trimEnd().length;
  }
}

function toYaml(value: FieldValue): string {
  if (typeof value === "string") return /^[\w./%-]+$/.test(value) ? value : JSON.stringify(value);
  if (typeof value !== "object") return String(value);
  if (isList(value)) return `[${value.map(toYaml).join(", ")}]`;
  const entries = Object.entries(value).map(([name, inner]) => `${name}: ${toYaml(inner)}`);
  return `{${entries.join(", ")}}`;
}

const isList = (value: object): value is readonly FieldValue[] => Array.isArray(value);

/** Returns the separator between a map's entries: a comma in flow style, then a space or a new line. */
function detectSeparator({ position, entries }: YamlMap): string {
  const first = entries[0]?.keyPosition ?? position;
  const hasLines = position.line < first.line || position.column === first.column;
  const hasBraces = position.line < first.line || position.column < first.column;
  const line = hasLines ? `\n${" ".repeat(first.column - 1)}` : " ";
  return hasBraces ? `,${line}` : line;
}
