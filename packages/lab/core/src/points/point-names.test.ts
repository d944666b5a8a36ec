import assert from "node:assert/strict";
import { test } from "node:test";
import { parsePoint } from "./point-names.ts";

test("a point's name has a kind, and may have a method, a state and a number", () => {
  const parse = (name: string) => Object.values(parsePoint(name)).filter(Boolean);
  assert.deepEqual(parse("unpaid#12"), ["unpaid", 12]);
  assert.deepEqual(parse("before:SendCoins"), ["before", "SendCoins", 1]);
  assert.deepEqual(parse("lost:LookupInvoiceV2:SETTLED#2"), [
    "lost",
    "LookupInvoiceV2",
    "SETTLED",
    2,
  ]);
});
