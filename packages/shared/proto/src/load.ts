import { fileURLToPath } from "node:url";
import {
  type MessageTypeDefinition as LoadedMessage,
  type MethodDefinition as LoadedMethod,
  loadSync,
  type PackageDefinition,
} from "@grpc/proto-loader";
import { schema } from "./codec/known-schema.ts";
import { withoutDefaults } from "./loader/canonical.ts";
import { withDecimalKeys } from "./loader/decimal-keys.ts";
import { getMethodKind, parseBindings } from "./loader/method-options.ts";
import "./etcd.ts";
import "./lnd.ts";
import type {
  MethodDefinition,
  ServiceDefinition,
  ServiceTypes,
} from "./codec/service-definition.ts";
import { type Codec, describeMethod } from "./codec/wire-codec.ts";
import { type ProtoFamily, protoFiles } from "./loader/proto-files.ts";

const loaded = new Map<ProtoFamily, PackageDefinition>();

/**
 * Loads a service from the .proto files with proto-loader. The files are parsed once per process.
 * Throws if the name is unknown.
 *
 * Tests use this as the reference for the codecs in `@leaderlab/proto/etcd` and `/lnd`. Prefer
 * those modules in other code, because this function is slower to load, generates code at runtime,
 * and does not use Go's error messages.
 */
export function loadService<S extends ServiceTypes<S>>(
  family: ProtoFamily,
  name: string,
): ServiceDefinition<S> {
  const types = schema.services[name];
  const service = definition(family, name) as Record<string, LoadedMethod<object, object>>;
  if (types === undefined || service === undefined) throw new Error(`unknown service ${name}`);
  const methods: Record<string, MethodDefinition> = {};
  for (const [method, [requestType, responseType]] of Object.entries(types)) {
    const definition = service[method];
    if (definition === undefined) throw new Error(`unknown method ${method} of service ${name}`);
    const { path, options, requestSerialize, requestDeserialize } = definition;
    const { responseSerialize, responseDeserialize } = definition;
    methods[method] = describeMethod(
      {
        name: method,
        path,
        kind: getMethodKind(definition),
        requestType,
        responseType,
        bindings: parseBindings(options),
      },
      createCodec(requestType, requestSerialize, requestDeserialize),
      createCodec(responseType, responseSerialize, responseDeserialize),
    );
  }
  return { name, methods } as unknown as ServiceDefinition<S>;
}

/** Loads the codec of one message. Throws if the name is unknown. */
export function loadMessage(family: ProtoFamily, name: string): Codec<object, unknown> {
  const message = definition(family, name) as LoadedMessage<object, object> | undefined;
  if (message === undefined) throw new Error(`unknown message ${name}`);
  return createCodec(name, message.serialize, message.deserialize);
}

function definition(family: ProtoFamily, name: string): PackageDefinition[string] | undefined {
  const definitions = loaded.get(family) ?? loadFamily(family);
  loaded.set(family, definitions);
  return definitions[name];
}

function loadFamily(family: ProtoFamily): PackageDefinition {
  return loadSync([...protoFiles[family]], {
    includeDirs: [fileURLToPath(new URL("../protos", import.meta.url))],
    keepCase: true,
    longs: String,
    enums: String,
    defaults: true,
    oneofs: true,
  });
}

function createCodec(
  typeName: string,
  serialize: (message: object) => Buffer,
  deserialize: (bytes: Buffer) => object,
): Codec<object, unknown> {
  return {
    encode: (message) => serialize(withoutDefaults(message as object, typeName)),
    decode: (bytes) => withDecimalKeys(deserialize(bytes), typeName),
  };
}
