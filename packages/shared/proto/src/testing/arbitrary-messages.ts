import * as fc from "fast-check";
import { schema } from "../codec/known-schema.ts";
import type { FieldSchema } from "../codec/schema.ts";

/** Deep enough for nested transactions. */
const maxDepth = 4;
const maxLength = 3;

/**
 * Generates encoder input for a message type, with a subset of its fields and at most one member of
 * each oneof.
 */
export function arbitraryMessage(type: string, depth = 0): fc.Arbitrary<Record<string, unknown>> {
  const fields = schema.messages[type] ?? [];
  const choices = new Map<string, FieldSchema[]>();
  const plain: Record<string, fc.Arbitrary<unknown>> = {};
  for (const field of fields) {
    if (field.kind === "message" && depth >= maxDepth) continue;
    if (field.oneof === undefined) plain[field.name] = arbitraryField(field, depth);
    else choices.set(field.oneof, [...(choices.get(field.oneof) ?? []), field]);
  }
  const oneofs = [...choices.values()].map((members) =>
    fc.option(
      fc.oneof(
        ...members.map((field) => single(field, depth).map((value) => ({ [field.name]: value }))),
      ),
      { nil: {} },
    ),
  );
  return fc
    .tuple(fc.record(plain, { requiredKeys: [] }), ...oneofs)
    .map((parts) => Object.assign({}, ...parts));
}

function arbitraryField(field: FieldSchema, depth: number): fc.Arbitrary<unknown> {
  const element = single(field, depth);
  if (field.label === "repeated") return fc.array(element, { maxLength });
  if (field.label !== "map") return element;
  const keys = field.keyType === "string" ? fc.string() : scalars[field.keyType ?? ""]?.map(String);
  if (keys === undefined) throw new Error(`${field.name}: no keys of ${field.keyType}`);
  return fc.dictionary(keys, element, { maxKeys: maxLength });
}

function single(field: FieldSchema, depth: number): fc.Arbitrary<unknown> {
  if (field.kind === "message") return arbitraryMessage(field.type, depth + 1);
  if (field.kind === "enum") {
    return fc.oneof(
      fc.constantFrom(...Object.keys(schema.enums[field.type] ?? {})),
      fc.integer({ min: -2, max: 9 }),
    );
  }
  const scalar = scalars[field.type];
  if (scalar === undefined) throw new Error(`${field.name}: ${field.type}`);
  return scalar;
}

const wide = (bounds: { readonly min: bigint; readonly max: bigint }) =>
  fc.oneof(
    fc.bigInt(bounds).map(String),
    fc.maxSafeNat(),
    fc.nat({ max: 300 }).map(String),
    fc.maxSafeNat().map(String),
  );
const int64 = wide({ min: -(2n ** 63n), max: 2n ** 63n - 1n });
const uint64 = wide({ min: 0n, max: 2n ** 64n - 1n });
const uint32 = fc.nat({ max: 2 ** 32 - 1 });

/**
 * Generators for scalars. The string "0" is excluded, because protobufjs mistakes it for a default
 * value.
 */
const scalars: Readonly<Record<string, fc.Arbitrary<unknown>>> = {
  bytes: fc.oneof(
    { weight: 8, arbitrary: fc.uint8Array({ maxLength: 20 }).map((bytes) => Buffer.from(bytes)) },
    fc.nat({ max: 20_000 }).map((size) => Buffer.alloc(size, 1)),
  ),
  string: fc.oneof(fc.string(), fc.string({ unit: "binary" })).filter((text) => text !== "0"),
  bool: fc.boolean(),
  int32: fc.integer(),
  sint32: fc.integer(),
  sfixed32: fc.integer(),
  uint32,
  fixed32: uint32,
  int64,
  sint64: int64,
  sfixed64: int64,
  uint64,
  fixed64: uint64,
  float: fc.float(),
  double: fc.double(),
};
