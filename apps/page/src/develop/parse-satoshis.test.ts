import assert from "node:assert/strict";
import { test } from "node:test";
import { parseSatoshis } from "./parse-satoshis.ts";

test("an amount may have thousands separators, and anything else is refused with an example", () => {
  const amounts = [" 5,000 ", "1 000 000", "1_000", "7", ""];
  assert.deepEqual(
    amounts.map((text) => parseSatoshis(text)),
    [5000, 1_000_000, 1000, 7, undefined],
  );
  for (const text of ["1.5", "1,5", "-1", "1e3", "five"]) {
    assert.throws(() => parseSatoshis(text), /in whole satoshis, such as 250,000/, text);
  }
  assert.throws(() => parseSatoshis("9".repeat(20)), /Enter a smaller amount/);
});
