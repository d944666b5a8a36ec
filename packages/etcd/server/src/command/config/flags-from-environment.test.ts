import assert from "node:assert/strict";
import { test } from "node:test";
import { recordingLog } from "../../testing/parsed-flags.ts";
import { flagsFromEnvironment } from "./flags-from-environment.ts";

test("an unrecognized variable is logged with its value, unless it holds a password", () => {
  const { log, lines } = recordingLog();
  flagsFromEnvironment({ ETCD_ROOT_PASSWORD: "hunter2", ETCD_COLOUR: "red" }, new Set(), log);
  assert.deepEqual(
    lines.map((line) => line["environment-variable"]),
    ["ETCD_ROOT_PASSWORD=[redacted]", "ETCD_COLOUR=red"],
  );
});
