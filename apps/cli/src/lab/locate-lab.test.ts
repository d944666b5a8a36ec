import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { lockForOwner } from "@leaderlab/files";
import { getLabPaths } from "@leaderlab/lab/folder";
import { interceptRequests } from "../testing/fake-lab.ts";
import { defaultApi } from "./lab-api.ts";
import { findProjectLab, locateLab } from "./locate-lab.ts";

const clock = createRealClock();

/** Creates a project with a `.lab`, and makes one of its subfolders the working directory. */
function enterProject(t: TestContext, subfolder: string) {
  const root = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
  t.after(() => rmSync(root, { recursive: true }));
  const paths = getLabPaths(join(root, ".lab"));
  mkdirSync(paths.state, { recursive: true });
  writeFileSync(paths.manifest, "");
  t.mock.method(process, "cwd", () => join(root, subfolder));
  return paths;
}

const atDefaultUrl = {
  nothing: {},
  "a bare up": { pid: 1, dir: null },
  "another project's lab": { pid: 1, dir: "/other/.lab" },
  "a lab with another name": { pid: 1, dir: "/labs/drill" },
};
const [own, other] = [{ dir: join("..", ".lab") }, { api: defaultApi }];

for (const [state, rival, expected, notice] of [
  ["running", "nothing", own, /^$/],
  ["stopped", "nothing", own, /^$/],
  ["running", "a bare up", other, /using the lab at http/],
  ["stopped", "a bare up", other, /^$/],
  ["running", "another project's lab", own, /^$/],
  ["stopped", "another project's lab", own, /^$/],
  ["stopped", "a lab with another name", other, /using the lab in \/labs\/drill/],
] as const) {
  test(`a project's ${state} lab ${expected === own ? "wins" : "yields"} with ${rival} at the default URL`, async (t) => {
    const { manifest } = enterProject(t, "src");
    const reply = JSON.stringify(atDefaultUrl[rival]);
    t.after(await interceptRequests(t.mock, (_, response) => response.end(reply)));
    const lock =
      state === "running" ? await lockForOwner(manifest, { clock, timeoutMs: 1000 }) : undefined;
    const notices: string[] = [];
    const location = await locateLab({}, { env: {}, clock, err: (text) => notices.push(text) });
    lock?.release();
    assert.deepEqual(location, expected);
    assert.match(notices.join(""), notice);
  });
}

test("flags come before LEADERLAB_API, and that comes before the project's lab", async (t) => {
  enterProject(t, ".");
  const api = "http://127.0.0.1:1";
  const terminal = { env: { LEADERLAB_API: api }, clock, err: assert.fail };
  assert.deepEqual(await locateLab({}, terminal), { api });
  assert.deepEqual(await locateLab({ dir: "x" }, terminal), { dir: "x" });
  assert.deepEqual(await locateLab(other, terminal), other);
});

test("a lab is found from inside its folder, unless it belongs to another user", (t) => {
  enterProject(t, ".lab/logs");
  assert.equal(findProjectLab(), "..");
  if (process.getuid === undefined) return;
  const otherUid = process.getuid() + 1;
  t.mock.method(process as { getuid(): number }, "getuid", () => otherUid);
  assert.equal(findProjectLab(), undefined);
});

test("a running lab that has lost its lab.json is reached at the default URL", async (t) => {
  const { dir, manifest } = enterProject(t, ".");
  const reply = JSON.stringify({ pid: 1, dir });
  t.after(await interceptRequests(t.mock, (_, response) => response.end(reply)));
  const lock = await lockForOwner(manifest, { clock, timeoutMs: 1000 });
  const location = await locateLab({}, { env: {}, clock, err: assert.fail });
  lock?.release();
  assert.deepEqual(location, { api: defaultApi });
});
