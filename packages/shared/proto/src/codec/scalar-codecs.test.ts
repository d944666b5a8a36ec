import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import protobuf from "protobufjs";
import { withoutDefaults } from "../loader/canonical.ts";
import { arbitraryMessage } from "../testing/arbitrary-messages.ts";
import { addSchema } from "./known-schema.ts";
import { scalarCodecs } from "./scalar-codecs.ts";
import type { FieldSchema, Schema } from "./schema.ts";
import { createSchemaCodecs } from "./schema-codec.ts";

const types = Object.keys(scalarCodecs);

/** A message with a field and a list of each type. */
const fields: readonly FieldSchema[] = types.flatMap((type, index) => [
  { name: `one_${type}`, number: index + 1, kind: "scalar", type },
  { name: `many_${type}`, number: index + 101, kind: "scalar", type, label: "repeated" },
]);
const schema: Schema = { enums: {}, messages: { "test.Scalars": fields }, services: {} };
addSchema(schema);

const { encode, decode } = createSchemaCodecs(schema)("test.Scalars");
const lines = fields.map(
  ({ name, number, type, label = "" }) => `${label} ${type} ${name} = ${number};`,
);
const source = `syntax = "proto3"; package test; message Scalars { ${lines.join("\n")} }`;
const theirs = protobuf
  .parse(source, { keepCase: true })
  .root.resolveAll()
  .lookupType("test.Scalars");

function encodeTheirs(message: object): Buffer {
  const canonical = withoutDefaults(message, "test.Scalars");
  return Buffer.from(theirs.encode(theirs.fromObject(canonical)).finish());
}

test("every scalar type of protobuf is encoded and decoded exactly as by protobufjs", async () => {
  await fc.assert(
    fc.property(arbitraryMessage("test.Scalars"), (message) => {
      const bytes = encode(message);
      assert.equal(bytes.toString("hex"), encodeTheirs(message).toString("hex"));
      const options = { longs: String, defaults: true };
      assert.deepEqual(decode(bytes), theirs.toObject(theirs.decode(bytes), options));
    }),
    { numRuns: 300 },
  );
});

test("a number that does not fit its type is truncated as by protobufjs", async () => {
  const numbers = fc.oneof(fc.double(), fc.integer().map(String), fc.constantFrom("1.5", "x"));
  const integers = fields.filter(({ type, label }) => /int|fixed/.test(type) && label);
  await fc.assert(
    fc.property(fc.constantFrom(...integers), fc.array(numbers), ({ name }, values) => {
      const message = { [name]: values };
      assert.equal(encode(message).toString("hex"), encodeTheirs(message).toString("hex"), name);
    }),
    { numRuns: 2000 },
  );
});
