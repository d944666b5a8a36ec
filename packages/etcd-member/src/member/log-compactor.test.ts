import assert from "node:assert/strict";
import { test } from "node:test";
import { foundingDisk, type MemberDisk } from "../protocol/operation.ts";
import { LogCompactor } from "./log-compactor.ts";

function fill(disk: MemberDisk, compactor: LogCompactor, count: number, bytes: number): void {
  for (let done = 0; done < count; done++) {
    const index = disk.log.lastIndex + 1;
    disk.log.saveEntries([{ term: 1, index, bytes, data: { work: () => {} } }]);
    disk.appliedIndex = index;
    compactor.onApplied(index);
  }
}

test("the log keeps 5000 entries, or 64 MiB of larger ones, also after a restart", () => {
  const disk = foundingDisk([1n]);
  const compactor = new LogCompactor(disk);
  fill(disk, compactor, 4999, 10);
  assert.equal(disk.log.firstIndex, 2);
  fill(disk, compactor, 1000, 10);
  assert.equal(disk.log.lastIndex, 6000);
  assert.equal(disk.log.firstIndex, 1001);
  fill(disk, new LogCompactor(disk), 100, 1024 * 1024);
  assert.equal(disk.log.firstIndex, 6100 - 64 + 1);
});
