import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { createSeededRandom } from "@leaderlab/clock";
import { createNodeKeys, diskFiles } from "@leaderlab/lnd-node";
import {
  backUpChannelsAtStop,
  createChannelBackup,
  keepBackupFileUpdated,
  refreshBackupFile,
} from "./channel-backup.ts";

const getBackup = (seed: number) =>
  createChannelBackup(createNodeKeys(Buffer.alloc(16, seed), 1), createSeededRandom(seed));

test("an empty backup has 45 bytes, and only its own wallet can read it", () => {
  const sealed = getBackup(1).encrypt();
  assert.equal(sealed.length, 45);
  assert.equal(getBackup(1).belongsToWallet(sealed), true);
  assert.equal(getBackup(2).belongsToWallet(sealed), false);
  assert.equal(getBackup(1).belongsToWallet(Buffer.alloc(3)), false);
  assert.equal(getBackup(1).belongsToWallet(Buffer.alloc(30)), false);
});

test("a folder with another wallet's backup is refused, and the file stays unchanged", () => {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-backup-"));
  try {
    const path = join(folder, "channel.backup");
    refreshBackupFile(diskFiles, path, getBackup(1));
    const first = readFileSync(path);
    assert.equal(statSync(path).size, 45);
    assert.throws(
      () => refreshBackupFile(diskFiles, path, getBackup(2)),
      /^Error: unable to start server: .*chacha20poly1305: message authentication failed$/,
    );
    assert.deepEqual(readFileSync(path), first);
    const backup = getBackup(1);
    backup.encrypt();
    refreshBackupFile(diskFiles, path, backup);
    assert.notDeepEqual(readFileSync(path), first);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test("a backup that fails while the node runs or stops is logged, and ends nothing", async () => {
  const lines: string[] = [];
  const log = (...line: string[]) => lines.push(line.join(" "));
  const refresh = () => assert.fail("the disk is full");
  const reads = { fetchChannels: async () => {}, fetchBackupKeys: async () => {} };
  const away = { ...reads, fetchChannels: () => Promise.reject(new Error("etcd is away")) };
  await keepBackupFileUpdated(
    (async function* () {
      yield;
      yield;
    })(),
    refresh,
    log,
  );
  await backUpChannelsAtStop({ reads, log, refresh });
  await backUpChannelsAtStop({ reads: away, log, refresh });
  for (const line of lines.splice(0, 2)) {
    assert.match(line, /^ERR CHBU unable to update backup file: .*disk is full/);
  }
  assert.deepEqual(lines, [
    "WRN SRVR Manual update of channel backup failed",
    "WRN SRVR failed to fetch channel states: etcd is away",
  ]);
});
