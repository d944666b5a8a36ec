import assert from "node:assert/strict";
import { test } from "node:test";
import { createRuleLinter } from "../../testing/rule-linter.ts";

test("PROBE011 finds gRPC health checks of all sorts", async () => {
  const { rules, inManifest } = createRuleLinter("PROBE011");
  assert.deepEqual(
    (await inManifest("grpc: {port: 10009}")).map(({ rule }) => rule),
    ["PROBE011"],
  );
  assert.deepEqual(await rules("grpc_health_probe -addr=localhost:10009"), ["PROBE011"]);
  assert.deepEqual(await rules("grpcurl -insecure localhost:10009 grpc.health.v1.Health/Check"), [
    "PROBE011",
  ]);
  assert.deepEqual(await rules("grpcurl -insecure localhost:10009 lnrpc.State/GetState"), []);
});
