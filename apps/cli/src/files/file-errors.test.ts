import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { runAt } from "../testing/fake-terminal.ts";

const folder = mkdtempSync(join(tmpdir(), "file-errors-"));
after(() => rmSync(folder, { recursive: true }));

/** Runs a command that must refuse `path`, which replaces FILE, and returns its error message. */
async function getRefusal(line: string, path: string): Promise<string> {
  const argv = line.split(" ").map((word) => (word === "FILE" ? path : word));
  const { ending, stderr } = await runAt(argv);
  assert.deepEqual(ending, { code: 2 }, stderr);
  assert.ok(stderr.includes(path), stderr);
  assert.doesNotMatch(stderr, /ENOENT|EISDIR|\.leaderlab-/);
  return stderr;
}

for (const line of [
  "replay FILE",
  "replay --at=1s FILE",
  "replay --page --port=0 FILE",
  "scenario run FILE",
  "race --template FILE -- true",
  "proxy --node=127.0.0.1:1 --node-ca FILE",
  "up --port=0 --etcd-port=0 --rest-port=0 --rpc-port=0 --network FILE",
]) {
  test(`${line} says in words why it cannot read the file`, async () => {
    assert.match(await getRefusal(line, join(folder, "nosuch")), /no such file or directory/);
    assert.match(await getRefusal(line, folder), /is a directory/);
  });
}

test("an output file in a missing folder is refused without naming a temporary file", async () => {
  const path = join(folder, "nosuch", "run.jsonl");
  assert.match(await getRefusal("sim --for=1s --timeline FILE", path), /its folder does not exist/);
});
