import assert from "node:assert/strict";
import { test } from "node:test";
import type { Connections } from "./connection.ts";
import { toPageWords } from "./display-names.ts";

const reword = (message: string, ...names: string[]) =>
  toPageWords(message, {
    nodes: names.map((name) => ({ name, kind: "node" })),
  } as unknown as Connections);

test("an error calls a single node by the page's name, and still calls the program lnd", () => {
  assert.equal(
    reword("the channel between lnd and bob", "lnd-1"),
    "the channel between lnd-1 and bob",
  );
  assert.equal(
    reword("lnd has no channel; open one from lnd to bob (leaderlab open-channel)", "lnd-1"),
    "lnd-1 has no channel; open one from lnd-1 to bob",
  );
  for (const text of ["real lnd cannot pay it", "from lnd 0.21", "from lnd's log", "to lnd-1"])
    assert.equal(reword(text, "lnd-1"), text);
  assert.equal(reword("from lnd to bob", "lnd-1", "lnd-2"), "from lnd to bob");
});
