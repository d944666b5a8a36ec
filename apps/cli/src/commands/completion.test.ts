import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { runAt } from "../testing/fake-terminal.ts";

const hasBash = process.platform !== "win32" && spawnSync("bash", ["--version"]).status === 0;
const needsBash = { skip: !hasBash && "bash is not installed" };

test("the script completes commands, flags and values in bash", needsBash, async () => {
  const { stdout, ending } = await runAt(["completion"]);
  assert.deepEqual(ending, { code: 0 });
  const completed = (...words: readonly string[]) => {
    const typed = words.map((word) => `'${word}'`).join(" ");
    const ask = `COMP_WORDS=(${typed}); COMP_CWORD=${words.length - 1}; _leaderlab; echo "\${COMPREPLY[*]}"`;
    return spawnSync("bash", ["-c", `${stdout}\n${ask}`], { encoding: "utf8" }).stdout.trim();
  };
  assert.equal(completed("leaderlab", "se"), "settle-invoice set-node set-fee-rate serve-lab");
  assert.equal(completed("leaderlab", "check", "--no"), "--node --no-scenarios");
  assert.equal(completed("leaderlab", "check", "--format", "j"), "json junit");
  assert.equal(completed("leaderlab", "fault", "blackhole", "--li"), "--link");
});
