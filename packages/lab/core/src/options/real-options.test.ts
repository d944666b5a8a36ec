import assert from "node:assert/strict";
import { test } from "node:test";
import type { LabOptions } from "./lab-options.ts";
import { checkRealFlags, checkRealOptions, checkRealVersion } from "./real-options.ts";

const code = "LAB_UNSUPPORTED";

test("an option may repeat what a real lab has anyway", () => {
  const options: LabOptions = { nodes: 1, clock: "real", speed: 1, bitcoind: false, etcdPort: 0 };
  assert.doesNotThrow(() => checkRealOptions({ ...options, peers: ["bob"], acceptKeysend: true }));
});

test("a refused option says how to get simulated nodes", () => {
  assert.throws(() => checkRealOptions({ nodes: 2 }), {
    code,
    message:
      /cannot have `nodes: 2`\. Leave it out, or unset LEADERLAB_REAL to simulate the nodes\.$/,
  });
  assert.throws(() => checkRealOptions({ real: "bin", locked: true }), {
    code,
    message: /or leave out `real` to simulate/,
  });
});

test("a refusal does not repeat a value that may be a secret", () => {
  const isDiscreet = (error: Error & { code: string }) =>
    error.code === code && !error.message.includes("hunter2");
  assert.throws(() => checkRealOptions({ etcdUser: "lnd:hunter2" }), isDiscreet);
  assert.throws(() => checkRealFlags(["--btcd.rpcpass=hunter2"]), isDiscreet);
});

test("lndVersion has to name the real program's version", () => {
  for (const wanted of [undefined, "0.21", "0.21.8", "v0.21.8-beta"])
    assert.doesNotThrow(() => checkRealVersion(wanted, "0.21.8"));
  for (const wanted of ["0.2", "0.22", "0.21.1"])
    assert.throws(() => checkRealVersion(wanted, "0.21.18"), { code });
});
