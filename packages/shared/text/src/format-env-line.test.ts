import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { parseEnv } from "node:util";
import { formatEnvLine, needsEnvEscapes } from "./format-env-line.ts";

const readInShell = (line: string) =>
  execFileSync("sh", ["-c", `${line}\nprintf %s "$A"`], { encoding: "utf8" });

test("sh reads every value, and Node reads exactly those that need no escapes", {
  skip: process.platform === "win32",
}, () => {
  for (const start of ["a", "it's"])
    for (const end of ["", " #1", "$HOME", "\\n", "\\", '"', "`id`"]) {
      const value = start + end;
      const line = formatEnvLine("A", value);
      assert.equal(readInShell(line), value);
      assert.equal({ ...parseEnv(line) }["A"] !== value, needsEnvEscapes("A", value), line);
    }
});

test("a Windows path gets forward slashes only if it has an apostrophe", () => {
  for (const [path, expected] of [
    [String.raw`C:\O'Brien\nodes`, "C:/O'Brien/nodes"],
    [String.raw`\\server\O'Brien\nodes`, "//server/O'Brien/nodes"],
    [String.raw`C:\Smith\nodes`, String.raw`C:\Smith\nodes`],
  ] as const) {
    assert.deepEqual({ ...parseEnv(formatEnvLine("A_PATH", path)) }, { A_PATH: expected });
    assert.equal(needsEnvEscapes("A_PATH", path), false);
  }
});
