import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { posixOnly } from "@leaderlab/files/testing";
import { createRunFolder, removeRunFolders } from "./create-run-folder.ts";
import { currentProcessIdentity, type ProcessIdentity } from "./process-identity.ts";

const before = process.env["TMPDIR"];
const place = mkdtempSync(join(tmpdir(), "run-folder-test-"));
process.env["TMPDIR"] = place;
after(() => {
  if (before === undefined) delete process.env["TMPDIR"];
  else process.env["TMPDIR"] = before;
  rmSync(place, { recursive: true });
});

const own = currentProcessIdentity();
/** The identity of a process that has just exited. */
const ended: ProcessIdentity = { ...own, pid: spawnSync("true").pid };

/** Creates a folder like one that a killed process leaves behind. */
function left(name: string, owner: unknown): string {
  const path = join(place, name);
  mkdirSync(path, { mode: 0o700 });
  writeFileSync(join(path, "tls.key"), "secret");
  if (owner !== undefined) writeFileSync(join(path, ".owner.json"), JSON.stringify(owner));
  return path;
}

test("a process that must end at once removes all its folders", () => {
  const folders = [createRunFolder("held"), createRunFolder("run")];
  rmSync(folders[0] as string, { recursive: true });
  removeRunFolders();
  assert.deepEqual(folders.map(existsSync), [false, false]);
});

test(
  "a run's folder is its user's alone, and what a killed process left is removed",
  posixOnly,
  () => {
    const gone = [left("leaderlab-a", ended), left("leaderlab-scenario-b", ended)];
    const folder = createRunFolder("held");
    assert.match(folder, /\/leaderlab-held-\w{6}$/);
    assert.deepEqual(gone.map(existsSync), [false, false]);
    createRunFolder();
    assert.ok(existsSync(folder), "this process has not ended");
  },
);

test("another process that has got the id of the killed one does not keep its folder", {
  skip: own.began === "" && "this system does not say when a process began",
}, () => {
  const folder = left("leaderlab-reused", { ...own, began: "1" });
  createRunFolder();
  assert.equal(existsSync(folder), false);
});

test("a folder that is not surely left by a run stays", () => {
  const elsewhere = left("mine", ended);
  symlinkSync(elsewhere, join(place, "leaderlab-link"));
  const kept = [
    elsewhere,
    left("leaderlab-notes", undefined),
    left("leaderlab-odd", { pid: "1" }),
    left("leaderlab-far", { ...ended, host: "another.example" }),
    left("leaderlab-container", { ...ended, pidSpace: "pid:[1]" }),
    left("other-prefix", ended),
  ];
  createRunFolder();
  for (const path of kept) assert.ok(existsSync(join(path, "tls.key")), path);
});

test(
  "a place that cannot be used is named, with the variable that names another one",
  posixOnly,
  () => {
    process.env["TMPDIR"] = join(place, "no", "where");
    assert.throws(
      () => createRunFolder(),
      /no\/where cannot be used: ENOENT.*set TMPDIR to use another/,
    );
    process.env["TMPDIR"] = place;
  },
);

test("a folder from before a reboot is removed, unless its owner's file cannot be trusted", {
  skip: posixOnly.skip || (own.boot === "" && "this system has no boot id"),
}, () => {
  const earlier = { ...own, boot: "earlier" };
  const shared = left("leaderlab-shared", earlier);
  chmodSync(shared, 0o720);
  const kept = [
    shared,
    left("leaderlab-unknown-boot", { ...own, boot: "" }),
    left("leaderlab-zero", { ...earlier, pid: 0 }),
    left("leaderlab-half", { ...earlier, pid: 1.5 }),
    left("leaderlab-number", { ...earlier, began: 1 }),
    left("leaderlab-large", { ...earlier, more: "x".repeat(4096) }),
  ];
  const gone = left("leaderlab-rebooted", { ...earlier, pid: 1 });
  createRunFolder();
  assert.deepEqual([gone, ...kept].filter(existsSync), kept);
});
