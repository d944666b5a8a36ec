import {
  type ProtoEnum,
  type ProtoField,
  type ProtoMessage,
  type ProtoModel,
  type ProtoService,
  selectPackages,
} from "./model.ts";

const header = `// Written by \`npm run gen\` from protos/; do not edit.\n\n`;
const wideIntegers = new Set(["int64", "uint64", "sint64", "fixed64", "sfixed64"]);

/**
 * Fields and methods that were added to a type after it was published. They are declared optional,
 * so that programs which build such a type by hand still compile. Decoders always fill them in.
 */
const addedAfterRelease: Readonly<Record<string, readonly string[]>> = {
  "lnrpc.QueryRoutesRequest": ["outgoing_chan_id"],
  "lnrpc.Lightning": ["SendPayment", "SendPaymentSync", "SendToRoute", "SendToRouteSync"],
  "routerrpc.SendPaymentRequest": ["outgoing_chan_id"],
  "routerrpc.RouteFeeRequest": ["outgoing_chan_ids"],
  "routerrpc.ForwardHtlcInterceptRequest": ["outgoing_requested_node_id"],
  "routerrpc.Router": ["SendPayment", "TrackPayment", "SendToRoute"],
};

/** Whether a field or method is listed in `addedAfterRelease`, and so is declared optional. */
export function isAddedAfterRelease(
  parent: ProtoMessage | ProtoService,
  member: { name: string },
): boolean {
  return addedAfterRelease[parent.fullName]?.includes(member.name) ?? false;
}

/** The protobuf packages in each generated types file, keyed by the file's base name. */
export interface TypeFiles {
  readonly [file: string]: readonly string[];
}

/** The state of rendering one file. */
interface FileContext {
  readonly file: string;
  readonly files: TypeFiles;
  /** The other files that it must import. */
  readonly used: Set<string>;
}

/**
 * Renders one file of TypeScript types. Each message has two: `X`, which decoders return with every
 * field present, and `XInput`, which encoders accept with every field optional. A service maps each
 * method to its kind and message types.
 */
export function renderTypes(model: ProtoModel, file: string, files: TypeFiles): string {
  const context: FileContext = { file, files, used: new Set() };
  const selected = selectPackages(model, files[file] ?? []);
  const enums = selected.enums.map(renderEnum);
  const messages = selected.messages.map((node) => renderMessage(node, context));
  const services = selected.services.map((service) => renderService(service, context));
  const imports = [...context.used]
    .sort()
    .map((name) => `import type * as ${alias(name)} from "./${name}.ts";\n`);
  if (imports.length > 0) imports.push("\n");
  return `${header}${imports.join("")}${[...enums, ...messages, ...services].join("\n")}`;
}

/** Returns the import alias of a file, such as `lndRouter` for `lnd-router`. */
function alias(file: string): string {
  return file.replace(/-(\w)/g, (_match, letter: string) => letter.toUpperCase());
}

/** Returns a reference to a type, and records the import if it is in another file. */
function referTo(node: ProtoMessage | ProtoEnum, context: FileContext): string {
  const { packageName } = node;
  const file = Object.keys(context.files).find((name) =>
    context.files[name]?.includes(packageName),
  );
  if (file === undefined) throw new Error(`no file is configured for the types of ${packageName}`);
  if (file === context.file) return node.tsName;
  context.used.add(file);
  return `${alias(file)}.${node.tsName}`;
}

function renderEnum(node: ProtoEnum): string {
  const names = Object.keys(node.values).map((name) => JSON.stringify(name));
  return `export type ${node.tsName} = ${names.join(" | ")};\n`;
}

function renderMessage(node: ProtoMessage, context: FileContext): string {
  const decoded = node.fields.map((field) => decodedField(field, context));
  for (const oneof of node.oneofs) {
    const names = node.fields
      .filter((field) => field.oneof === oneof)
      .map((field) => JSON.stringify(field.name));
    decoded.push(
      `  /** Which of the oneof's fields is set. */\n  ${oneof}?: ${names.join(" | ")};`,
    );
  }
  const input = node.fields.map(
    (field) => `  ${field.name}?: ${inputType(field, context)} | undefined;`,
  );
  const name = node.tsName;
  return `export interface ${name} {\n${decoded.join("\n")}\n}\nexport interface ${name}Input {\n${input.join("\n")}\n}\n`;
}

function decodedField(field: ProtoField, context: FileContext): string {
  const single = scalarType(field, "", context);
  const name = isAddedAfterRelease(field.parent, field) ? `${field.name}?` : field.name;
  if (field.keyType !== undefined) return `  ${name}: Record<string, ${single}>;`;
  if (field.repeated) return `  ${name}: ${single}[];`;
  if (field.oneof) return `  ${field.name}?: ${single};`;
  const isMessage = field.target?.kind === "message";
  return `  ${name}: ${isMessage ? `${single} | null` : single};`;
}

function inputType(field: ProtoField, context: FileContext): string {
  const single = scalarType(field, "Input", context);
  if (field.keyType !== undefined) return `Record<string, ${single}>`;
  return field.repeated ? `readonly ${single.includes("|") ? `(${single})` : single}[]` : single;
}

function scalarType(field: ProtoField, suffix: "" | "Input", context: FileContext): string {
  if (field.target) {
    const name = referTo(field.target, context);
    return field.target?.kind === "enum" ? name : `${name}${suffix}`;
  }
  if (wideIntegers.has(field.type)) return suffix === "Input" ? "string | number" : "string";
  if (field.type === "bytes") return suffix === "Input" ? "Uint8Array" : "Buffer";
  if (field.type === "string") return "string";
  return field.type === "bool" ? "boolean" : "number";
}

function renderService(service: ProtoService, context: FileContext): string {
  const lines = service.methods.map((method) => {
    const request = referTo(method.request, context);
    const response = referTo(method.response, context);
    return `  ${method.name}${isAddedAfterRelease(service, method) ? "?" : ""}: {
    kind: "${method.kind}";
    request: ${request};
    requestInput: ${request}Input;
    response: ${response};
    responseInput: ${response}Input;
  };`;
  });
  return `/** ${service.fullName} */\nexport interface ${service.name}Service {\n${lines.join("\n")}\n}\n`;
}
