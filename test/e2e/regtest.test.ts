import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { RunningLab } from "../harness/running-lab.ts";

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const page = read("docs/guides/regtest.md");
const blocks = [...page.matchAll(/```sh\n(.*?)```/gs)].map(([, text = ""]) => text);
const findBlock = (text: string) =>
  blocks.find((block) => block.includes(text)) ?? assert.fail(`the guide has no ${text}`);
const upLine = findBlock("leaderlab up");
const curlScript = findBlock("curl");
const setUpScript = read("examples/develop/regtest-setup.sh");
const program = fileURLToPath(new URL("../../apps/cli/bin/leaderlab.js", import.meta.url));

test("the guide's scripts run on the guide's lab, and its wallet survives kill -9", async (context) => {
  const folder = mkdtempSync(join(tmpdir(), "regtest-"));
  context.after(() => rmSync(folder, { recursive: true, force: true }));
  const bin = join(folder, "bin");
  mkdirSync(bin);
  writeFileSync(
    join(bin, "leaderlab"),
    `#!/bin/sh\nexec "${process.execPath}" "${program}" "$@"\n`,
    { mode: 0o755 },
  );
  const sh = (script: string) => {
    const env = {
      ...process.env,
      PATH: bin + delimiter + process.env["PATH"],
      no_proxy: "127.0.0.1",
    };
    const { status, stdout, stderr } = spawnSync("sh", ["-c", script], {
      cwd: folder,
      env,
      encoding: "utf8",
      timeout: 120_000,
    });
    assert.equal(status, 0, stderr);
    return stdout.trimEnd();
  };
  const flags = upLine.trim().replace("leaderlab up --dir .regtest --detach ", "").split(" ");
  const dir = join(folder, ".regtest");
  const readBalance = "leaderlab bitcoin-cli --dir .regtest getbalance";
  let balance: string;
  {
    await using lab = await RunningLab.start(dir, ...flags);
    assert.equal(sh(setUpScript).split("\n").at(-1), /```json\n(.*)\n/.exec(page)?.[1]);
    const { block_height } = await lab.node("bob").getInfo();
    assert.deepEqual(JSON.parse(sh(curlScript)), { result: block_height, error: null, id: 1 });
    balance = sh(readBalance);
    assert.ok(Number(balance) > 300, balance);
  }
  await using _reopened = await RunningLab.start(dir);
  sh("leaderlab bitcoin-cli --dir .regtest -rpcuser=polar -rpcpassword=secret loadwallet miner");
  assert.equal(sh(readBalance), balance);
  assert.match(
    sh("set -a; . .regtest/.env; leaderlab bitcoin-cli estimatesmartfee 6"),
    /"feerate": 0.00025000/,
  );
});
