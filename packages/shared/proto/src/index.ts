export { schema } from "./codec/known-schema.ts";
export type { FieldSchema, Schema } from "./codec/schema.ts";
export type {
  HttpBinding,
  MethodDefinition,
  MethodKind,
  MethodTypes,
  ServiceDefinition,
  ServiceTypes,
} from "./codec/service-definition.ts";
export * as etcd from "./etcd.ts";
export * as lnd from "./lnd.ts";
