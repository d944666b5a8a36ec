import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { runToEnd } from "../harness/child-process.ts";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { needs, parts } from "../harness/required-part.ts";

const program = fileURLToPath(new URL("python/use_keys.py", import.meta.url));
const ports = ["--port=0", "--etcd-port=0", "--rest-port=0", "--rpc-port=0"];

test("keys control a playground in a terminal, and Ctrl-Z, fg and Ctrl-C work as usual", {
  ...needs(parts.python, parts.bash),
}, async () => {
  const up = [process.execPath, leaderlabBin, "up", ...ports];
  const { code, output } = await runToEnd([parts.python.program, program, ...up]);
  assert.equal(code, 0, output);
});
