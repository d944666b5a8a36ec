import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { createFakeTerminal } from "@leaderlab/lncli/testing";
import { runCommand } from "../run-command.ts";
import { readRealOptions } from "./real-options.ts";

const errors = {
  "killed-leader --real": /lnd is not on PATH\. Install it, or pass its path with --lnd\./,
  "killed-leader --real --lnd ./missing": /\.\/missing does not exist/,
  [`killed-leader --real --lnd ${process.execPath}`]: /etcd is not on PATH/,
  "killed-leader --real --etcd http://127.0.0.1:2379": /takes the path of the program/,
  "killed-leader --real --lnd 'lnd": /every quote closed/,
  "killed-leader --real --runtime sockets": /cannot be combined/,
  "killed-leader --real --phases 3": /cannot be combined/,
  "killed-leader --lnd lnd": /--lnd requires --real/,
  "woken-leader-pays --real": /cannot run on real programs:\n {2}peers: [\s\S]* {2}step 1, pay: /,
};

for (const [args, message] of Object.entries(errors)) {
  test(`scenario run ${args} is refused before anything starts`, {
    skip: process.platform === "win32",
  }, async () => {
    const terminal = Object.assign(createFakeTerminal(), { env: { PATH: "" } });
    const ending = await runCommand(["scenario", "run", ...args.split(" ")], terminal);
    assert.deepEqual(ending, { code: 2 });
    assert.match(terminal.stderr, message);
    assert.equal(terminal.stdout, "");
  });
}

test("lnd is also looked up in the folder of LEADERLAB_REAL", {
  skip: process.platform === "win32",
}, async (context) => {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
  context.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "lnd"), "", { mode: 0o755 });
  const env = { PATH: "", LEADERLAB_REAL: folder };
  const terminal = Object.assign(createFakeTerminal(), { env });
  await runCommand(["scenario", "run", "killed-leader", "--real"], terminal);
  assert.match(terminal.stderr, /etcd is not on PATH/);
});

test("a command is split at spaces outside quotes", () => {
  const values = { real: true, lnd: undefined, postgres: undefined, logs: undefined };
  const options = readRealOptions({ ...values, etcd: [`node "my tools/x.js"  --name='a b'`] });
  assert.deepEqual(options?.programs.etcd, ["node", "my tools/x.js", "--name=a b"]);
});
