import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { renderRules } from "../scripts/write-rules.ts";

test("docs/reference/rules.md matches the table of rules", () => {
  const page = readFileSync(new URL("../docs/reference/rules.md", import.meta.url), "utf8");
  assert.equal(page, renderRules(), "docs/reference/rules.md is stale: run npm run gen");
});
