import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, parse } from "node:path";
import { type TestContext, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { lockForOwner } from "@leaderlab/files";
import { getLabId, getLabPaths } from "@leaderlab/lab-core/folder";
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
  mkdirSync(join(root, subfolder), { recursive: true });
  t.mock.method(process, "cwd", () => join(root, subfolder));
  return paths;
}

const [ownUrl, otherUrl] = ["http://127.0.0.1:1/", "http://127.0.0.1:2/"];
const labInfo = { format: "leaderlab lab", apiUrl: ownUrl, nodes: [] };
const ownLab = { dir: join("..", ".lab") };

/** What answers at the URL that a command would otherwise use. */
const rivals = {
  nothing: {},
  "a bare up": { pid: 1, dir: null },
  "another project's lab": { pid: 1, dir: "/other/.lab" },
  "a lab with another name": { pid: 1, dir: "/labs/drill" },
};
const variables = { unset: undefined, "the project's URL": ownUrl, "another URL": otherUrl };

/** The winner against each rival, in their order: `o` is the project's own lab, and `u` is the URL. */
const table = [
  ["running", "unset", "oooo"],
  ["stopped", "unset", "ouou"],
  ["running", "the project's URL", "ouuu"],
  ["stopped", "the project's URL", "ouuu"],
  ["running", "another URL", "uuuu"],
  ["stopped", "another URL", "uuuu"],
] as const;

for (const [state, variable, winners] of table)
  for (const [index, [rival, reply]] of Object.entries(rivals).entries())
    test(`the project's lab is ${state}, LEADERLAB_API is ${variable}, and ${rival} answers`, async (t) => {
      const { manifest, info } = enterProject(t, "src");
      writeFileSync(info, JSON.stringify({ ...labInfo, id: "0123456789ab" }));
      t.after(
        await interceptRequests(t.mock, (_, response) => response.end(JSON.stringify(reply))),
      );
      const lock =
        state === "running" ? await lockForOwner(manifest, { clock, timeoutMs: 1000 }) : undefined;
      t.after(() => lock?.release());
      const notices: string[] = [];
      const env = { LEADERLAB_API: variables[variable] };
      const terminal = { env, clock, err: (text: string) => void notices.push(text) };
      const isOwn = winners[index] === "o";
      const expected = isOwn ? ownLab : { api: env.LEADERLAB_API ?? defaultApi };
      assert.deepEqual(await locateLab({}, terminal), expected);
      assert.equal(notices.length, Number(!isOwn && variable !== "another URL"));
      assert.deepEqual(await locateLab({ dir: "x" }, terminal), { dir: "x" });
      assert.deepEqual(await locateLab({ api: "y" }, terminal), { api: "y" });
    });

/** Locates a lab with these variables, while `reply` is the status at every URL. */
async function locateWith(t: TestContext, env: Record<string, string>, reply: object = {}) {
  const restore = await interceptRequests(t.mock, (_, sent) => sent.end(JSON.stringify(reply)));
  return locateLab({}, { env, clock, err: assert.fail }).finally(restore);
}

const withId = (url: string, id: string) => `${url}lab-${id}/`;
const otherId = "0123456789ab";

test("a URL with the ID of the project's lab means that lab, whatever its port", async (t) => {
  const { dir, info } = enterProject(t, "src");
  writeFileSync(info, JSON.stringify(labInfo));
  assert.deepEqual(await locateWith(t, { LEADERLAB_API: withId(otherUrl, getLabId(dir)) }), ownLab);
  const api = withId(ownUrl, otherId);
  assert.deepEqual(await locateWith(t, { LEADERLAB_API: api }), { api });
});

test("the ID in LEADERLAB_LAB_URL counts only while LEADERLAB_API has the same address", async (t) => {
  enterProject(t, "src");
  const api = withId(ownUrl, otherId);
  const locate = (url: string) => locateWith(t, { LEADERLAB_API: url, LEADERLAB_LAB_URL: api });
  assert.deepEqual(await locate(ownUrl), { api });
  assert.deepEqual(await locate(otherUrl), { api: otherUrl });
});

test("the .env in a moved or copied project means the lab in that project", async (t) => {
  const original = { pid: 1, dir: tmpdir() };
  writeFileSync(enterProject(t, "src").info, JSON.stringify({ ...labInfo, id: otherId, pid: 1 }));
  for (const reply of [{}, original, { ...original, pid: 2 }]) {
    const env = { LEADERLAB_API: withId(ownUrl, otherId) };
    assert.deepEqual(await locateWith(t, env, reply), ownLab);
  }
});

test("a container that mounts a running lab's folder keeps the URL that it was given", async (t) => {
  const { dir, info, manifest } = enterProject(t, "src");
  const id = getLabId(dir);
  writeFileSync(info, JSON.stringify({ ...labInfo, id, pid: 1 }));
  const lock = await lockForOwner(manifest, { clock, timeoutMs: 1000 });
  t.after(() => lock?.release());
  for (const [api, reply] of [
    [withId("http://lab:5170/", id), { pid: 1, dir }],
    [withId(ownUrl, id), { pid: 1, dir: join(dir, "on-the-host") }],
  ] as const)
    assert.deepEqual(await locateWith(t, { LEADERLAB_API: api }, reply), { api });
});

test("without a project's lab, LEADERLAB_API comes before the default port", async (t) => {
  t.mock.method(process, "cwd", () => parse(tmpdir()).root);
  for (const api of [undefined, otherUrl]) {
    const terminal = { env: { LEADERLAB_API: api }, clock, err: assert.fail };
    assert.deepEqual(await locateLab({}, terminal), { api: api ?? defaultApi });
  }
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
