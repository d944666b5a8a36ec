import assert from "node:assert/strict";
import type { ChildProcess } from "node:child_process";
import { subscribe } from "node:diagnostics_channel";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { runTurbo } from "../../scripts/turbo.mjs";
import { temporaryFolder } from "../harness/temporary-folder.ts";

let turbo: ChildProcess | undefined;
subscribe("child_process", (message) => {
  turbo = (message as { process: ChildProcess }).process;
});

/** Runs `code` as a project's build, and returns the exit code. turbo gets SIGTERM if it prints "ready". */
async function build(code: string, script = "build"): Promise<number> {
  using folder = temporaryFolder();
  const files = {
    "package.json": {
      name: "app",
      packageManager: "npm@11.0.0",
      scripts: { [script]: "node build.js" },
    },
    "package-lock.json": { lockfileVersion: 3, packages: {} },
    "turbo.json": { tasks: { build: { cache: false } } },
  };
  for (const [name, value] of Object.entries(files))
    writeFileSync(join(folder.path, name), JSON.stringify(value));
  writeFileSync(join(folder.path, "build.js"), `const net = require("node:net"); ${code}`);
  return await runTurbo(["run", "build", `--cwd=${folder.path}`], (line) => {
    if (line.endsWith("ready")) turbo?.kill("SIGTERM");
  });
}

test("a build that passes exits with 0, and one that fails does not", async () => {
  assert.equal(await build(""), 0);
  assert.notEqual(await build("process.exit(1)"), 0);
});

test("a run in which no package has the task does not count as done", async () => {
  assert.notEqual(await build("", "other"), 0);
});

test("an interrupted build does not count as done", async () => {
  assert.notEqual(
    await build('console.log("ready"); net.createServer().listen(0, "127.0.0.1");'),
    0,
  );
});
