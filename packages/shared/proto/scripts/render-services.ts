import type { ProtoMessage, ProtoModel, ProtoService } from "./model.ts";
import { usesStandardDecoder } from "./render-codecs.ts";
import { isAddedAfterRelease } from "./render-types.ts";

const header = `// Written by \`npm run gen\` from protos/; do not edit.\n\n`;

/** Renders ready-made service definitions, so that loading them parses nothing. */
export function renderServices({ services }: ProtoModel, file: string): string {
  return `${header}import type { ServiceDefinition } from "../codec/service-definition.ts";
import { describeMethod, standardCodec, wireCodec } from "../codec/wire-codec.ts";
import type * as gen from "./${file}.ts";
import * as codecs from "./${file}-codecs.ts";

${services.map(renderService).join("\n")}`;
}

function renderService(service: ProtoService): string {
  const name = service.fullName;
  const methods = service.methods.map((method) => {
    const { request, response } = method;
    const types = `gen.${service.name}Service["${method.name}"]`;
    return `    ${method.name}: describeMethod<${isAddedAfterRelease(service, method) ? `NonNullable<${types}>` : types}>(
      {
        name: "${method.name}",
        path: "/${name}/${method.name}",
        kind: "${method.kind}",
        requestType: "${request.fullName}",
        responseType: "${response.fullName}",
        bindings: ${JSON.stringify(method.bindings)},
      },
      ${renderCodec(request)},
      ${renderCodec(response)},
    ),`;
  });
  return `export const ${service.name}: ServiceDefinition<gen.${service.name}Service> = {
  name: "${name}",
  methods: {
${methods.join("\n")}
  },
};
`;
}

function renderCodec(type: ProtoMessage): string {
  const codec = usesStandardDecoder(type) ? "standardCodec" : "wireCodec";
  return `${codec}(codecs.read${type.tsName}, codecs.write${type.tsName})`;
}
