import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { root } from "../tidy/source-files.ts";
import { listNames, readSurface, surfacePath } from "./documented-surface.ts";

test("every value, command, flag and route that the latest release documents still exists", async () => {
  const released = JSON.parse(readFileSync(join(root, surfacePath), "utf8"));
  const current = new Set(listNames(await readSurface()));
  const missing = listNames(released).filter((name) => !current.has(name));
  assert.ok(
    missing.length === 0,
    `These names of ${released.version} are gone:\n${missing.join("\n")}\n` +
      `Restore them. If users gain from the removal, add an upgrade step to CHANGELOG.md, and delete them from ${surfacePath}.`,
  );
});
