import assert from "node:assert/strict";
import { test } from "node:test";
import { humanBytes } from "./human-bytes.ts";

test("sizes are written as in etcd's log", () => {
  const reported = [
    [0, "0 B"],
    [512, "512 B"],
    [1000, "1.0 kB"],
    [10_485_760, "10 MB"],
    [104_857_600, "105 MB"],
    [2_147_483_648, "2.1 GB"],
    [8_589_934_592, "8.6 GB"],
  ] as const;
  for (const [bytes, text] of reported) assert.equal(humanBytes(bytes), text);
});

test("sizes have one decimal below 10, and above it a half is rounded to the even number", () => {
  const texts = [9, 10, 9949, 9950, 10_500, 11_500, 10_600].map(humanBytes);
  assert.deepEqual(texts, ["9 B", "10 B", "9.9 kB", "10 kB", "10 kB", "12 kB", "11 kB"]);
});
