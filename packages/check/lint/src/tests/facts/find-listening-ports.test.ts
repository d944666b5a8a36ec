import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "../../analysis/judge-file.ts";
import { exec, probe } from "../../testing/advice/deployments.ts";

const lncli = (flags = "") => exec(`timeout 4 lncli ${flags} state | grep -q SERVER_ACTIVE`);
const curl = exec("curl -skm 4 https://localhost:8080/v1/state | grep -q SERVER_ACTIVE");
const args = (...flags: string[]) => `args: ${JSON.stringify(flags)}`;
const shell = (flags: string) => `command: [sh, -c, ${JSON.stringify(`exec lnd ${flags}`)}]`;
const onPod = "--rpclisten=$(POD_IP):10009";

/** Returns the PROBE018 and PROBE020 findings for a pod that starts lnd in this way. */
async function describe(start: string, handler: string): Promise<string> {
  const text = `apiVersion: v1
kind: Pod
metadata: {name: lnd}
spec: {containers: [{name: lnd, image: "lightninglabs/lnd:v0.20.0-beta", ${start}, ${probe(handler)},
  env: [{name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}},
    {name: BIND, valueFrom: {configMapKeyRef: {name: other, key: bind}}}]}]}
`;
  const { findings } = await judgeFile({ file: "lnd.yaml", text }, { contract: "serving" });
  return findings
    .filter(({ rule }) => rule === "PROBE018" || rule === "PROBE020")
    .map(({ rule, message, advice }) => `${rule}: ${message}. ${advice}`)
    .join("\n");
}

test("a command that asks localhost misses an lnd that listens only on the pod's address", async () => {
  const grpc = /^PROBE018: it connects to localhost:10009, .* Add rpclisten=localhost:10009 .*$/;
  assert.match(await describe(args(onPod), lncli()), grpc);
  assert.match(await describe(args(onPod), exec("nc -z 127.0.0.1 10009")), grpc);
  assert.match(await describe(shell("--rpclisten=$POD_IP"), lncli()), grpc);
  assert.match(
    await describe(args("--restlisten=$(POD_IP):8080"), curl),
    /^PROBE018: .* Add restlisten=localhost:8080 .*$/,
  );
});

test("a probe is not blamed if it may reach the address on which lnd listens", async () => {
  for (const [start, handler] of [
    [args(onPod, "--rpclisten=localhost:10009"), lncli()],
    [args(onPod), lncli("--rpcserver=$POD_IP:10009")],
    [args(onPod), lncli("--rpcserver=$(hostname -i):10009")],
    [args(onPod), "tcpSocket: {port: 10009}"],
    [args(onPod), curl],
    [args("--rpclisten=$(BIND):10009"), lncli()],
    [args("--rpclisten=lnd.internal:10009"), lncli()],
    [shell("--rpclisten=$BIND:10009"), lncli()],
    [shell("--rpclisten=$(find-address):10009"), lncli()],
  ] as const)
    assert.equal(await describe(start, handler), "", `${start} ${handler}`);
});
