import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import { Replay } from "./testing/replay.ts";

// test/interop/raft.test.ts says how it was recorded.
const recording = new URL("testing/real-raft.txt.gz", import.meta.url);

test("a recorded run of the real raft gives the same messages, entries and states", () => {
  const replay = new Replay();
  for (const line of gunzipSync(readFileSync(recording)).toString().trimEnd().split("\n")) {
    replay.read(line);
  }
  replay.end();
});
