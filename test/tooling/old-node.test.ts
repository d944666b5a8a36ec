import assert from "node:assert/strict";
import { test } from "node:test";
import { runToEnd } from "../harness/child-process.ts";
import { root } from "../tidy/source-files.ts";

const posesAsOldNode = `--import=data:text/javascript,Object.defineProperty(process.versions, "node", { value: "24.21.0" })`;

for (const script of ["apps/cli/bin/leaderlab.js", "scripts/start.mjs"]) {
  test(`${script} tells an older Node which version it needs`, async () => {
    const command = [process.execPath, posesAsOldNode, script, "--help"] as const;
    const { code, output } = await runToEnd(command, { cwd: root });
    assert.match(output, /^leaderlab needs Node 26 or newer, but this is Node 24\.21\.0\./);
    assert.equal(code, 1);
  });
}
