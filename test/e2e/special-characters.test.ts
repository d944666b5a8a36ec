/** Gives commands folders and passwords that a shell or a terminal would interpret. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { runToEnd } from "../harness/child-process.ts";
import { leaderlab, leaderlabBin } from "../harness/leaderlab.ts";
import { freePortFlags } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

test("no command prints a terminal escape from its arguments", async () => {
  using folder = temporaryFolder();
  const text = "a\x1b[2Jb";
  for (const args of [
    ["lncli", "--dir", text, "getinfo"],
    ["lncli", `--${text}`, `--lnddir=${folder.path}`],
    ["bitcoin-cli", "--dir", text, "getblockcount"],
    ["lnd", `--${text}`],
    ["etcd", `--${text}`],
  ]) {
    const { output } = await runToEnd([process.execPath, leaderlabBin, ...args], {
      cwd: folder.path,
    });
    assert.ok(output.includes("2Jb") && !output.includes("\x1b"), `${args[0]}: ${output}`);
  }
});

test("up warns of a value that Node would misread in .env, without printing it", async () => {
  using folder = temporaryFolder();
  const flags = [`--dir=${join(folder.path, "O'Brien")}`, "--bitcoind-auth=user:it's$ecret"];
  await using up = leaderlab(["up", "--json", ...flags, ...freePortFlags]);
  assert.match(await up.line(/will misread/), /misread BITCOIND_RPC_PASSWORD in .*--bitcoind-auth/);
  await up.line(/"kind":"ready"/);
  assert.doesNotMatch(up.output, /ecret/);
});
