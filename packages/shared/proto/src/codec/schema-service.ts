import type { Schema } from "./schema.ts";
import { createSchemaCodecs } from "./schema-codec.ts";
import type {
  HttpBinding,
  MethodDefinition,
  MethodKind,
  ServiceDefinition,
  ServiceTypes,
} from "./service-definition.ts";
import { describeMethod } from "./wire-codec.ts";

/** The streaming kind and HTTP bindings of each method, which the schema does not contain. */
export interface MethodTable {
  readonly [service: string]: {
    readonly [method: string]: {
      readonly kind: MethodKind;
      readonly bindings: readonly HttpBinding[];
    };
  };
}

/**
 * Returns a function that builds a service definition, with table-driven codecs, from its full
 * name. That function throws if the name is unknown.
 */
export function createSchemaServices(schema: Schema, table: MethodTable) {
  const getCodec = createSchemaCodecs(schema);
  return <S extends ServiceTypes<S>>(service: string): ServiceDefinition<S> => {
    const types = schema.services[service];
    if (types === undefined) throw new Error(`unknown service ${service}`);
    const methods: Record<string, MethodDefinition> = {};
    for (const [name, [requestType, responseType]] of Object.entries(types)) {
      const info = table[service]?.[name];
      if (info === undefined) throw new Error(`unknown method ${name} of service ${service}`);
      methods[name] = describeMethod(
        { name, path: `/${service}/${name}`, ...info, requestType, responseType },
        getCodec(requestType),
        getCodec(responseType),
      );
    }
    return { name: service, methods } as unknown as ServiceDefinition<S>;
  };
}
