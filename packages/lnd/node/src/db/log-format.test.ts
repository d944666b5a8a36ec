import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import {
  CorruptLogError,
  readLog,
  type Writes,
  writeHeader,
  writeTransaction,
} from "./log-format.ts";

/** Few keys, so that transactions overwrite and delete what earlier ones put; any bytes. */
const key = fc.constantFrom("a", "b", "\xff\x00", "");
const value = fc.option(
  fc.uint8Array({ maxLength: 12 }).map((bytes) => Buffer.from(bytes)),
  { nil: undefined },
);
const transactions = fc.array(
  fc.array(fc.tuple(key, value), { minLength: 1, maxLength: 3 }).map((pairs) => new Map(pairs)),
  { minLength: 1, maxLength: 4 },
);

/**
 * Builds a log of these transactions, and returns its length after the header and after each one.
 */
function writeLog(all: readonly Writes[], knownLength = 0) {
  const header = writeHeader(knownLength);
  const pieces = [header.bytes];
  const ends = [header.end.length];
  let { end } = header;
  for (const writes of all) {
    const line = writeTransaction(writes, end);
    pieces.push(line.bytes);
    ends.push(line.end.length);
    end = line.end;
  }
  return { file: Buffer.concat(pieces), ends };
}

const firstLineBytes = writeHeader().bytes.indexOf("\n") + 1;

function readAll(file: Buffer) {
  const found: Writes[] = [];
  const { length } = readLog(file, (writes) => found.push(writes));
  return { found, length };
}

test("a log that is cut at any byte contains every complete transaction, and ends after the last of them", async () => {
  await fc.assert(
    fc.property(transactions, (all) => {
      const { file, ends } = writeLog(all);
      for (let length = ends[0] ?? 0; length <= file.length; length++) {
        const whole = ends.filter((end) => end <= length).length - 1;
        const expected = { found: all.slice(0, whole), length: ends[whole] };
        assert.deepEqual(readAll(file.subarray(0, length)), expected);
      }
    }),
    { numRuns: 30 },
  );
});

test("a log that is cut at any byte of what was acknowledged is refused", async () => {
  await fc.assert(
    fc.property(transactions, (all) => {
      const { length } = writeLog(all).file;
      const { file } = writeLog(all, length);
      assert.deepEqual(readAll(file), { found: all, length });
      for (let cut = 0; cut < length; cut++) {
        assert.throws(() => readAll(file.subarray(0, cut)), CorruptLogError, `cut at ${cut}`);
      }
      const zeros = Buffer.from(file).fill(0, length - 1);
      assert.throws(() => readAll(zeros), CorruptLogError);
    }),
    { numRuns: 30 },
  );
});

test("a last line that is zeros from any byte on, or up to any byte, was never finished", async () => {
  await fc.assert(
    fc.property(transactions, (all) => {
      const { file, ends } = writeLog(all);
      const [start = 0] = ends.slice(-2);
      const expected = { found: all.slice(0, -1), length: start };
      for (let place = start + 1; place < file.length; place++) {
        assert.deepEqual(readAll(Buffer.from(file).fill(0, place)), expected);
        assert.deepEqual(readAll(Buffer.from(file).fill(0, start, place)), expected);
      }
    }),
    { numRuns: 30 },
  );
});

test("a length that a crash left incomplete is unknown, and everything else is read", () => {
  const { file } = writeLog([new Map([["a", Buffer.from("1")]])], 1_000_000);
  assert.throws(() => readAll(file), /has 1\d\d of at least 1000000 bytes/);
  assert.equal(readAll(Buffer.from(file).fill(0, firstLineBytes + 30, 100)).found.length, 1);
});

test("a bit that flips in a transaction or the first line is found, at its line", async () => {
  await fc.assert(
    fc.property(transactions, (all) => {
      const { file, ends } = writeLog(all);
      for (let bit = 0; bit < file.length * 8; bit++) {
        const damaged = Buffer.from(file);
        const byte = bit >>> 3;
        damaged[byte] = (damaged[byte] ?? 0) ^ (1 << (bit & 7));
        const lineStart = ends.findLast((end) => end <= byte) ?? 0;
        if (lineStart === 0 && byte >= firstLineBytes) continue;
        const isFound = (error: unknown) =>
          error instanceof CorruptLogError && error.offset === lineStart;
        assert.throws(() => readAll(damaged), isFound, `bit ${bit}`);
      }
    }),
    { numRuns: 5 },
  );
});

test("a line that is missing, doubled or in another's place is found", () => {
  const { file, ends } = writeLog(
    ["1", "2", "3"].map((digit) => new Map([["a", Buffer.from(digit)]])),
  );
  const [header, one, two, three] = [0, ...ends].map((start, index) =>
    file.subarray(start, ends[index]),
  ) as [Buffer, Buffer, Buffer, Buffer];
  for (const lines of [[one, three], [one, one, two], [two, one, three], [three]]) {
    assert.throws(() => readAll(Buffer.concat([header, ...lines])), CorruptLogError);
  }
});

test("a file that is not a log is refused, as is an empty one", () => {
  const other = Buffer.from("a bolt database");
  for (const file of [Buffer.alloc(0), Buffer.alloc(100), other, writeLog([]).file.subarray(1)]) {
    assert.throws(() => readAll(file), /it is not a leaderlab database/);
  }
});
