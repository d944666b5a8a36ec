import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { runToEnd } from "../harness/child-process.ts";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { needs, parts } from "../harness/required-part.ts";
import { root } from "../tidy/source-files.ts";

const page = readFileSync(join(root, "docs/guides/check.md"), "utf8");

for (const [command, expected] of [
  ["check chart", 1],
  ["check chart --set podManagementPolicy=Parallel", 0],
] as const) {
  test(`${command} prints the report that its guide shows`, needs(parts.helm), async () => {
    const rest = page.split(`leaderlab ${command}\n`)[1] ?? "";
    const shown = /\n\n```\n(.*?)\n```/s.exec(rest)?.[1] ?? assert.fail("no report is shown");
    const { code, output } = await runToEnd(
      [process.execPath, leaderlabBin, ...command.split(" ")],
      { cwd: join(root, "examples", "check") },
    );
    assert.equal(code, expected, output);
    for (const part of shown.split(/[\n…]/))
      assert.ok(output.includes(part), `${part}\nis not in\n${output}`);
  });
}
