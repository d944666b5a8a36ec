import assert from "node:assert/strict";
import { test } from "node:test";
import { findHelpers, listChangedExamples } from "./released-examples.ts";

test("an example's helpers include a program that it starts by its bare name", () => {
  const files = [
    { path: "examples/adapter.mjs", text: 'spawn(new URL("wallet.mjs", import.meta.url));' },
    { path: "examples/wallet.mjs", text: "" },
    { path: "examples/let.mjs", text: "" },
  ];
  assert.deepEqual(findHelpers('import "./adapter.mjs";', files), files.slice(0, 2));
});

test("a released example counts as changed once it or one of its helpers differs", () => {
  const example = { path: "examples/shop.test.js", text: 'import "./app.mjs";' };
  const helper = { path: "examples/app.mjs", text: "" };
  const released = [example, helper];
  for (const [current, expected] of [
    [released, []],
    [[{ ...example, text: `${example.text}\n` }, helper], [example.path]],
    [[example, { ...helper, text: "\n" }], [example.path]],
    [[], [example.path]],
  ] as const) {
    const changed = listChangedExamples(released, current).map(({ name }) => name);
    assert.deepEqual(changed, expected);
  }
});
