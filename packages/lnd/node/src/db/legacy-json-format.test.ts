import assert from "node:assert/strict";
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, test } from "node:test";
import { fileURLToPath } from "node:url";
import { createVirtualClock } from "@leaderlab/clock";
import { MemoryDisk } from "../testing/memory-disk.ts";
import { openFileStore } from "./file-store.ts";
import type { KeyValue, KeyValueStore } from "./key-value-store.ts";
import { isLegacyJson, readLegacyJson } from "./legacy-json-format.ts";
import { CorruptLogError } from "./log-format.ts";
import type { StoreDisk } from "./store-disk.ts";

const written = fileURLToPath(
  new URL("../../../../../test/data/leaderlab-0.1.0/wallet.db", import.meta.url),
);
const before = readFileSync(written);

let folder: string;
let path: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "leaderlab-first-format-"));
  path = join(folder, "wallet.db");
});
afterEach(() => rmSync(folder, { recursive: true }));

const open = (disk?: StoreDisk) =>
  openFileStore(path, { clock: createVirtualClock(), timeoutMs: 1, ...(disk && { disk }) });

/** Reads all entries of a store. */
const readEntries = (store: KeyValueStore): Promise<readonly KeyValue[]> =>
  store.view((view) => view.scan(Buffer.alloc(0), Buffer.from([0xff]), { limit: 1e6 }));
const expected = (JSON.parse(String(before)) as { entries: [string, string][] }).entries
  .map(([key, value]) => ({ key: Buffer.from(key, "base64"), value: Buffer.from(value, "base64") }))
  .sort((a, b) => a.key.compare(b.key));

test("a database of leaderlab 0.1.0 opens completely, and has the current format from then on", async () => {
  copyFileSync(written, path);
  for (const isFirst of [true, false]) {
    assert.equal(isLegacyJson(readFileSync(path)), isFirst);
    const store = await open();
    assert.deepEqual(await readEntries(store), expected);
    await store.close();
  }
  assert.deepEqual(readdirSync(folder), ["wallet.db"]);
});

test("a full disk or a power failure during the conversion leaves the old database or the new one", async () => {
  const start = () => {
    const disk = new MemoryDisk();
    disk.put(path, before);
    return disk;
  };
  const whole = start();
  await (await open(whole)).close();
  for (let step = 0; step < whole.steps; step++) {
    for (const kind of ["full", "off"] as const) {
      const disk = start();
      disk.fault = { step, kind };
      await open(disk).then(
        (store) => store.close(),
        () => {},
      );
      for (const bytes of [true, false]) {
        for (const names of [true, false]) {
          const store = await open(disk.afterPowerFailure({ bytes, names }));
          assert.deepEqual(await readEntries(store), expected, `step ${step}`);
          await store.close();
        }
      }
    }
  }
});

test("half of a database, which 0.1.0 left on a full disk, is refused where it ends", () => {
  const half = before.subarray(0, before.length / 2);
  assert.ok(isLegacyJson(half));
  assert.throws(
    () => readLegacyJson(half),
    (error) => error instanceof CorruptLogError && error.offset === half.length,
  );
});

test("text that 0.1.0 cannot have written is refused where it begins", () => {
  const start = '{"format":"leaderlab key-value file 1"';
  const refused = [
    // Decodes to the same bytes as `YQ==`, but no encoder writes it.
    { text: `${start},"entries":[["YQ==","YR=="]]}`, at: "R==" },
    { text: `${start},"entries":[["YQ==",""],["YQ==",""]]}`, at: ",[" },
    { text: `${start},"entries": []}`, at: " []" },
  ];
  for (const { text, at } of refused) {
    let found: unknown;
    try {
      readLegacyJson(Buffer.from(text));
    } catch (error) {
      found = error;
    }
    assert.equal((found as CorruptLogError | undefined)?.offset, text.indexOf(at), text);
  }
});
