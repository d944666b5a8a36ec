import type { ProtoModel, ProtoService } from "./model.ts";

const header = `// Written by \`npm run gen\` from protos/; do not edit.
import type { MethodTable } from "../codec/schema-service.ts";

`;

/** Renders a table of each method's streaming kind and HTTP bindings, which the schema lacks. */
export function renderMethods({ services }: ProtoModel, constant: string): string {
  return `${header}export const ${constant}: MethodTable = {\n${services.map(renderService).join("\n")}\n};\n`;
}

function renderService(service: ProtoService): string {
  const methods = service.methods.map(
    ({ name, kind, bindings }) => `    ${name}: ${JSON.stringify({ kind, bindings })},`,
  );
  return `  "${service.fullName}": {\n${methods.join("\n")}\n  },`;
}
