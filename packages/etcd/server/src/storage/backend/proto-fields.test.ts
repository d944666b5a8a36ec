import assert from "node:assert/strict";
import { test } from "node:test";
import {
  decodeFields,
  encodeFields,
  getBytes,
  getRepeatedBytes,
  getVarint,
} from "./proto-fields.ts";

test("fields are written and read in their order, numbers as 64 bits", () => {
  const message = encodeFields([
    [1, -1n],
    [2, Buffer.from("a")],
    [2, Buffer.from("b")],
    [3, 300n],
  ]);
  assert.equal(message.toString("hex"), "08ffffffffffffffffff0112016112016218ac02");
  const fields = decodeFields(message);
  assert.equal(getVarint(fields, 1), 2n ** 64n - 1n);
  assert.equal(getVarint(fields, 3), 300n);
  assert.equal(getVarint(fields, 9), 0n);
  assert.deepEqual(
    getRepeatedBytes(fields, 2).map((bytes) => Buffer.from(bytes).toString()),
    ["a", "b"],
  );
  assert.equal(Buffer.from(getBytes(fields, 2)).toString(), "b");
  assert.equal(getBytes(fields, 9).length, 0);
});

test("a truncated message is refused", () => {
  for (const hex of ["08", "0aff", "0a0161ff", "0a056162", "0d00000000"]) {
    assert.throws(() => decodeFields(Buffer.from(hex, "hex")), /protobuf/);
  }
});
