import assert from "node:assert/strict";
import { test } from "node:test";
import { proposeFixes } from "@leaderlab/check-lint";
import type { CheckReport } from "@leaderlab/check-model";
import { formatReports, reportFormats } from "@leaderlab/check-report";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { applyPatch } from "diff";
import { checkCommand } from "./check-command.ts";
import { checkUrl } from "./check-url.ts";
import { checkFile } from "./project/check-paths.ts";

const settings = { clock: createVirtualClock(), random: createSeededRandom(1), isLintOnly: true };
const base64 = (text: string) => Buffer.from(text).toString("base64");
const conf = `bitcoind.rpcpass=hunter2
hunter3=hunter4
cluster.enable-leader-election=true
cluster.leader-session-ttl=10
`;
const secret = (field: string) =>
  `apiVersion: v1\nkind: Secret\nmetadata: {name: conf}\n${field}\n`;
const statefulSet = (container: string) => `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: lnd}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  template:
    spec:
      volumes: [{name: conf, secret: {secretName: conf}}]
      containers:
      - {name: lnd, image: lnd, volumeMounts: [{name: conf, mountPath: /conf}], ${container}}
`;
const probe = (command: string) => `readinessProbe: {exec: {command: [sh, -c, "${command}"]}}`;

function assertHidden(report: CheckReport, text: string): void {
  assert.notEqual(report.findings.length + report.problems.length, 0, "nothing was reported");
  for (const format of reportFormats) {
    const output = formatReports([report], format, { sourceOf: () => text });
    assert.doesNotMatch(output, /hunter|deadbeef/, format);
    assert.ok(!output.includes(base64(conf).slice(0, 16)), format);
  }
}

const files: readonly (readonly [name: string, file: string, text: string])[] = [
  ["a Secret's data", "a.yaml", secret(`data:\n  lnd.conf: ${base64(conf)}`)],
  ["a Secret's stringData", "a.yaml", secret(`stringData: {lnd.conf: ${JSON.stringify(conf)}}`)],
  [
    "a base64 lnd.conf in Helm values",
    "values.yaml",
    `lnd:\n  image: lnd\n  lnd.conf: ${base64(conf)}\n`,
  ],
  ["a misspelled password option", "lnd.conf", "bitcoind.rpcpsas=hunter2\n"],
  ["a password with spaces", "lnd.conf", "db.etcd.xpass.password=hunter2 hunter3\n"],
  [
    "a variable that a probe prints",
    "a.yaml",
    statefulSet(`env: [{name: PASSWORD, value: hunter2}], ${probe("echo $PASSWORD; lncli state")}`),
  ],
  [
    "a flag beside a probe",
    "a.yaml",
    statefulSet(`args: [--db.postgres.dsn=postgres://lnd:hunter2@db/lnd], ${probe("lncli state")}`),
  ],
  [
    "an HTTP header",
    "a.yaml",
    statefulSet(
      "readinessProbe: {httpGet: {scheme: HTTPS, port: 8080, path: /v1/state, httpHeaders: [{name: Authorization, value: hunter2}]}}",
    ),
  ],
  [
    "the data in a SecretList",
    "a.yaml",
    `apiVersion: v1\nkind: SecretList\nitems:\n- data: {lnd.conf: ${JSON.stringify(conf)}}\n`,
  ],
  [
    "a password in an argument of its own",
    "a.yaml",
    statefulSet(
      'readinessProbe: {exec: {command: [curl, -sku, "me:hunter2", "https://localhost:8080/v1/state"]}}',
    ),
  ],
  [
    "a compose variable with spaces",
    "compose.yaml",
    `services:
  lnd:
    image: lnd
    environment: [WALLET_PASSWORD=hunter2 hunter3]
    healthcheck: {test: "echo $$WALLET_PASSWORD; lncli state"}
`,
  ],
  [
    "passwords with special characters",
    "lnd.conf",
    `bitcoind.rpcpass={hunter2
btcd.rpcpass=$hunter3
bitcoin.mainnett=true
; db.etcd.pass=old hunter4
db.postgres.dsn=postgres://lnd:hunter5/hunter6@db/lnd
`,
  ],
  ["a wallet password", "a.sh", "echo hunter2 | lncli unlock --stdin; lncli state | jq -e .State"],
  [
    "a default in a script",
    "a.sh",
    `P=\${RPCPASS:-hunter2}; echo "$P"; lncli state | grep -q ACTIVE`,
  ],
  [
    "a macaroon",
    "a.sh",
    "curl -sk -H 'Grpc-Metadata-macaroon: 0201deadbeefdeadbeef' https://lnd:8080/v1/state",
  ],
];

for (const [name, file, text] of files) {
  test(`no report or patch contains ${name}`, async () => {
    assertHidden(await checkFile({ file, text }, settings), text);
    const { diff, mended, unmended } = await proposeFixes({ file, text }, { contract: "serving" });
    const messages = [...mended, ...unmended.map(({ finding }) => finding)].map(
      (one) => one.message,
    );
    assert.doesNotMatch(diff + messages.join(), /hunter|deadbeef/);
  });
}

test("a YAML error does not quote a password that looks like an alias or a block header", async () => {
  for (const password of ["*hunter2", ">hunter2"]) {
    const text = `# lnd\n${secret(`stringData:\n  a: ${password}`)}`;
    assertHidden(await checkFile({ file: "lnd.yaml", text }, settings), text);
  }
});

test("no report contains the password in a command or a URL", async () => {
  const command = "curl -sku me:hunter2 https://localhost:8080/v1/state";
  assertHidden(await checkCommand(command, settings), command);
  assertHidden(await checkUrl("https://me:hunter2@localhost:8080/v1/state", settings), "");
  assertHidden(await checkUrl("ftp://me:hunter2@localhost/", settings), "");
});

test("an lnd.conf in a Secret is decoded and checked", async () => {
  const workload = statefulSet(probe("lncli state | grep -q SERVER_ACTIVE"));
  const text = `${workload}---\n${secret(`data: {lnd.conf: ${base64(conf)}}`)}`;
  const { findings } = await checkFile({ file: "a.yaml", text }, settings);
  const rules = findings.map(({ rule }) => rule);
  assert.ok(rules.includes("ROLLOUT003") && rules.includes("TIME001"), rules.join());
});

test("a patch still applies when a password is near the change, and is marked when it cannot", async () => {
  const fix = (text: string) => proposeFixes({ file: "lnd.conf", text }, { contract: "serving" });
  const near =
    "cluster.enable-leader-election=true\nbitcoind.rpcpass=hunter2\n\ncluster.leader-session-ttl=30\n";
  const applicable = await fix(near);
  assert.doesNotMatch(applicable.diff, /hunter|\*/);
  assert.notEqual(applicable.text, near);
  assert.equal(applyPatch(near, applicable.diff), applicable.text);
  const text = `services: {lnd: {image: lightninglabs/lnd, command: [--bitcoind.rpcpass=hunter2], healthcheck: {test: [CMD, lncli, state]}}}\n`;
  const masked = await proposeFixes({ file: "compose.yaml", text }, { contract: "serving" });
  assert.deepEqual([masked.isDiffRedacted, masked.text.includes("hunter2")], [true, true]);
  assert.doesNotMatch(masked.diff, /hunter/);
});

test("a password that is an ordinary word does not garble check's own texts", async () => {
  const textsWith = async (password: string) => {
    const text = `services:
  lnd:
    image: lightninglabs/lnd:v0.20.0-beta
    command: --bitcoin.regtest --bitcoin.node=bitcoind --bitcoind.rpcuser=u --bitcoind.rpcpass=${password}
    healthcheck: {test: [CMD, lncli, state]}
`;
    const { findings } = await checkFile({ file: "compose.yaml", text }, settings);
    return findings.map(({ message, advice }) => `${message} ${advice}`).join("\n");
  };
  const expected = await textsWith("hunter2");
  for (const word of ["pass", "leader", "state"]) {
    assert.match(expected, new RegExp(`\\b${word}\\b`));
    assert.equal(await textsWith(word), expected);
  }
});
