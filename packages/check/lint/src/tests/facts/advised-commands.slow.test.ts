import assert from "node:assert/strict";
import { test } from "node:test";
import type { CheckContract } from "@leaderlab/check-model";
import { judgeFile } from "../../analysis/judge-file.ts";
import { proposeFixes } from "../../fix/fix-file.ts";
import { needsFix } from "../../rules/needs-fix.ts";
import { exec, probe } from "../../testing/advice/deployments.ts";

const httpGet = probe("httpGet: {scheme: HTTPS, port: 8080, path: /v1/state}");
const certificate = "tlscertpath=/tls/tls.crt";
const serves = "| grep -q SERVER_ACTIVE";

/** Renders one node whose options are in a mounted lnd.conf. */
const manifest = (options: readonly string[], container: string, replicas = 1) => `apiVersion: v1
kind: ConfigMap
metadata: {name: lnd}
data: {lnd.conf: ${JSON.stringify(["restlisten=0.0.0.0:8080", ...options].join("\n"))}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: lnd}
spec: {replicas: ${replicas}, template: {metadata: {labels: {app: lnd}}, spec: {
  shareProcessNamespace: true, volumes: [{name: conf, configMap: {name: lnd}}],
  containers: [{name: lnd, image: "lightninglabs/lnd:v0.20.0-beta", args: [--configfile=/conf/lnd.conf],
    volumeMounts: [{name: conf, mountPath: /conf}], ${container}}]}}}
`;

async function listProblems(text: string, contract: CheckContract = "serving", file = "lnd.yaml") {
  const { findings, unjudged = [] } = await judgeFile({ file, text }, { contract });
  assert.deepEqual(unjudged, []);
  return findings.filter((finding) => /^PROBE/.test(finding.rule) && needsFix(finding));
}

const rows: readonly (readonly [readonly string[], CheckContract, string])[] = [
  [[certificate], "serving", `--tlscertpath=/tls/tls.crt state ${serves}`],
  [
    ["lnddir=/data", "rpclisten=0.0.0.0:11009", "bitcoin.signet=1"],
    "serving",
    `--lnddir=/data --rpcserver=localhost:11009 state ${serves}`,
  ],
  [
    ["datadir=/data", "bitcoin.signet=1"],
    "synced",
    "--network=signet --macaroonpath=/data/chain/bitcoin/signet/admin.macaroon getinfo | grep -q synced_to_chain.*true",
  ],
];

for (const [options, contract, command] of rows) {
  test(`the advice and the fix work on a node with ${options.join(", ")}`, async () => {
    const check = `timeout 4 lncli ${command}`;
    const text = manifest(options, httpGet);
    const [finding] = await listProblems(text, contract);
    assert.ok(finding?.advice.includes(check), finding?.advice);
    assert.deepEqual(await listProblems(manifest(options, probe(exec(check))), contract), []);
    const fixed = await proposeFixes({ file: "lnd.yaml", text }, { contract });
    assert.ok(fixed.text.includes(check), fixed.diff);
  });
}

test("the advice and the fix end within the probe's timeout", async () => {
  for (const [container, seconds] of [
    [httpGet.replace("timeoutSeconds: 5", "timeoutSeconds: 3"), 2],
    [httpGet.replace(", timeoutSeconds: 5", ""), 1],
    [httpGet.replace("timeoutSeconds: 5", "timeoutSeconds: 30"), 4],
    [probe(exec("timeout 10 lncli state")), 4],
    [probe(exec("timeout 3 lncli state")), 3],
  ] as const) {
    const check = `timeout ${seconds} lncli state ${serves}`;
    const text = manifest([], container);
    const [finding] = await listProblems(text);
    assert.ok(finding?.advice.includes(check), finding?.advice);
    const fixed = await proposeFixes({ file: "lnd.yaml", text }, { contract: "serving" });
    assert.ok(fixed.text.includes(check), fixed.diff);
  }
});

test("a probe that lacks a flag is told lncli's error and the flag", async () => {
  const check = `timeout 4 lncli --tlscertpath=/tls/tls.crt state ${serves}`;
  for (const call of ["lncli state", "lncli --tlscertpath /old.crt state 2>/dev/null"]) {
    const text = manifest([certificate], probe(exec(`timeout 4 ${call} ${serves}`)));
    const [finding] = await listProblems(text);
    assert.match(finding?.message ?? "", /could not load TLS cert.* no such file or directory\)/);
    assert.equal(finding?.advice, `Check the state: ${check}.`);
    const fixed = await proposeFixes({ file: "lnd.yaml", text }, { contract: "serving" });
    assert.ok(fixed.text.includes(JSON.stringify(check)), fixed.diff);
  }
});

test("the advice about a moved port has the node's other flags too", async () => {
  const options = [certificate, "rpclisten=localhost:11009"];
  const [finding] = await listProblems(manifest(options, probe(exec(`lncli state ${serves}`))));
  assert.match(finding?.advice ?? "", /lncli --tlscertpath=\S+ --rpcserver=localhost:11009 state/);
});

test("a missing probe is added with the node's flags", async () => {
  const service = `{apiVersion: v1, kind: Service, metadata: {name: lnd}, spec: {selector: {app: lnd}, ports: [{port: 8080}]}}`;
  const options = [certificate, "cluster.enable-leader-election=1", "db.etcd.host=etcd:2379"];
  const text = `${manifest(options, "tty: false", 2)}---\n${service}`;
  const [finding] = await listProblems(text);
  assert.equal(finding?.rule, "PROBE015");
  assert.match(finding.advice, /timeoutSeconds: 5 .*timeout 4 /);
  for (const part of [finding.advice, finding.edits?.[0]?.text ?? ""])
    assert.match(part, /lncli --tlscertpath=\/tls\/tls\.crt state/);
});

test("a path that differs between nodes is left for the user to fill in", async () => {
  const env = "env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]";
  const text = manifest([], `${env}, ${httpGet}`, 2).replace(
    "args: [",
    'args: ["--lnddir=/data/$(POD)", ',
  );
  assert.match((await listProblems(text))[0]?.advice ?? "", /lncli --lnddir=<lnddir> state/);
  assert.equal((await proposeFixes({ file: "lnd.yaml", text }, { contract: "serving" })).diff, "");
});

test("the advice never repeats the command that failed", async () => {
  const container = `env: [{name: LNCLI_NETWORK, value: main}], ${probe(exec(`lncli state ${serves}`))}`;
  const [finding] = await listProblems(manifest([], container));
  assert.match(finding?.message ?? "", /unknown network: main/);
  assert.doesNotMatch(finding?.advice ?? "lncli state", /lncli state/);
});

test("lncli on a Unix socket, which is not simulated, is not said to fail", async () => {
  const check = probe(exec(`lncli --rpcserver=unix:///run/lnd.sock state ${serves}`));
  const text = manifest(
    ["bitcoin.regtest=true", "bitcoin.node=nochainbackend", "rpclisten=unix:///run/lnd.sock"],
    check,
  );
  const { findings, unjudged } = await judgeFile(
    { file: "lnd.yaml", text },
    { contract: "serving" },
  );
  assert.ok(findings.every(({ severity }) => severity !== "error"));
  assert.match(unjudged?.[0]?.message ?? "", /unix/);
});

test("a script that asks another host with curl is advised a request that works", async () => {
  const check = `curl --max-time 4 -s -k https://lnd:8080/v1/state ${serves}`;
  for (const request of [
    "curl -sf http://lnd:8080/v1/state",
    "curl -s https://lnd:8080/v1/state",
  ]) {
    const text = `${request} ${serves}\n`;
    const [finding] = await listProblems(text, "serving", "probe.sh");
    assert.equal(finding?.advice, `Check the state: ${check}.`);
    const fixed = await proposeFixes({ file: "probe.sh", text }, { contract: "serving" });
    assert.equal(fixed.text, text, "only the user can decide to skip verification");
  }
});
