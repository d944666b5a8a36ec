import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, test } from "node:test";
import { planDatabase } from "@leaderlab/bbolt";
import { createEtcd } from "@leaderlab/etcd-core";
import { startEtcd } from "../../start-etcd.ts";
import { encodeBuckets } from "./encode-buckets.ts";
import { lastLogIndex } from "./last-wal-index.ts";
import { loadMemberFolder } from "./member-folder.ts";
import { encodeFields } from "./proto-fields.ts";

let dataDir: string;
beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), "member-folder-"));
  for (const folder of ["snap", "wal"]) {
    mkdirSync(join(dataDir, "member", folder), { recursive: true });
  }
});
afterEach(() => rmSync(dataDir, { recursive: true, force: true }));

/** A frame of the log: its length with the padding, and a record of this type. */
function frame(type: bigint, data: Uint8Array): Buffer {
  const record = encodeFields([
    [1, type],
    [2, 0n],
    [3, data],
  ]);
  const padding = (8 - (record.length % 8)) % 8;
  const header = Buffer.alloc(8);
  header.writeUIntLE(record.length, 0, 6);
  if (padding > 0) header.writeUInt8(0x80 | padding, 7);
  return Buffer.concat([header, record, Buffer.alloc(padding)]);
}

const entry = (index: bigint) => {
  return frame(
    2n,
    encodeFields([
      [2, 2n],
      [3, index],
      [4, Buffer.from("a change")],
    ]),
  );
};
const electionState = frame(
  3n,
  encodeFields([
    [1, 2n],
    [3, 99n],
  ]),
);
const emptyRest = Buffer.alloc(64);

function writeLog(name: string, ...frames: readonly Buffer[]): void {
  writeFileSync(join(dataDir, "member", "wal", name), Buffer.concat(frames));
}

/** The database of a real etcd whose last applied entry has this index. */
function writeDatabase(raftIndex: number): void {
  const etcd = createEtcd();
  etcd.put({ key: "k", value: "v" });
  const buckets = encodeBuckets(etcd.exportState(), { raftIndex, raftTerm: 2 });
  const pages = Buffer.concat([...planDatabase(buckets).pages()]);
  writeFileSync(join(dataDir, "member", "snap", "db"), pages);
}

test("the last entry of the log is that of its last file, before an unfinished one", async () => {
  const wal = join(dataDir, "member", "wal");
  assert.equal(await lastLogIndex(wal), 0n, "no log");
  writeLog("0000000000000000-0000000000000000.wal", entry(1n), entry(2n), entry(3n));
  writeLog("0000000000000001-0000000000000004.wal", electionState, emptyRest);
  assert.equal(await lastLogIndex(wal), 3n, "the last file has no entry yet");
  const unfinished = entry(6n).subarray(0, -9);
  writeLog(
    "0000000000000001-0000000000000004.wal",
    entry(4n),
    entry(5n),
    electionState,
    unfinished,
  );
  assert.equal(await lastLogIndex(wal), 5n);
});

test("a server begins with the state of a real etcd that was stopped", async () => {
  writeDatabase(5);
  writeLog("0000000000000000-0000000000000000.wal", entry(4n), entry(5n), emptyRest);
  await using etcd = await startEtcd({ clock: "virtual", dataDir });
  assert.equal(etcd.get("k")?.value, "v");
});

test("a real etcd that was killed is refused, because its database lacks changes", async () => {
  writeDatabase(5);
  writeLog("0000000000000000-0000000000000000.wal", entry(5n), entry(6n), emptyRest);
  await assert.rejects(loadMemberFolder(dataDir), {
    name: "StateFileError",
    message: /still runs or was killed: .*Start it once more and stop it with Ctrl-C/,
  });
});

test("a database of an etcd before 3.5 is refused with what to do", async () => {
  const meta = [{ key: Buffer.from("consistent_index"), value: Buffer.alloc(8) }];
  const pages = planDatabase([
    { name: "key", entries: () => [] },
    { name: "meta", entries: () => meta },
  ]).pages();
  writeFileSync(join(dataDir, "member", "snap", "db"), Buffer.concat([...pages]));
  await assert.rejects(
    loadMemberFolder(dataDir),
    /before 3\.5\. Start an etcd 3\.5 or 3\.6 with it/,
  );
});

test("a folder without a database is refused by name", async () => {
  await assert.rejects(startEtcd({ clock: "virtual", dataDir }), {
    name: "StateFileError",
    message:
      /member belongs to a real etcd, but its database cannot be read: ENOENT.*choose another/,
  });
});

test("the last entry may end with its file, with or without padding before it", async () => {
  const wal = join(dataDir, "member", "wal");
  const sized = (index: bigint, bytes: number) =>
    frame(
      2n,
      encodeFields([
        [3, index],
        [4, Buffer.alloc(bytes)],
      ]),
    );
  // With 6 bytes of data a record has 16, and needs no padding.
  for (const bytes of [5, 6, 7]) {
    writeLog("0000000000000000-0000000000000000.wal", sized(1n, bytes), sized(2n, 6));
    assert.equal(await lastLogIndex(wal), 2n);
  }
  writeLog("0000000000000000-0000000000000000.wal", emptyRest, entry(1n));
  assert.equal(await lastLogIndex(wal), 0n, "zeros end the log");
});
