import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { type TestContext, test } from "node:test";
import { requirePosix } from "./platform.ts";
import { findProgram, getInstallHint } from "./programs.ts";

function imitate(t: TestContext, platform: NodeJS.Platform): void {
  const original = process.platform;
  Object.defineProperty(process, "platform", { value: platform });
  t.after(() => Object.defineProperty(process, "platform", { value: original }));
}

test("a program is the first executable file of its name, with .exe on Windows", (t) => {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-programs-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const [first, second] = [join(folder, "a"), join(folder, "b")];
  for (const path of [join(first, "jq"), second]) mkdirSync(path, { recursive: true });
  for (const name of ["jq", "jq.exe"]) writeFileSync(join(second, name), "", { mode: 0o755 });
  const searchPath = ["", first, second].join(delimiter);
  imitate(t, "darwin");
  assert.equal(findProgram("jq", searchPath), join(second, "jq"));
  assert.equal(findProgram("curl", searchPath), undefined);
  Object.defineProperty(process, "platform", { value: "win32" });
  assert.equal(findProgram("jq", [first, second]), join(second, "jq.exe"));
});

test("a Mac is told to use Homebrew, with Homebrew's package names", (t) => {
  imitate(t, "darwin");
  assert.deepEqual(["jq", "netcat", "timeout", "busybox"].map(getInstallHint), [
    "brew install jq",
    "brew install netcat",
    "brew install coreutils",
    "busybox is not available for this system; use Linux",
  ]);
  assert.doesNotThrow(() => requirePosix("a race"));
});

test("Windows is pointed to WSL", (t) => {
  imitate(t, "win32");
  assert.match(getInstallHint("jq"), /in WSL/);
  assert.throws(() => requirePosix("a race", "Try this."), {
    name: "UnsupportedPlatformError",
    message: /^a race does not work on native Windows\. Try this\. Run leaderlab in WSL/,
  });
});
