import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { runToEnd } from "../harness/child-process.ts";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { needs, parts } from "../harness/required-part.ts";
import { root } from "../tidy/source-files.ts";

test(
  "the example chart gets the report that docs/guides/check.md shows",
  needs(parts.helm),
  async () => {
    const page = readFileSync(join(root, "docs/guides/check.md"), "utf8");
    const shown =
      /^```\n(clients → .*?)\n```/ms.exec(page)?.[1] ?? assert.fail("no report is shown");
    const { code, output } = await runToEnd([process.execPath, leaderlabBin, "check", "chart"], {
      cwd: join(root, "examples", "check"),
    });
    assert.equal(code, 1, output);
    for (const part of shown.split(/[\n…]/))
      assert.ok(output.includes(part), `${part}\nis not in\n${output}`);
  },
);
