import assert from "node:assert/strict";
import { existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { missingFields, readStored } from "../compatibility/older-versions.ts";
import { contentOf } from "../harness/await-file.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const flags = ["--rpclisten=127.0.0.1:0", "--restlisten=127.0.0.1:0", "--bitcoin.regtest"];

test("the ready file describes a node, and is removed on exit", async () => {
  using folder = temporaryFolder();
  const path = join(folder.path, "ready.json");
  const lndDir = `--lnddir=${join(folder.path, "lnd")}`;
  await using node = leaderlab(["lnd", "--ready-file", path, lndDir, "--noseedbackup", ...flags]);
  const ready = JSON.parse(await contentOf(path));
  assert.equal(statSync(path).mode & 0o777, 0o600);
  assert.deepEqual([ready.version, ready.state], [1, "SERVER_ACTIVE"]);
  for (const then of [
    readStored("bfb3d79", "ready-file.json"),
    readStored("21be8df7", "lnd-ready-file.json"),
  ]) {
    const { rpcAddress: _undocumented, ...documented } = JSON.parse(then);
    assert.deepEqual(missingFields(documented, ready), []);
  }
  assert.match(ready.grpcHost, /^localhost:\d+$/);
  assert.equal(readFileSync(ready.certPath, "utf8"), ready.cert);
  assert.equal(readFileSync(ready.macaroonPath, "hex"), ready.macaroon);
  assert.deepEqual(await node.kill("SIGTERM"), { code: 0, signal: null });
  assert.equal(existsSync(path), false);
});

test("an unwritable path is reported before the node starts", async () => {
  await using node = leaderlab(["lnd", "--ready-file=/nosuch/ready.json", ...flags]);
  assert.deepEqual(await node.ended, { code: 1, signal: null });
  assert.match(
    node.output,
    /leaderlab lnd: \/nosuch\/ready\.json could not be written: its folder/,
  );
  await using empty = leaderlab(["lnd", "--ready-file"]);
  assert.deepEqual(await empty.ended, { code: 1, signal: null });
  assert.match(empty.output, /--ready-file takes the path of a file/);
});
