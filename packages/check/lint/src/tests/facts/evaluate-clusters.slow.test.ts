import assert from "node:assert/strict";
import { test } from "node:test";
import { readManifest } from "@leaderlab/check-formats";
import { breaks, type Finding, joinDeployments } from "@leaderlab/check-model";
import { judgeFile } from "../../analysis/judge-file.ts";
import { proposeFixes } from "../../fix/fix-file.ts";
import { analyzeDeployment } from "../../results/analyze-deployment.ts";
import { needsFix } from "../../rules/needs-fix.ts";
import { toFinding } from "../../rules/to-finding.ts";

const ready = `{exec: {command: [sh, -c, "timeout 4 lncli state | grep -q SERVER_ACTIVE"]}, timeoutSeconds: 5}`;
const parallel = "podManagementPolicy: Parallel";
const onDelete = "updateStrategy: {type: OnDelete}";

/** An elected set of three. */
const set = (fields: string, container = `readinessProbe: ${ready}`) => `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: lnd}
spec:
  serviceName: lnd
  replicas: 3${fields.replace(/^|\n/g, "\n  ")}
  template:
    metadata: {labels: {app: lnd}}
    spec:
      shareProcessNamespace: true
      containers:
      - name: lnd
        image: lightninglabs/lnd:v0.20.0-beta
        args: [--cluster.enable-leader-election, --db.backend=etcd, --db.etcd.host=etcd:2379, --noseedbackup, --rpclisten=0.0.0.0]
        volumeMounts:
        - {name: tls, mountPath: /root/.lnd/tls.cert, subPath: tls.cert}
        - {name: tls, mountPath: /root/.lnd/tls.key, subPath: tls.key}
        ${container}
      volumes: [{name: tls, secret: {secretName: tls}}]
`;
const budget = `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: lnd}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: lnd}}}
`;
const service = `apiVersion: v1
kind: Service
metadata: {name: lnd}
spec: {selector: {app: lnd}, ports: [{port: 10009}]}
`;

const settings = { contract: "serving" } as const;
const judge = (text: string, kubernetes?: string) =>
  judgeFile({ file: "lnd.yaml", text }, { ...settings, ...(kubernetes && { kubernetes }) });
const rulesIn = (found: { readonly findings: readonly Finding[] }) =>
  found.findings.flatMap(({ rule, severity }) =>
    needsFix({ rule, severity }) ? [`${rule} ${severity}`] : [],
  );

test("a cluster that survives says how long its clients had no node", async () => {
  const { survivals = [], scenarios = [] } = await judge(
    `${set(`${parallel}\n${onDelete}`)}---\n${service}`,
  );
  assert.deepEqual(
    survivals.map(({ subject, answers }) => [subject, answers.map(({ holds }) => holds)]),
    [["StatefulSet lnd", [true, true, true]]],
  );
  assert.match(
    survivals[0]?.answers[0]?.detail ?? "",
    /^clients have no node for about \d.*\(one run\)$/,
  );
  assert.ok(scenarios.every(({ holds }) => holds));
  assert.ok(scenarios.some(({ lanes }) => lanes.some(({ name }) => name === "lnd-2 gets traffic")));
});

test("many nodes with the same settings are several clusters, and each is judged", async () => {
  const names = ["a", "b", "c", "d", "e"];
  const sets = names.map((name) => set("").replaceAll("name: lnd}", `name: lnd-${name}}`));
  const rules = rulesIn(await judge(sets.join("---\n")));
  assert.equal(rules.filter((rule) => rule === "ROLLOUT001 error").length, names.length);
});

test("a disruption budget selects pods by labels and by expressions", async () => {
  const expression = "matchExpressions: [{key: app, operator: In, values: [lnd]}]";
  const other = budget.replace("matchLabels: {app: lnd}", expression);
  const all = (one: string) => `${set(`${parallel}\n${onDelete}`)}---\n${one}`;
  assert.deepEqual(rulesIn(await judge(all(other))), rulesIn(await judge(all(budget))));
  assert.deepEqual(rulesIn(await judge(all(other))), ["ROLLOUT005 error"]);
});

test("a single node without an election is judged alike on Kubernetes and in compose", async () => {
  const flags =
    "--bitcoin.regtest, --bitcoin.node=nochainbackend, --db.backend=bolt, --rpclisten=0.0.0.0:10009";
  const manifest = set("", "readinessProbe: {exec: {command: [nc, -z, localhost, '10009']}}")
    .replace("replicas: 3", "replicas: 1")
    .replace("--cluster.enable-leader-election", flags);
  const compose = `services:
  lnd:
    image: lightninglabs/lnd
    command: [lnd, ${flags}]
    healthcheck: {test: [CMD, nc, -z, localhost, "10009"]}
`;
  for (const [file, text] of Object.entries({ "lnd.yaml": manifest, "compose.yaml": compose })) {
    const { findings, tables = [] } = await judgeFile({ file, text }, settings);
    assert.deepEqual(rulesIn({ findings }), ["PROBE022 note"], file);
    assert.equal(tables.length, 1, file);
    assert.deepEqual(
      tables.flatMap(({ rows }) => rows.filter(breaks)),
      [],
      file,
    );
  }
});

test("the version of Kubernetes decides what a parallel set does", async () => {
  assert.deepEqual(rulesIn(await judge(set(parallel), "1.34")), ["ROLLOUT002 error"]);
  assert.deepEqual(rulesIn(await judge(set(parallel), "1.35")), ["ROLLOUT002 error"]);
  assert.deepEqual(rulesIn(await judge(set(parallel))), ["ROLLOUT003 warning"]);
});

test("objects of several files belong to one deployment", async () => {
  const texts = [
    set(`${parallel}\n${onDelete}`),
    budget,
    service.replace("spec: {", "spec: {publishNotReadyAddresses: true, "),
  ];
  const files = texts.map((text, index) => readManifest({ file: `${index}.yaml`, text }));
  const found = await analyzeDeployment(joinDeployments(files), settings);
  assert.deepEqual(
    found.violations.map(toFinding).map(({ rule, position }) => [rule, position?.file]),
    [
      ["ROUTE012", "0.yaml"],
      ["TIME003", "0.yaml"],
      ["TIME004", "0.yaml"],
      ["ROLLOUT005", "1.yaml"],
      ["ROLLOUT006", "2.yaml"],
    ],
  );
});

test("a fix adds a readiness probe together with what makes updates work with it", async () => {
  const text = `${set("selector: {matchLabels: {app: lnd}}", "resources: {}")}---\n${service}`;
  const { text: fixed, unmended } = await proposeFixes({ file: "lnd.yaml", text }, settings);
  assert.deepEqual(unmended, []);
  assert.match(
    fixed,
    /podManagementPolicy: Parallel\n {2}updateStrategy: \{type: OnDelete\}\n {2}template:/,
  );
  assert.match(fixed, /resources: \{\}\n {8}readinessProbe: \{exec/);
  assert.deepEqual(rulesIn(await judge(fixed)), []);
});

test("a fix of a startup probe also fixes the liveness probe that it held back", async () => {
  const passes = `{exec: {command: [sh, -c, "lncli state | grep -q SERVER_ACTIVE"]}, failureThreshold: 600}`;
  const text = set(
    `${parallel}\n${onDelete}`,
    `startupProbe: ${passes}\n        livenessProbe: ${passes}\n        readinessProbe: ${ready}`,
  );
  const { text: fixed } = await proposeFixes({ file: "lnd.yaml", text }, settings);
  assert.equal(fixed.match(/lncli state >\/dev\/null/g)?.length, 2);
});

test("a fix writes JSON into JSON", async () => {
  const object = {
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
    metadata: { name: "lnd" },
    spec: { minAvailable: 2, selector: { matchLabels: { app: "lnd" } } },
  };
  const pods = { command: ["sh", "-c", "timeout 4 lncli state | grep -q SERVER_ACTIVE"] };
  const args = ["--cluster.enable-leader-election"];
  const lnd = {
    name: "lnd",
    image: "lnd:0.20",
    args,
    readinessProbe: { exec: pods, timeoutSeconds: 5 },
  };
  const template = { metadata: { labels: { app: "lnd" } }, spec: { containers: [lnd] } };
  const owner = { apiVersion: "apps/v1", kind: "StatefulSet", metadata: { name: "lnd" } };
  const items = [{ ...owner, spec: { replicas: 3, template } }, object];
  const text = JSON.stringify({ apiVersion: "v1", kind: "List", items }, null, 2);
  const fixed = await proposeFixes({ file: "lnd.json", text }, settings);
  const [first, second] = JSON.parse(fixed.text).items;
  assert.deepEqual(first.spec.updateStrategy, { type: "OnDelete" });
  assert.deepEqual(second, object, "a budget may protect other pods too");
});
