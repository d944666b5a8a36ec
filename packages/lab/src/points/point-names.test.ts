import assert from "node:assert/strict";
import { test } from "node:test";
import { checkPoint, parsePoint } from "./point-names.ts";

test("a point's name has a kind, and may have a method, a state and a number", () => {
  const parse = (name: string) => Object.values(parsePoint(name)).filter(Boolean);
  assert.deepEqual(parse("unpaid#12"), ["unpaid"]);
  assert.deepEqual(parse("before:SendCoins"), ["before", "SendCoins"]);
  assert.deepEqual(parse("lost:LookupInvoiceV2:SETTLED#2"), ["lost", "LookupInvoiceV2", "SETTLED"]);
});

test("a point that no app can reach is refused with a hint", () => {
  for (const [name, message] of [
    ["", /Use unpaid/],
    ["unpaid#1", /append #2/],
    ["before:SendCoins:OPEN", /not a point/],
    ["lost:sendcoins", /Did you mean SendCoins/],
    ["lost:LookupInvoice:CANCELLED", /Did you mean CANCELED/],
    ["lost:GetState", /needs a macaroon/],
    ["before:LookupInvoiceV2", /only reads/],
  ] as const) {
    assert.throws(() => checkPoint(name), { code: "LAB_INVALID_ARGUMENT", message });
  }
});
