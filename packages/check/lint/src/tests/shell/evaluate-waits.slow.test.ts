import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "../../analysis/judge-file.ts";

const judge = (...lines: readonly string[]) =>
  judgeFile({ file: "a.sh", text: `#!/bin/sh\n${lines.join("\n")}\n` }, { contract: "serving" });
const listRules = async (...lines: readonly string[]) =>
  (await judge(...lines)).findings.map(({ rule }) => rule);

const waitFor = (lncli: string) => `until ${lncli} state | grep -q SERVER_ACTIVE; do sleep 1; done`;
const waitForPort = (address: string) => `until nc -z ${address}; do sleep 1; done`;
const waitForHost = (host: string) => waitFor(`lncli --rpcserver=${host}:10009`);
const wait = waitFor("lncli");
const use = "lncli newaddress p2wkh";

test("a wait in the background protects only its own job, until the script waits for that", async () => {
  for (const [lines, rules] of [
    [[`${wait} &`, use], ["PROBE021"]],
    [[`ready() { ${wait}; }`, "ready &", use, "wait"], ["PROBE021"]],
    [[`ready() { ${wait} & }`, "ready", use], ["PROBE021"]],
    [[`${wait} &`, "wait $!", use], []],
    [[`${wait} &`, wait, use], []],
    [[`setup() { ${wait}; ${use}; }`, "setup &", "setup &", "wait"], []],
  ] as const)
    assert.deepEqual(await listRules(...lines), rules, lines.join("\n"));
});

test("only a later wait for the same node excuses a wait that ends early", async () => {
  const [alice, bob] = [waitForPort("alice 10009"), waitForPort("bob 10009")];
  for (const [lines, rules] of [
    [[alice, waitForHost("bob")], ["PROBE013"]],
    [[alice, waitFor("docker exec bob lncli")], ["PROBE013"]],
    [[waitForPort("localhost 10010"), waitForHost("localhost")], ["PROBE013"]],
    [[alice, bob, waitForHost("alice"), waitFor("docker exec bob lncli")], []],
    [[bob, `for node in alice bob; do ${waitForHost("$node")}; done`], []],
    [[alice, wait], []],
  ] as const)
    assert.deepEqual(await listRules(...lines, use), rules, lines.join("\n"));
});

test("a wait in the background is fine if the script does not depend on it, or joins it", async () => {
  const job = `(${wait}; touch /tmp/ready) &`;
  for (const lines of [
    [job, "chmod +x /bin/lncli", `echo "Try: ${use}"`, 'trap "lncli stop" TERM', "lncli --version"],
    [job, "curl http://vault:8200/v1/secret/lnd"],
    [job, "until [ -f /tmp/ready ]; do sleep 1; done", use],
    [job, "while kill -0 $!; do sleep 1; done", use],
    ["join() { wait; }", "finish() { join; }", job, "finish", use],
    [waitForHost("alice"), `${waitForHost("bob")} &`, `docker exec alice ${use}`],
  ])
    assert.deepEqual(await listRules(...lines), [], lines.join("\n"));
  const lines = [waitForHost("alice"), `${waitForHost("bob")} &`, `docker exec bob ${use}`];
  assert.deepEqual(await listRules(...lines), ["PROBE021"]);
});

test("only a command that calls lnd counts as a use between two waits", async () => {
  for (const [between, rules] of [
    ['echo "polling with lncli"', []],
    [`fund() { ${use}; }; echo "about to fund"`, []],
    ['CLI="lncli --network=regtest"', []],
    ['CLI="lncli --network=regtest"; $CLI newaddress p2wkh', ["PROBE013"]],
    [`echo "$(${use})"`, ["PROBE013"]],
    ["lncli addinvoice --memo created 5", ["PROBE013"]],
    ["curl -k https://localhost:8080/v1/balance/channels", ["PROBE013"]],
  ] as const)
    assert.deepEqual(
      await listRules(waitForPort("localhost 10009"), between, wait),
      rules,
      between,
    );
});

test("two waits may name the same node in different ways", async () => {
  const both = "until nc -z alice 10009 && nc -z bob 10009; do sleep 1; done";
  for (const lines of [
    [waitForPort("172.20.0.5 10009"), waitFor("docker exec alice lncli")],
    [waitForPort("lnd.bitcoin.svc.cluster.local 10009"), waitFor("kubectl exec lnd-0 -- lncli")],
    [
      "until docker exec -it alice nc -z localhost 10009; do sleep 1; done",
      waitFor("docker exec -u lnd alice lncli"),
    ],
    [both, waitForHost("alice"), waitForHost("bob")],
  ])
    assert.deepEqual(await listRules(...lines, use), [], lines.join("\n"));
  assert.deepEqual(await listRules(both, waitForHost("alice"), use), ["PROBE013"]);
  const pods = [waitForPort("lnd-0.lnd 10009"), waitForHost("lnd-1.lnd")];
  assert.deepEqual(await listRules(...pods, use), ["PROBE013"]);
});

test("no wait for lnd is left out in silence", async () => {
  const others = Array.from({ length: 24 }, (_, index) => waitForPort(`db${index} 5432`));
  const { unjudged = [] } = await judge(waitForPort("lnd 10009"), use, ...others);
  assert.match(unjudged[0]?.message ?? "", /only the last 24 loops/);
  assert.equal(unjudged[0]?.position?.line, 2);
  assert.deepEqual((await judge(...others, wait, use)).unjudged, []);
  const helper = `ready() { for i in 1 2; do lncli state | grep -q SERVER_ACTIVE && return; sleep 1; done; false; }`;
  const calls = Array.from({ length: 4 }, () => "ready || exit 1");
  assert.deepEqual(await listRules(helper, ...calls, "ready || true", use), ["PROBE013"]);
});
