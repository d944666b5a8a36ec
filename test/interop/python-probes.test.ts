import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { runProbeIn } from "@leaderlab/check-shell/judge-in";
import { needs, parts } from "../harness/required-part.ts";

const state = 'json.load(sys.stdin)["state"]';
const inputs = [
  '{"state":"SERVER_ACTIVE"}',
  '{"state":"LOCKED"}',
  '{"code":2}',
  "[]",
  "null",
  "Bad Gateway",
  "",
];

for (const script of [
  `import sys, json; print(${state})`,
  `import json,sys; sys.exit(${state} != "SERVER_ACTIVE")`,
  `import json,sys\nsys.exit(0 if ${state}=="SERVER_ACTIVE" else 1)`,
  `import json, sys; assert ${state} == "SERVER_ACTIVE"`,
])
  test(
    `the virtual shell agrees with Python on ${JSON.stringify(script)}`,
    needs(parts.anyPython),
    async () => {
      for (const input of inputs) {
        const real = spawnSync(parts.anyPython.program, ["-c", script], {
          input,
          encoding: "utf8",
        });
        const ours = await runProbeIn(
          "SERVER_ACTIVE",
          `printf %s '${input}' | python3 -c '${script}' 2>/dev/null`,
        );
        assert.deepEqual([ours.exitCode, ours.output], [real.status, real.stdout], input);
      }
    },
  );
