import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { runToEnd } from "../harness/child-process.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

test("fish completes commands, flags and values", needs(parts.fish), async () => {
  await using script = leaderlab(["completion", "fish"]);
  assert.equal((await script.ended).code, 0);
  using folder = temporaryFolder();
  const path = join(folder.path, "leaderlab.fish");
  writeFileSync(path, script.output);
  const completed = async (line: string) => {
    const ask = `source ${path}; complete --do-complete '${line}'`;
    const { output } = await runToEnd([parts.fish.program, "--no-config", "-c", ask], {
      cwd: folder.path,
    });
    return output.split("\n").map((row) => row.split("\t")[0]);
  };
  assert.deepEqual(await completed("leaderlab ser"), ["serve-lab"]);
  assert.deepEqual(await completed("leaderlab check --no"), ["--node", "--no-scenarios"]);
  assert.deepEqual(await completed("leaderlab check --format j"), ["json", "junit"]);
});
