/** Holds every file that users copy, and every instruction to install lnd, to the recommended releases. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { recommendedReleases } from "@leaderlab/lnd-timing";
import { projectFiles } from "./tidy/source-files.ts";

const release = String.raw`(\d+\.\d+\.\d+)`;
/** An instruction starts with its verb. A report of a run, as in "We ran lnd 0.21.2", does not. */
const instruction = String.raw`\b(?:Install|Move|Run|Start|Upgrade|Use)\b(?:(?!\. ).)*?`;
const patterns = [
  ["lnd", new RegExp(`lightninglabs/lnd:v${release}`, "g")],
  ["lnd", new RegExp(`${instruction}\\blnd ${release}`, "g")],
  ["etcd", new RegExp(`/etcd:v${release}`, "g")],
] as const;

function listReleases(text: string) {
  return patterns.flatMap(([program, pattern]) =>
    Array.from(text.matchAll(pattern), ([, found]) => ({ program, found })),
  );
}

test("images and instructions name a release, and reports of runs do not", () => {
  const text = `FROM lightninglabs/lnd:v0.1.1-beta
COPY --from=quay.io/coreos/etcd:v3.0.3 /a /b
2. Upgrade every node to lnd 0.1.2 first.
Run it once. We ran lnd 0.1.4.`;
  assert.deepEqual(
    listReleases(text).map(({ found }) => found),
    ["0.1.1", "0.1.2", "3.0.3"],
  );
});

test("the examples and the manual deploy only the recommended releases", () => {
  const outdated = projectFiles()
    .filter(({ path }) => /^(README\.md|docs\/|examples\/|apps\/page\/)/.test(path))
    .filter(({ path }) => !path.endsWith(".test.ts"))
    .flatMap(({ path, text }) =>
      listReleases(text)
        .filter(({ program, found }) => found !== recommendedReleases[program])
        .map(({ program, found }) => `${path}: ${program} ${found}`),
    );
  assert.deepEqual(outdated, []);
});

test("the watchdog is tested with the recommended etcd", () => {
  const pins = projectFiles().filter(({ path }) => /^test\/parts\/etcd-.*\/go\.mod$/.test(path));
  assert.ok(pins.some(({ text }) => text.includes(`/etcdctl/v3 v${recommendedReleases.etcd}`)));
});
