import assert from "node:assert/strict";
import { test } from "node:test";
import { foundingDisk, type MemberDisk } from "../protocol/operation.ts";
import { LogCompactor } from "./log-compactor.ts";

function apply(disk: MemberDisk, compactor: LogCompactor, count: number, bytes: number): void {
  for (let done = 0; done < count; done++) {
    const index = disk.log.lastIndex + 1;
    disk.log.saveEntries([{ term: 1, index, bytes, data: { work: () => {} } }]);
    disk.appliedIndex = index;
    compactor.onApplied(index);
  }
}

test("every 100 entries the log is compacted to the last 5000", () => {
  const disk = foundingDisk([1n]);
  const compactor = new LogCompactor(disk);
  apply(disk, compactor, 5098, 10);
  assert.deepEqual([disk.log.firstIndex, disk.log.lastIndex], [2, 5099]);
  apply(disk, compactor, 1, 10);
  assert.deepEqual([disk.log.firstIndex, disk.log.snapshot.index], [101, 5100]);
});

test("the log retains at most 64 MiB, counting the entries from before a restart", () => {
  const disk = foundingDisk([1n]);
  apply(disk, new LogCompactor(disk), 64, 1024 * 1024);
  assert.equal(disk.log.firstIndex, 2);
  apply(disk, new LogCompactor(disk), 1, 1);
  assert.equal(disk.log.firstIndex, 3);
});

test("a lower limit applies too, but the newest entry always stays", () => {
  const disk = foundingDisk([1n]);
  apply(disk, new LogCompactor(disk, 100), 3, 500);
  assert.deepEqual([disk.log.firstIndex, disk.log.lastIndex], [4, 4]);
});
