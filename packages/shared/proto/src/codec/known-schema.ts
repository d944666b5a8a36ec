import type { Schema } from "./schema.ts";

const registry = { enums: {}, messages: {}, services: {} };

/**
 * The combined schema of all loaded APIs, keyed by full name. Importing `@leaderlab/proto/etcd` or
 * `@leaderlab/proto/lnd` adds that API's types, so a program only loads what it uses.
 */
export const schema: Schema = registry;

/** Adds an API's schema. Each API's module calls it once, when it loads. */
export function addSchema(api: Schema): void {
  Object.assign(registry.enums, api.enums);
  Object.assign(registry.messages, api.messages);
  Object.assign(registry.services, api.services);
}
