import type { LndRelease } from "@leaderlab/lnd-node";
import type { FieldSchema, Schema } from "@leaderlab/proto";
import { type ApiKey, apiStatus } from "@leaderlab/proto/lnd-history";
import { schema } from "@leaderlab/proto/schema";

type Fields = Readonly<Record<string, unknown>>;

/** The messages and enums of one version of lnd. */
export class VersionSchema implements Schema {
  static readonly #byVersion = new Map<LndRelease, VersionSchema>();
  readonly services = schema.services;
  readonly enums: Schema["enums"];
  readonly messages: Schema["messages"];
  readonly #differing = new Map<string, readonly FieldSchema[]>();

  private constructor(release: LndRelease) {
    const has = (key: ApiKey) => apiStatus(key, release) !== "absent";
    this.messages = mapValues(schema.messages, (fields, type) =>
      fields.filter(({ name }) => has(`field ${type}.${name}`)),
    );
    this.enums = mapValues(schema.enums, (values, type) =>
      Object.fromEntries(Object.entries(values).filter(([name]) => has(`value ${type}.${name}`))),
    );
  }

  /** Returns the schema of a release. It is cached and shared by all nodes. */
  static of(release: LndRelease): VersionSchema {
    const found = VersionSchema.#byVersion.get(release) ?? new VersionSchema(release);
    VersionSchema.#byVersion.set(release, found);
    return found;
  }

  /** Returns whether this version lacks any field of a message, at any depth. */
  differs(type: string): boolean {
    return this.#differingFields(type).length > 0;
  }

  /** Returns a copy of a message without the fields that this version lacks. */
  restrict(type: string, message: unknown): unknown {
    if (message === undefined || message === null || !this.differs(type)) return message;
    const copy = { ...(message as Fields) };
    for (const field of this.#differingFields(type)) {
      const value = copy[field.name];
      const restrict = (item: unknown) => this.restrict(field.type, item);
      if (value === undefined || !this.messages[type]?.includes(field)) delete copy[field.name];
      else if (field.label === "map") copy[field.name] = mapValues(value as Fields, restrict);
      else copy[field.name] = Array.isArray(value) ? value.map(restrict) : restrict(value);
    }
    return copy;
  }

  /**
   * Returns the fields that this version lacks, or whose message type differs. The recursion
   * terminates, because none of lnd's messages contains itself.
   */
  #differingFields(type: string): readonly FieldSchema[] {
    const differs = (field: FieldSchema) =>
      !this.messages[type]?.includes(field) || this.differs(field.type);
    const fields = this.#differing.get(type) ?? (schema.messages[type] ?? []).filter(differs);
    this.#differing.set(type, fields);
    return fields;
  }
}

function mapValues<T>(record: Readonly<Record<string, T>>, map: (value: T, key: string) => T) {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value, key)]));
}
