import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { readApiHistory, withRelease } from "../scripts/api-history.ts";
import { readSurface } from "../scripts/read-surface.ts";

test("the .proto files have everything that a release in the history has", () => {
  const ours = readSurface(fileURLToPath(new URL("../protos/lnd", import.meta.url)));
  const missing = [...readApiHistory().rows]
    .filter(([key, cells]) => !ours.has(key) && cells.slice(0, -1).some((cell) => cell !== "-"))
    .map(([key]) => key);
  assert.deepEqual(missing, []);
});

test("a new minor version gets a column before master, and a new patch replaces its column", () => {
  const ours = new Map(Object.entries({ kept: "yes", gone: "yes" }));
  const theirs = new Map(Object.entries({ kept: "yes", added: "yes" }));
  const history = { releases: ["0.21.0", "master"], rows: new Map() };
  const { releases, rows } = withRelease(history, "0.22.0", { theirs, ours });
  assert.deepEqual(releases, ["0.21.0", "0.22.0", "master"]);
  assert.deepEqual(Object.fromEntries(rows), {
    added: ["-", "yes", "-"],
    gone: ["yes", "-", "yes"],
  });
  assert.deepEqual(withRelease(history, "0.21.3", { theirs, ours }).releases, ["0.21.3", "master"]);
});
