import assert from "node:assert/strict";
import { test } from "node:test";
import { findHelpers } from "./old-examples.ts";

test("an example's helpers include a program that it starts by its bare name", () => {
  const files = [
    { path: "examples/adapter.mjs", text: 'spawn(new URL("wallet.mjs", import.meta.url));' },
    { path: "examples/wallet.mjs", text: "" },
    { path: "examples/let.mjs", text: "" },
  ];
  assert.deepEqual(findHelpers('import "./adapter.mjs";', files), files.slice(0, 2));
});
