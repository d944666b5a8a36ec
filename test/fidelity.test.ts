import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fidelityPages } from "../scripts/write-fidelity.ts";

for (const [page, render] of Object.entries(fidelityPages)) {
  test(`${page} matches the code`, async () => {
    const text = readFileSync(new URL(`../${page}`, import.meta.url), "utf8");
    assert.equal(text, await render(), `${page} is stale: run npm run gen`);
  });
}
