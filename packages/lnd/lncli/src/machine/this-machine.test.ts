import assert from "node:assert/strict";
import { truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { runAt } from "../testing/fake-terminal.ts";
import { temporaryFolder } from "../testing/simulated-node.ts";

test("an oversized certificate or macaroon file is an error", async () => {
  using folder = temporaryFolder();
  const path = join(folder.path, "huge");
  writeFileSync(path, "");
  truncateSync(path, 65 * 1024 * 1024);
  for (const argv of [
    [`--tlscertpath=${path}`, "state"],
    ["printmacaroon", `--macaroon_file=${path}`],
  ]) {
    const { ending, stderr } = await runAt(argv, { env: { HOME: folder.path } });
    assert.equal(ending.code, 1);
    assert.match(stderr, /huge: too large/);
  }
});
