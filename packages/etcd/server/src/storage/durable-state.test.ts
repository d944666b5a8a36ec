import assert from "node:assert/strict";
import { lstatSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, test } from "node:test";
import { posixOnly } from "@leaderlab/files/testing";
import { startEtcd } from "../start-etcd.ts";
import { StateFileError } from "./backend/state-file-error.ts";

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "durable-state-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

const optionsFor = (stateFile: string) => ({ clock: "virtual", stateFile }) as const;

/** The keys of a store that begins with this file. */
async function keysIn(stateFile: string): Promise<readonly string[]> {
  await using etcd = await startEtcd(optionsFor(stateFile));
  return etcd.core.range({ key: "\0", rangeEnd: "\0" }).kvs.map(({ key }) => key);
}

test("a lease that had nearly expired when etcd stopped has its whole TTL again after the start", async () => {
  const options = optionsFor(join(folder, "state.db"));
  {
    await using first = await startEtcd(options);
    first.core.leaseGrant(7n, 20);
    first.core.put({ key: "leased", value: "", lease: 7n });
    await first.advance("19s");
  }
  await using second = await startEtcd(options);
  const left = second.core.leaseTimeToLive(7n, true);
  assert.deepEqual([left.ttlSeconds, left.keys], [21, ["leased"]]);
  await second.advance("20999ms");
  assert.equal(second.core.counts.keys, 1);
  await second.advance("1ms");
  assert.equal(second.core.counts.keys, 0);
});

test("of two servers with one file, the second starts when the first has stopped, with what that wrote", async () => {
  const stateFile = join(folder, "state.db");
  const first = await startEtcd(optionsFor(stateFile));
  const second = startEtcd(optionsFor(stateFile));
  first.core.put({ key: "one", value: "" });
  await first.stop();
  {
    await using etcd = await second;
    etcd.core.put({ key: "two", value: "" });
  }
  assert.deepEqual(await keysIn(stateFile), ["one", "two"]);
  assert.deepEqual(readdirSync(folder), ["state.db"]);
});

test("a server that cannot start gives its file up", async () => {
  const stateFile = join(folder, "state.db");
  await using other = await startEtcd();
  const port = Number(new URL(other.endpoint).port);
  await assert.rejects(startEtcd({ ...optionsFor(stateFile), port }), { code: "EADDRINUSE" });
  assert.deepEqual(readdirSync(folder), []);
});

test("the state is written although its folder was removed meanwhile", posixOnly, async () => {
  const stateFile = join(folder, "data", "state.db");
  const etcd = await startEtcd(optionsFor(stateFile));
  etcd.core.put({ key: "a", value: "" });
  rmSync(join(folder, "data"), { recursive: true });
  await etcd.stop();
  assert.deepEqual(await keysIn(stateFile), ["a"]);
});

test(
  "a server whose folder was removed does not replace the state of the next one there",
  posixOnly,
  async () => {
    const stateFile = join(folder, "data", "state.db");
    const first = await startEtcd(optionsFor(stateFile));
    rmSync(join(folder, "data"), { recursive: true });
    const second = await startEtcd(optionsFor(stateFile));
    second.core.put({ key: "second", value: "" });
    await assert.rejects(first.stop(), StateFileError);
    await second.stop();
    assert.deepEqual(await keysIn(stateFile), ["second"]);
  },
);

test(
  "behind a symbolic link the file that it leads to is written, also when it is missing",
  posixOnly,
  async () => {
    const [link, file] = [join(folder, "link.db"), join(folder, "elsewhere", "state.db")];
    symlinkSync(file, link);
    for (const key of ["a", "b"]) {
      await using etcd = await startEtcd(optionsFor(link));
      etcd.core.put({ key, value: "" });
    }
    assert.equal(lstatSync(link).isSymbolicLink(), true);
    assert.deepEqual(await keysIn(file), ["a", "b"]);
  },
);
