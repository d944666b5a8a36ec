import assert from "node:assert/strict";
import { test } from "node:test";
import { splitGlobalFlags } from "./global-flags.ts";

test("the global flags end at the command, also after a flag that takes no value", () => {
  const line = "-n regtest --node bob --lnddir=/x --no-macaroons getinfo --node alice";
  const { flags, rest } = splitGlobalFlags(line.split(" "));
  assert.deepEqual(
    flags.map(({ name, value }) => `${name} ${value}`),
    ["network regtest", "node bob", "lnddir /x", "no-macaroons undefined"],
  );
  assert.deepEqual(rest, ["getinfo", "--node", "alice"]);
});
