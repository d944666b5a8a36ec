import assert from "node:assert/strict";
import { test } from "node:test";
import { createRuleLinter, curl } from "../../testing/rule-linter.ts";

test("PROBE002 is about traffic, not about liveness", async () => {
  const { rules, inManifest } = createRuleLinter("PROBE002");
  const get = "httpGet: {scheme: HTTPS, port: 8080, path: /v1/state}";
  assert.deepEqual(
    (await inManifest(get)).map(({ rule }) => rule),
    ["PROBE002"],
  );
  assert.deepEqual(await inManifest(get, { field: "livenessProbe" }), []);
  assert.deepEqual(await rules(`${curl} -f >/dev/null`), ["PROBE002"]);
  assert.deepEqual(await rules("lncli state"), ["PROBE002"]);
});
