import assert from "node:assert/strict";
import { test } from "node:test";
import { createRuleLinter, curl } from "../../testing/rule-linter.ts";

test("PROBE004 knows lnd's own image by its version, and no other image", async () => {
  const { inManifest } = createRuleLinter("PROBE004");
  const probe = `exec: {command: [sh, -c, "${curl} | grep -q SERVER_ACTIVE"]}`;
  const found = async (image: string) =>
    (await inManifest(probe, { image })).map(({ rule }) => rule);
  assert.deepEqual(await found("lightninglabs/lnd:v0.21.0-beta"), ["PROBE004"]);
  assert.deepEqual(await found("docker.io/lightninglabs/lnd"), ["PROBE004"]);
  assert.deepEqual(await found("lightninglabs/lnd:v0.20.1-beta"), []);
  assert.deepEqual(await found("example.com/lnd:v0.21.0"), []);
});
