import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "../../analysis/judge-file.ts";

const serves = "lncli state | grep -q SERVER_ACTIVE";

async function listFindings(text: string): Promise<readonly string[]> {
  const settings = { contract: "serving", kind: "script", role: "readiness" } as const;
  const { findings } = await judgeFile({ file: "probe.sh", text }, settings);
  return findings.map(({ rule, message }) => `${rule}: ${message}`);
}

test("a capitalised key is no finding where it does no harm", async () => {
  assert.deepEqual(
    await listFindings("lncli state | jq -r '.State // .state' | grep -q SERVER_ACTIVE"),
    [],
  );
  assert.deepEqual(
    await listFindings(`docker inspect lnd | jq -e '.[0].State.Running' && ${serves}`),
    [],
  );
});

test("a gRPC health check of another server is not blamed on lnd", async () => {
  assert.deepEqual(await listFindings(`grpc_health_probe -addr=db:50051 && ${serves}`), []);
});

test("a check that reads the state but accepts every one is not said to ignore it", async () => {
  assert.deepEqual(await listFindings("lncli state | grep -q state"), [
    "PROBE002: it passes whichever state lncli reports, also on a standby",
  ]);
});
