import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { recommendedReleases } from "@leaderlab/lnd-timing";
import { runToEnd } from "../harness/child-process.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

const lnd = `v${recommendedReleases.lnd}-beta`;
const etcd = `v${recommendedReleases.etcd}`;
const script = join(root, "scripts/check-releases.ts");

/** Runs the script with git redirected to local repositories that have these tags. */
async function checkTags(repositories: Readonly<Record<string, readonly string[]>>) {
  using folder = temporaryFolder();
  for (const [name, tags] of Object.entries(repositories)) {
    const path = join(folder.path, name);
    const git = (...args: string[]) => execFileSync("git", args, { stdio: "ignore" });
    git("init", path);
    const identity = ["-c", "user.name=test", "-c", "user.email=test@example.com"];
    git("-C", path, ...identity, "commit", "--allow-empty", "--no-gpg-sign", "--message=a");
    for (const tag of tags) git("-C", path, "update-ref", `refs/tags/${tag}`, "HEAD");
  }
  const env = {
    GIT_CONFIG_COUNT: "1",
    GIT_CONFIG_KEY_0: `url.${folder.path}/.insteadOf`,
    GIT_CONFIG_VALUE_0: "https://github.com/",
  };
  return await runToEnd([process.execPath, script], { env });
}

const checkBoth = (lndTags: readonly string[], etcdTags: readonly string[]) =>
  checkTags({ "lightningnetwork/lnd": lndTags, "etcd-io/etcd": etcdTags });

test("older releases, release candidates and the tags of modules are not newer releases", async () => {
  const { code, output } = await checkBoth(
    [lnd, "v0.9.9-beta", "v0.99.0-beta.rc1", "kvdb/v1.4.16"],
    [etcd, "v3.4.99", "v3.99.0-rc.0", "client/v3.99.0"],
  );
  assert.equal(code, 0, output);
});

test("a newer release of either program fails, and is compared by its numbers", async () => {
  const [newerLnd, newerEtcd] = [lnd.replace(/\d+-/, "100-"), etcd.replace(/\.\d+\./, ".100.")];
  const { code, output } = await checkBoth([lnd, newerLnd], [etcd, newerEtcd]);
  assert.equal(code, 1);
  assert.match(output, /recommend lnd .* is 0\.\d+\.100\. Follow.*recommend etcd .* is 3\.100\./s);
});

test("a recommendation that has no tag fails too", async () => {
  const { code, output } = await checkBoth([lnd], []);
  assert.equal(code, 1);
  assert.match(output, /recommend etcd .* is unknown/);
});

test("a repository that cannot be read gives no verdict", async () => {
  const { code, output } = await checkTags({});
  assert.equal(code, 2);
  assert.match(output, /^Could not list the tags of \S+\/lnd\./);
});

test("the nightly workflow runs the comparison", () => {
  const workflow = readFileSync(join(root, ".github/workflows/nightly.yml"), "utf8");
  assert.match(workflow, /- run: npm run check-releases$/m);
});
