import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { runAt } from "../testing/fake-terminal.ts";

test("the help names the parts of a folder's report, including routes and what a cluster survives", async () => {
  const folder = new URL("../../../../test/data/routes/kubernetes-haproxy", import.meta.url);
  const { stdout } = await runAt(["check", "--lint-only", fileURLToPath(folder)]);
  assert.match(stdout, /^clients → /m);
  assert.match(stdout, /^Does .* survive/m);
  const help = (await runAt(["check", "--help"])).stdout.replaceAll(/\s+/g, " ");
  assert.match(help, /FOLDER[^.]* how clients reach[^.]* survives[^.]* findings/);
});
