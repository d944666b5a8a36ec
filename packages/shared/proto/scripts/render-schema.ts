import type { ProtoField, ProtoMessage, ProtoModel, ProtoService } from "./model.ts";

const header = `// Written by \`npm run gen\` from protos/; do not edit.
import type { Schema } from "../codec/schema.ts";

`;

/** Renders the schema that the table-driven and JSON codecs need, as one constant. */
export function renderSchema({ enums, messages, services }: ProtoModel, constant: string): string {
  return `${header}export const ${constant}: Schema = {
  enums: {
${enums.map((node) => `    ${quote(node.fullName)}: ${JSON.stringify(node.values)},`).join("\n")}
  },
  messages: {
${messages.map(renderMessage).join("\n")}
  },
  services: {
${services.map(renderService).join("\n")}
  },
};
`;
}

function renderMessage(node: ProtoMessage): string {
  const fields = node.fields.map((field) => `      ${JSON.stringify(describe(field))},`);
  return `    ${quote(node.fullName)}: [\n${fields.join("\n")}\n    ],`;
}

function describe(field: ProtoField): Record<string, unknown> {
  return {
    name: field.name,
    number: field.number,
    kind: field.target?.kind ?? "scalar",
    type: field.type,
    ...(field.keyType !== undefined && { label: "map", keyType: field.keyType }),
    ...(field.keyType === "uint64" && { hasWideKeys: true }),
    ...(field.repeated && { label: "repeated" }),
    ...(field.oneof !== undefined && { oneof: field.oneof }),
  };
}

function renderService(service: ProtoService): string {
  const methods = service.methods.map((method) => {
    const { request, response } = method;
    return `      ${method.name}: [${quote(request.fullName)}, ${quote(response.fullName)}],`;
  });
  return `    ${quote(service.fullName)}: {\n${methods.join("\n")}\n    },`;
}

function quote(text: string): string {
  return JSON.stringify(text);
}
