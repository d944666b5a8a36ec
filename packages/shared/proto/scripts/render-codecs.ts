import type { ProtoEnum, ProtoField, ProtoMessage, ProtoModel } from "./model.ts";

const header = `// Written by \`npm run gen\` from protos/; do not edit.\n\n`;

/** Each scalar type's WireReader and WireWriter methods, wire type and default value. */
const scalars: { readonly [type: string]: Scalar } = {
  bytes: { read: "bytes", write: "bytes", wireType: 2, empty: "none" },
  string: { read: "text", write: "text", wireType: 2, empty: '""' },
  bool: { read: "bool", write: "bool", wireType: 0, empty: "false" },
  int32: { read: "int32", write: "integer", wireType: 0, empty: "0" },
  uint32: { read: "uint32", write: "integer", wireType: 0, empty: "0" },
  int64: { read: "int64", write: "integer", wireType: 0, empty: '"0"' },
  uint64: { read: "uint64", write: "integer", wireType: 0, empty: '"0"' },
};

interface Scalar {
  readonly read: string;
  readonly write: string;
  readonly wireType: 0 | 2;
  readonly empty: string;
}

/** Packages whose Go code comes from protoc-gen-go, which decodes more strictly than gogo/protobuf. */
const standardPackages: ReadonlySet<string> = new Set(["grpc.health.v1"]);

/**
 * Renders a decoder and an encoder for each message, whose types are in `file`. They represent
 * messages as protobufjs does with `keepCase`, `defaults`, `oneofs` and string enums and longs, but
 * reject malformed input with Go's error messages.
 */
export function renderCodecs(model: ProtoModel, file: string): string {
  const enums = model.enums.map(renderEnum);
  const messages = model.messages.map((node) => renderMessage(node, usesStandardDecoder(node)));
  return `${header}import type { GoNames, WireReader } from "../codec/wire-reader.ts";
import { SelfWritingMessage, type WireWriter } from "../codec/wire-writer.ts";
import type * as gen from "./${file}.ts";

const none: Buffer = Buffer.alloc(0);

${[...enums, ...messages].join("\n")}`;
}

/** Whether Go decodes this message with google.golang.org/protobuf instead of gogo/protobuf. */
export function usesStandardDecoder(node: ProtoMessage): boolean {
  return standardPackages.has(node.packageName);
}

function renderEnum(node: ProtoEnum): string {
  const name = node.tsName;
  const byNumber = Object.entries(node.values).map(([text, value]) => `${value}: "${text}"`);
  const byName = Object.entries(node.values).map(([text, value]) => `${text}: ${value}`);
  return `const ${name}Names: { readonly [value: number]: gen.${name} } = { ${byNumber.join(", ")} };
const ${name}Numbers: { readonly [name: string]: number } = { ${byName.join(", ")} };
`;
}

/** Messages whose encoder also accepts a SelfWritingMessage. */
const selfWriting: ReadonlySet<string> = new Set(["KeyValue"]);

function renderMessage(node: ProtoMessage, isStandard: boolean): string {
  const name = node.tsName;
  const fields = [...node.fields].sort((a, b) => a.number - b.number);
  const goFields = fields.map((field) => `${field.number}: "${goName(field.name)}"`);
  const oneof = node.oneofs.map((oneof) => renderOneofSetter(name, oneof)).join("");
  const initial = fields.filter((field) => !field.oneof).map(renderInitial);
  const cases = fields.flatMap((field) => renderCases(field, isStandard));
  return `const ${name}Go: GoNames = {
  message: "${name}",
  fields: { ${goFields.join(", ")} },${isStandard ? "\n  skipsMistyped: true," : ""}
};
${oneof}
export function read${name}(
  r: WireReader,
  m: gen.${name} = { ${initial.join(", ")} },
): gen.${name} {
  while (r.hasMore) {
    const start = r.at;
    switch (r.tag()) {
${cases.join("\n")}
      default:
        r.skip(start, ${name}Go);
    }
  }
  return m;
}

export function write${name}(${fields.length === 0 ? "_w: WireWriter, _m" : "w: WireWriter, m"}: gen.${name}Input): void {
${selfWriting.has(name) ? "  if (m instanceof SelfWritingMessage) return m.writeTo(w);\n" : ""}${fields.reverse().map(renderWrite).join("\n")}
}
`;
}

/** Renders a function that selects a oneof member. The last one on the wire wins. */
function renderOneofSetter(name: string, oneof: string): string {
  return `
function set${name}_${oneof}(m: gen.${name}, field: NonNullable<gen.${name}["${oneof}"]>): void {
  if (m.${oneof} !== undefined && m.${oneof} !== field) delete m[m.${oneof}];
  m.${oneof} = field;
}
`;
}

function renderInitial(field: ProtoField): string {
  if (field.keyType !== undefined) return `${field.name}: {}`;
  if (field.repeated) return `${field.name}: []`;
  if (field.target?.kind === "message") return `${field.name}: null`;
  if (field.target?.kind === "enum") {
    const first = Object.entries(field.target.values).find(([, value]) => value === 0);
    return `${field.name}: "${first?.[0]}"`;
  }
  return `${field.name}: ${getScalar(field).empty}`;
}

/** Renders one `case` of the decoder for each wire encoding of the field. */
function renderCases(field: ProtoField, isStandard: boolean): string[] {
  const target = `m.${field.name}`;
  const caseLabel = (wireType: number) => `      case ${field.number * 8 + wireType}:`;
  const lines = (wireType: number, ...work: string[]) =>
    [caseLabel(wireType), ...work.map((line) => `        ${line}`), "        break;"].join("\n");
  if (field.keyType !== undefined) {
    const read = `r.entry(() => read${mapValueType(field).tsName}(r), ${target});`;
    return [lines(2, read)];
  }
  const selection = field.oneof ? [renderOneofSelection(field)] : [];
  if (field.target?.kind === "message") {
    const mergeInto = field.repeated || field.oneof ? "" : `, ${target} ?? undefined`;
    const read = `read${field.target.tsName}(r${mergeInto})`;
    const store = field.repeated ? `${target}.push(${read});` : `${target} = ${read};`;
    const work = [...selection, "const outer = r.open();", store, "r.close(outer);"];
    const block = work.map((line) => `        ${line}`).join("\n");
    return [`${caseLabel(2).slice(0, -1)}: {\n${block}\n        break;\n      }`];
  }
  const { read, wireType } = renderRead(field, isStandard);
  if (!field.repeated) return [lines(wireType, ...selection, `${target} = ${read};`)];
  const unpacked = lines(wireType, `${target}.push(${read});`);
  return wireType === 2 ? [unpacked] : [unpacked, lines(2, `r.packed(() => ${read}, ${target});`)];
}

function renderOneofSelection(field: ProtoField): string {
  return `set${field.parent.tsName}_${field.oneof}(m, "${field.name}");`;
}

function renderRead(field: ProtoField, isStandard: boolean): { read: string; wireType: 0 | 2 } {
  if (field.target?.kind === "enum") {
    return { read: `r.choice(${field.target.tsName}Names)`, wireType: 0 };
  }
  const { read, wireType } = getScalar(field);
  return { read: `r.${read === "text" && isStandard ? "utf8" : read}()`, wireType };
}

function renderWrite(field: ProtoField): string {
  const target = `m.${field.name}`;
  const always = field.oneof ? ", true" : "";
  const tag = (wireType: number) => field.number * 8 + wireType;
  const each = (work: string) =>
    `  for (let at = (${target}?.length ?? 0) - 1; at >= 0; at -= 1) {\n${work}\n  }`;
  if (field.keyType !== undefined) {
    return `  w.entries(${target}, write${mapValueType(field).tsName}, ${tag(2)});`;
  }
  if (field.target?.kind === "message") {
    const write = `write${field.target.tsName}`;
    const work = (value: string) =>
      `    const before = w.written;\n    ${write}(w, ${value});\n    w.open(before, ${tag(2)});`;
    if (field.repeated) return each(work(`${target}?.[at] ?? {}`));
    return `  if (${target} !== undefined && ${target} !== null) {\n${work(target)}\n  }`;
  }
  if (field.target?.kind === "enum") {
    const numbers = `${field.target.tsName}Numbers`;
    if (!field.repeated) return `  w.choice(${target}, ${numbers}, ${tag(0)}${always});`;
    const values = `${target}?.map((one) => (typeof one === "number" ? one : (${numbers}[one] ?? 0)))`;
    return `  w.packed(${values}, ${tag(2)});`;
  }
  const { write, wireType } = getScalar(field);
  if (!field.repeated) return `  w.${write}(${target}, ${tag(wireType)}${always});`;
  if (wireType === 0) return `  w.packed(${target}, ${tag(2)});`;
  return each(`    w.${write}(${target}?.[at], ${tag(wireType)}, true);`);
}

/** Returns the value type of a map. Only maps from strings to messages are supported. */
function mapValueType(field: ProtoField): ProtoMessage {
  if (field.keyType === "string" && field.target?.kind === "message") {
    return field.target;
  }
  throw new Error(`${field.parent.fullName}.${field.name}: unsupported map type`);
}

function getScalar(field: ProtoField): Scalar {
  const scalar = scalars[field.type];
  if (scalar === undefined)
    throw new Error(`${field.parent.fullName}.${field.name}: no codec for ${field.type}`);
  return scalar;
}

/** Mirrors: protoc-gen-go CamelCase. */
function goName(name: string): string {
  return name.replace(/(?:^|_)([a-z])/g, (_match, letter: string) => letter.toUpperCase());
}
