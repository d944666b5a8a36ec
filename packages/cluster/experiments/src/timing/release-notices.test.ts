import assert from "node:assert/strict";
import { test } from "node:test";
import { getRelease } from "@leaderlab/lnd-node/release";
import { explainRejectedConf } from "./release-notices.ts";

test("a rejected file names the nearest release that accepts it, but none for a typo", () => {
  for (const [text, version, expected] of [
    ["[watchonlynode]", "0.21.2", /^lnd 0\.21\.2 rejects this file, but 0\.22\.0 accepts it$/],
    ["[watchonlynode]", "0.22.0", /^none$/],
    ["[watchonlynod]", "0.22.0", /^none$/],
    ["db.use-native-sql-walet=1", "0.22.0", /^none$/],
  ] as const)
    assert.match(explainRejectedConf(text, getRelease(version)) ?? "none", expected);
});
