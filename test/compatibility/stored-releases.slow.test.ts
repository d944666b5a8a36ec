// Opens labs that name no version of lnd, and so ran the default of their release.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { RunningLab } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { storedPath } from "./older-versions.ts";
import { dropNewFields, RestClient, storedRequests } from "./stored-answers.ts";

test("a lab of 1.0.0 stays on lnd 0.21.8, and keeps its invoices when it moves to 0.22", async () => {
  using folder = temporaryFolder();
  execFileSync("tar", ["xzf", storedPath("1.0.0", "killed.tar.gz"), "-C", folder.path]);
  const answers = JSON.parse(readFileSync(join(folder.path, "killed-answers.json"), "utf8"));
  const stored = answers["lnd-1 ListInvoices"];
  for (const [flags, expected] of [
    [[], "0.21.8"],
    [["--lnd-version=0.22"], "0.22.0"],
    [[], "0.22.0"],
  ] as const) {
    await using lab = await RunningLab.start(
      join(folder.path, "killed"),
      "--bitcoind-port=0",
      ...flags,
    );
    const lnd = new RestClient(lab.info.nodes[0] ?? assert.fail());
    assert.equal((await lnd.call("/v1/getinfo")).version.split("-")[0], expected);
    assert.deepEqual(dropNewFields(await lnd.call("/v1/invoices"), stored), stored);
  }
});

test("a lab of 2.0.0 keeps its offer, its released payments and a reorganized deposit", async () => {
  using folder = temporaryFolder();
  execFileSync("tar", ["xzf", storedPath("2.0.0", "killed.tar.gz"), "-C", folder.path]);
  const answers = JSON.parse(readFileSync(join(folder.path, "killed-answers.json"), "utf8"));
  await using lab = await RunningLab.start(join(folder.path, "killed"), "--bitcoind-port=0");
  const lnd = new RestClient(lab.info.nodes[0] ?? assert.fail());
  assert.match((await lnd.call("/v1/getinfo")).version, /^0\.22\.0-/);
  for (const [name, stored] of Object.entries(answers)) {
    const reply = await lnd.call(...(storedRequests[name] ?? assert.fail(name)));
    assert.deepEqual(dropNewFields(reply, stored), stored, name);
  }
});
