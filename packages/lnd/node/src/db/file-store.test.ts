import assert from "node:assert/strict";
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { posixOnly } from "@leaderlab/files/testing";
import { MemoryDisk } from "../testing/memory-disk.ts";
import { openFileStore } from "./file-store.ts";
import { DatabaseError, type KeyValueStore } from "./key-value-store.ts";
import type { StoreDisk } from "./store-disk.ts";

let folder: string;
let path: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "leaderlab-file-store-"));
  path = join(folder, "deep", "wallet.db");
});
afterEach(() => rmSync(folder, { recursive: true }));

const open = (disk?: StoreDisk) =>
  openFileStore(path, { clock: createVirtualClock(), timeoutMs: 1, ...(disk && { disk }) });

/** Opens the store, runs `work`, and closes it. */
async function withStore<T>(work: (store: KeyValueStore) => Promise<T>, disk?: StoreDisk) {
  const store = await open(disk);
  try {
    return await work(store);
  } finally {
    await store.close();
  }
}

const key = Buffer.from([0, 0xff, 0x80]);
const put = (store: KeyValueStore, name: string, value: string | Buffer) =>
  store.update(async (tx) => tx.put(Buffer.from(name), Buffer.from(value)));

/** Returns a store's contents by key. */
async function readContents(store: KeyValueStore): Promise<{ [name: string]: string }> {
  const [start, end] = [Buffer.alloc(0), Buffer.from([0xff, 0xff])];
  const found = await store.view((view) => view.scan(start, end, { limit: 1e6 }));
  return Object.fromEntries(found.map(({ key, value }) => [String(key), String(value)]));
}

test("committed data is there when the file is opened again, binary keys included", async () => {
  await withStore((store) => store.update(async (tx) => tx.put(key, Buffer.from("value"))));
  await withStore(async (again) => {
    assert.equal(String(await again.update((tx) => tx.get(key))), "value");
    await again.update(async (tx) => tx.delete(key));
  });
  assert.equal(await withStore((store) => store.update((tx) => tx.get(key))), undefined);
});

test(
  "only its owner may read the file, and nothing else is left beside it",
  posixOnly,
  async () => {
    await withStore((store) => store.update(async (tx) => tx.put(key, key)));
    assert.equal(statSync(path).mode & 0o777, 0o600);
    assert.deepEqual(readdirSync(join(folder, "deep")), ["wallet.db"]);
  },
);

test("a transaction whose work throws changes nothing", async () => {
  await withStore(async (store) => {
    await put(store, "a", "old");
    const failing = store.update(async (tx) => {
      tx.put(Buffer.from("a"), Buffer.from("new"));
      throw new Error("no");
    });
    await assert.rejects(failing, /^Error: no$/);
    assert.deepEqual(await readContents(store), { a: "old" });
  });
});

test("transactions run one after the other and see what the last one wrote", async () => {
  await withStore(async (store) => {
    const increment = () =>
      store.update(async (tx) => {
        const count = (await tx.get(key))?.readUInt8() ?? 0;
        tx.put(key, Buffer.from([count + 1]));
      });
    await Promise.all(Array.from({ length: 20 }, increment));
    assert.equal((await store.update((tx) => tx.get(key)))?.readUInt8(), 20);
  });
});

test("a view shows one moment, whatever is committed while it reads", async () => {
  await withStore(async (store) => {
    await put(store, "a", "old");
    const seen = await store.view(async (view) => {
      await put(store, "a", "new");
      return view.get(Buffer.from("a"));
    });
    assert.equal(String(seen), "old");
    assert.deepEqual(await readContents(store), { a: "new" });
  });
});

test("a closed store refuses everything", async () => {
  const store = await open();
  await store.close();
  await assert.rejects(put(store, "a", "1"), new DatabaseError("database not open"));
  await assert.rejects(readContents(store), new DatabaseError("database not open"));
});

test("a damaged file is refused with its name and the offset, and stays unchanged", async () => {
  await withStore((store) => put(store, "a", "1"));
  const bytes = readFileSync(path);
  const third = bytes.indexOf("\n", bytes.indexOf("\n") + 1) + 1;
  bytes.write("X", third + 20);
  writeFileSync(path, bytes);
  await assert.rejects(open(), ({ name, message }: Error) => {
    assert.equal(name, "DatabaseError");
    assert.match(message, /wallet\.db is damaged at byte 103: .+; restore the file from a backup/);
    return message.startsWith(path);
  });
  assert.deepEqual(readFileSync(path), bytes);
});

test("a file that was cut off is refused and stays unchanged, wherever the cut is", async () => {
  const disk = new MemoryDisk();
  const store = await open(disk);
  for (const name of ["a", "b", "c"]) await put(store, name, "1");
  // The file after a crash, and after a clean close.
  await readContents(store);
  const killed = (await disk.read(path)) ?? Buffer.alloc(0);
  await store.close();
  const closed = (await disk.read(path)) ?? Buffer.alloc(0);
  for (const [bytes, last] of [
    [killed, killed.lastIndexOf("\n", -2)],
    [closed, closed.length - 1],
  ] as const) {
    for (let length = 0; length <= last; length++) {
      const cut = new MemoryDisk();
      cut.put(path, bytes.subarray(0, length));
      await assert.rejects(open(cut), /wallet\.db is damaged at byte \d+/, `${length} bytes`);
      assert.deepEqual(await cut.read(path), bytes.subarray(0, length));
    }
  }
});

/** A log in format 2, which has no length line. */
const formerFile = `8c7ec9a12bf1c6fc:{"format":"leaderlab key-value log 2"}
d978d4b8a98d9375:[["YQ==","MQ=="]]
f53547038b42faa1:[["Yg==","Mg=="]]
`;

test("a file without its length opens; when its end is incomplete, the node says so and keeps it as it was", async () => {
  const disk = new MemoryDisk();
  disk.put(path, Buffer.from(formerFile));
  assert.deepEqual(await withStore(readContents, disk), { a: "1", b: "2" });
  assert.match(String(await disk.read(path)), /key-value log 3/);

  const cut = Buffer.from(formerFile.slice(0, -10));
  const notices: string[] = [];
  disk.put(path, cut);
  const store = await openFileStore(path, {
    clock: createVirtualClock(),
    timeoutMs: 1,
    disk,
    onNotice: (text) => notices.push(text),
  });
  assert.deepEqual(await readContents(store), { a: "1" });
  await store.close();
  assert.equal(notices.length, 1);
  assert.match(notices[0] ?? "", /wallet\.db ends with an incomplete transaction at byte 91/);
  assert.deepEqual(await disk.read(`${path}.unfinished`), cut);
});

const puts = 8;
const toName = (number: number) => (number % 2 === 0 ? "even" : "odd");
/** Large enough that a few writes trigger compaction. */
const toText = (number: number) => String(number).repeat(25_000);

/** Writes numbers in sequence, and reports each one that is acknowledged. */
async function putNumbers(store: KeyValueStore, onPut: (number: number) => void = () => {}) {
  for (let number = 1; number <= puts; number++) {
    await put(store, toName(number), toText(number));
    onPut(number);
  }
}

/** Returns the expected contents after that many writes. */
function afterPuts(count: number): { readonly [name: string]: string } {
  const last = [count - 1, count].filter((number) => number > 0);
  return Object.fromEntries(last.map((number) => [toName(number), toText(number)]).sort());
}

/** Counts the disk operations of a complete run. */
async function countSteps(): Promise<number> {
  const disk = new MemoryDisk();
  await withStore((store) => putNumbers(store), disk);
  const length = (await disk.read(path))?.length ?? 0;
  assert.ok(length < disk.bytesWritten / 2, "the log was written again on the way");
  return disk.steps;
}

test("a power failure at any step loses nothing that was acknowledged", async () => {
  const steps = await countSteps();
  for (let step = 0; step < steps; step++) {
    const disk = new MemoryDisk();
    disk.fault = { step, kind: "off" };
    let acknowledged = 0;
    const onPut = (number: number) => {
      acknowledged = number;
    };
    await withStore((store) => putNumbers(store, onPut), disk).catch(() => {});
    for (const bytes of [true, false]) {
      for (const names of [true, false]) {
        const found = disk.afterPowerFailure({ bytes, names });
        const contents = JSON.stringify(await withStore(readContents, found));
        const possible = [afterPuts(acknowledged), afterPuts(acknowledged + 1)];
        assert.ok(
          possible.some((expected) => JSON.stringify(expected) === contents),
          `step ${step}, bytes ${bytes}, names ${names}: not what ${acknowledged} puts leave`,
        );
      }
    }
  }
});

test("a full disk at any step refuses at most one transaction, and the store keeps working", async () => {
  const steps = await countSteps();
  for (let step = 0; step < steps; step++) {
    const disk = new MemoryDisk();
    disk.fault = { step, kind: "full" };
    const store = await open(disk).catch((error: Error) => {
      assert.equal(error.message, `open ${path}: no space left on device`);
      return open(disk);
    });
    const expected: { [name: string]: string } = {};
    for (let number = 1; number <= puts; number++) {
      try {
        await put(store, toName(number), toText(number));
        expected[toName(number)] = toText(number);
      } catch (error) {
        assert.equal((error as Error).message, `write ${path}: no space left on device`);
        assert.equal((error as DatabaseError).code, "UNKNOWN");
      }
      assert.deepEqual(await readContents(store), expected, `step ${step}`);
    }
    await store.close();
    assert.deepEqual(await withStore(readContents, disk), expected, `step ${step}, opened again`);
    assert.deepEqual(disk.names, [path]);
  }
});

test("the size of a write does not grow with the store", async () => {
  const bytesOfPuts = async (entries: number) => {
    const disk = new MemoryDisk();
    return withStore(async (store) => {
      await store.update(async (tx) => {
        for (let index = 0; index < entries; index++) tx.put(Buffer.from(`${index}`), key);
      });
      const before = disk.bytesWritten;
      for (let index = 0; index < 50; index++) await put(store, "a", "some value");
      return disk.bytesWritten - before;
    }, disk);
  };
  assert.equal(await bytesOfPuts(10_000), await bytesOfPuts(10));
});

test("a file's size stays proportional to its content, and the cost to the writes", async () => {
  const disk = new MemoryDisk();
  const value = "v".repeat(10_000);
  await withStore(async (store) => {
    for (let index = 0; index < 400; index++) await put(store, `${index % 10}`, value);
  }, disk);
  const length = (await disk.read(path))?.length ?? 0;
  assert.ok(length < 10 * 10 * value.length, `${length} bytes`);
  assert.ok(disk.bytesWritten < 3 * 400 * value.length, `${disk.bytesWritten} bytes`);
});

test("a log that cannot be replaced stays in use, and the user is told", async (t) => {
  const disk = new MemoryDisk();
  const notices: string[] = [];
  const onNotice = (text: string) => notices.push(text);
  const store = await openFileStore(path, {
    clock: createVirtualClock(),
    timeoutMs: 1,
    disk,
    onNotice,
  });
  t.mock.method(disk, "rename", async () => {
    throw Object.assign(new Error("in use"), { code: "EPERM" });
  });
  for (const digit of "0123456789") await put(store, "key", digit.repeat(20_000));
  await store.close();
  assert.match(
    notices[0] ?? "",
    /not be compacted: .*wallet\.db: operation not permitted\. No data is lost/,
  );
  assert.deepEqual(await withStore(readContents, disk), { key: "9".repeat(20_000) });
});
