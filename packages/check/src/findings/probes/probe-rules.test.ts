import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "../../check/judge-file.ts";
import type { LintSettings } from "../../model/file-kind.ts";
import type { Finding } from "../../model/finding.ts";
import type { RuleId } from "../../model/rule-id.ts";
import { assertRows } from "../../testing/assert-rows.ts";
import { manifest } from "../../testing/manifest.ts";
import { textIn } from "../../testing/source-ranges.ts";

/** Lints scripts and manifests, and shows only what these rules find: a new rule never changes the tests of others. */
function linterOf(...ids: readonly RuleId[]) {
  const isOwn = ({ rule }: Finding) => ids.length === 0 || ids.includes(rule);
  const lint = async (text: string, settings: Partial<LintSettings> = {}) => {
    const source = { file: "x", text };
    const given = { contract: "serving", kind: "script", role: "readiness", ...settings } as const;
    const linted = await judgeFile(source, given);
    return { ...linted, findings: linted.findings.filter(isOwn) };
  };
  const rules = async (text: string, settings: Partial<LintSettings> = {}) =>
    (await lint(text, settings)).findings.map(({ rule }) => rule);
  const inManifest = async (
    probe: string,
    options: Partial<Parameters<typeof manifest>[0]> = {},
  ) => {
    const source = { file: "m.yaml", text: manifest({ probe: [probe], ...options }) };
    return (await judgeFile(source, { contract: "serving" })).findings.filter(isOwn);
  };
  return { lint, rules, inManifest };
}

const curl = "curl -s -k https://localhost:8080/v1/state";

test("PROBE001 points at the key, wherever it is written", async () => {
  const { lint, rules } = linterOf("PROBE001");
  for (const script of [
    `${curl} | jq .State | grep A`,
    `${curl} | jq -r '.["State"]'`,
    `lncli state | jq -r .STATE`,
    `${curl} | grep -q '"State":"SERVER_ACTIVE"'`,
    `x=$(${curl} | jq -r '.State // empty'); [ "$x" = SERVER_ACTIVE ]`,
  ]) {
    const [finding] = (await lint(script)).findings.filter(({ rule }) => rule === "PROBE001");
    const { column = 0, endColumn = 0 } = finding?.position ?? {};
    assert.match(script.slice(column - 1, endColumn - 1), /^(State|STATE)$/, script);
  }
  assert.ok(!(await rules(`${curl} | jq -r .state | grep -q State`)).includes("PROBE001"));
});

test("PROBE001 finds its place in folded and quoted YAML too", async () => {
  for (const command of [
    `command: [sh, -c, '${curl} | jq .''State'' | grep A']`,
    `command: [sh, -c, "x=\\"1\\"; ${curl} | jq .State | grep A"]`,
    `command:\n${" ".repeat(14)}- sh\n${" ".repeat(14)}- -c\n${" ".repeat(14)}- >-\n${" ".repeat(16)}${curl}\n${" ".repeat(16)}| jq .State\n${" ".repeat(16)}| grep A`,
  ]) {
    const text = manifest({ probe: ["exec:", `  ${command}`] });
    const source = { file: "m.yaml", text };
    const { findings } = await judgeFile(source, { contract: "serving" });
    const {
      line = 0,
      column = 0,
      endColumn = 0,
    } = findings.find(({ rule }) => rule === "PROBE001")?.position ?? {};
    assert.equal(text.split("\n")[line - 1]?.slice(column - 1, endColumn - 1), "State", command);
  }
});

test("PROBE002 is about traffic, not about liveness", async () => {
  const { rules, inManifest } = linterOf("PROBE002");
  const get = "httpGet: {scheme: HTTPS, port: 8080, path: /v1/state}";
  assert.deepEqual(
    (await inManifest(get)).map(({ rule }) => rule),
    ["PROBE002"],
  );
  assert.deepEqual(await inManifest(get, { field: "livenessProbe" }), []);
  assert.deepEqual(await rules(`${curl} -f >/dev/null`), ["PROBE002"]);
  assert.deepEqual(await rules("lncli state"), ["PROBE002"]);
});

test("PROBE003 depends on the shell", async () => {
  const { lint, rules } = linterOf("PROBE003");
  const script = "set -euo pipefail\nlncli state | grep -q SERVER_ACTIVE";
  assert.deepEqual(await rules(script), ["PROBE003"]);
  assert.deepEqual(await rules(script, { shell: "dash" }), ["PROBE003"]);
  assert.deepEqual(await rules(script, { shell: "busybox" }), []);
  assert.deepEqual(await rules(script, { shell: "bash" }), []);
  assert.deepEqual(await rules(`#!/usr/bin/env bash\n${script}`), []);
  assert.deepEqual(
    await rules(`bash -c 'set -o pipefail; lncli state | grep -q SERVER_ACTIVE'`),
    [],
  );
  assert.deepEqual(
    (await lint(script)).findings[0]?.edits?.map(({ text }) => text),
    ["set -eu"],
  );
});

test("PROBE004 knows lnd's own image by its version, and no other image", async () => {
  const { inManifest } = linterOf("PROBE004");
  const probe = `exec: {command: [sh, -c, "${curl} | grep -q SERVER_ACTIVE"]}`;
  const found = async (image: string) =>
    (await inManifest(probe, { image })).map(({ rule }) => rule);
  assert.deepEqual(await found("lightninglabs/lnd:v0.21.0-beta"), ["PROBE004"]);
  assert.deepEqual(await found("docker.io/lightninglabs/lnd"), ["PROBE004"]);
  assert.deepEqual(await found("lightninglabs/lnd:v0.20.1-beta"), []);
  assert.deepEqual(await found("example.com/lnd:v0.21.0"), []);
});

test("PROBE005 is silent where the pattern allows UNLOCKED on purpose, or matches the whole word", async () => {
  const { rules } = linterOf("PROBE005");
  assert.ok((await rules("lncli state | grep -q LOCKED && lncli unlock")).includes("PROBE005"));
  for (const script of [
    "lncli state | grep -qw LOCKED",
    "lncli state | grep -q '\"LOCKED\"'",
    "lncli state | grep -qE 'LOCKED|UNLOCKED'",
    `${curl} | jq -r .state | grep -qx LOCKED`,
  ]) {
    assert.ok(!(await rules(script, { contract: "leader" })).includes("PROBE005"), script);
  }
});

test("PROBE005 accepts a match of UNLOCKED where the contract or the role wants one", async () => {
  const { rules } = linterOf("PROBE005");
  const script = "lncli state | grep -qE 'NON_EXISTING|LOCKED|ACTIVE'";
  assert.deepEqual(await rules(script, { contract: "leader" }), []);
  assert.deepEqual(await rules(script), ["PROBE005"]);
  const isAlive = "lncli state | grep -qE 'WAITING|NON_EXISTING|LOCKED|ACTIVE'";
  assert.deepEqual(await rules(isAlive, { role: "liveness" }), []);
  assert.deepEqual(await rules(isAlive, { role: "startup" }), []);
  assert.deepEqual(await rules("lncli state | grep -q LOCKED", { contract: "leader" }), [
    "PROBE005",
  ]);
});

test("PROBE006 and PROBE007 accept probes that pass on a standby", async () => {
  const { inManifest } = linterOf("PROBE006", "PROBE007");
  const exec = (script: string) => `exec: {command: [sh, -c, "${script}"]}`;
  for (const field of ["livenessProbe", "startupProbe"] as const) {
    for (const probe of [exec("lncli state"), exec("pidof lnd"), "tcpSocket: {port: 10009}"]) {
      assert.deepEqual(await inManifest(probe, { field }), [], probe);
    }
  }
  const strict = exec("lncli state | grep -q SERVER_ACTIVE");
  assert.equal((await inManifest(strict, { field: "livenessProbe" }))[0]?.rule, "PROBE006");
  const [startup] = await inManifest(strict, { field: "startupProbe" });
  assert.match(
    `${startup?.rule} ${startup?.severity} ${startup?.message}`,
    /^PROBE007 error .* after 30 s,/,
  );
});

test("PROBE008 is about lncli's spaces, none, one or two", async () => {
  const { lint, rules } = linterOf("PROBE008");
  for (const pattern of [
    '"state":"SERVER_ACTIVE"',
    '"state": "SERVER_ACTIVE"',
    '"state":  "SERVER_ACTIVE"',
  ]) {
    const script = `lncli state | grep -q '${pattern}'`;
    const [finding, ...others] = (await lint(script)).findings;
    assert.deepEqual([finding?.rule, others.length], ["PROBE008", 0], script);
    const { column = 0, endColumn = 0 } = finding?.position ?? {};
    const fixed =
      script.slice(0, column - 1) + finding?.edits?.[0]?.text + script.slice(endColumn - 1);
    assert.equal(fixed, `lncli state | grep -q '"state": *"SERVER_ACTIVE"'`);
  }
  assert.deepEqual(await rules(`${curl} | grep -q '"state":"SERVER_ACTIVE"'`), []);
});

test("PROBE009 is about sleeping for longer than the limit", async () => {
  const { rules } = linterOf("PROBE009");
  assert.deepEqual(await rules("sleep 2; lncli state | grep -q SERVER_ACTIVE"), ["PROBE009"]);
  assert.deepEqual(await rules("sleep 0.1; lncli state | grep -q SERVER_ACTIVE"), []);
});

test("PROBE010 is silent where the output is examined, or getinfo follows a check of the state", async () => {
  const { rules, inManifest } = linterOf("PROBE010");
  assert.deepEqual(await rules("lncli getinfo"), ["PROBE010"]);
  assert.deepEqual(await rules("lncli state | grep -q SERVER_ACTIVE && lncli getinfo"), []);
  assert.deepEqual(await rules("lncli getinfo | jq -e .synced_to_chain"), []);
  const [finding] = await inManifest("httpGet: {scheme: HTTPS, port: 8080, path: /v1/getinfo}");
  assert.equal(`${finding?.rule} ${finding?.severity}`, "PROBE010 error");
});

test("a waiter or readiness probe may pass at getinfo's first answer", async () => {
  const { lint } = linterOf();
  for (const [role, expected] of [
    ["waiter", "either"],
    ["readiness", "either"],
  ] as const) {
    const { tables = [] } = await lint("until lncli getinfo; do sleep 1; done", { role });
    const row = tables[0]?.rows.find(({ state }) => state === "RPC_ACTIVE");
    assert.equal(row?.expected, expected);
  }
});

test("PROBE011 finds gRPC health checks of all sorts", async () => {
  const { rules, inManifest } = linterOf("PROBE011");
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

test("PROBE012 depends on the contract", async () => {
  const { rules } = linterOf("PROBE012");
  const script = `${curl} | jq -r .state | grep -qxE 'NON_EXISTING|LOCKED|UNLOCKED|RPC_ACTIVE|SERVER_ACTIVE'`;
  assert.deepEqual(await rules(script), ["PROBE012"]);
  assert.deepEqual(await rules(script, { contract: "leader" }), []);
});

test("PROBE013 and PROBE014 name what they found", async () => {
  const { lint, rules } = linterOf("PROBE013", "PROBE014");
  assert.match(
    (await lint("nc -z localhost 10009")).findings[0]?.message ?? "",
    /^the port is open/,
  );
  assert.match((await lint("pgrep -x lnd")).findings[0]?.message ?? "", /^the process is running/);
  assert.deepEqual(await rules("lncli state | grep -q RPC_ACTIVE"), ["PROBE014"]);
  const { findings } = await lint("lncli state | grep -q RPC_ACTIVE");
  assert.match(findings[0]?.message ?? "", /RPC_ACTIVE, which ends once lnd has synced/);
});

test("other programs' ports, and the one that lnd opens when it serves, are no matter", async () => {
  const { rules, inManifest } = linterOf();
  assert.deepEqual(
    await rules("until nc -z bitcoind 8332; do sleep 1; done", { role: "waiter" }),
    [],
  );
  assert.deepEqual(await rules("nc -z localhost 9735"), []);
  assert.deepEqual(await inManifest("tcpSocket: {port: 9735}"), []);
  assert.deepEqual(
    (await inManifest("tcpSocket: {port: 8080}")).map(({ rule }) => rule),
    ["PROBE013"],
  );
});

test("a script that cannot be parsed has no findings, and is not judged", async () => {
  const { lint } = linterOf();
  const { findings, unjudged = [] } = await lint("if lncli state; then");
  assert.deepEqual(findings, []);
  assert.match(unjudged[0]?.message ?? "", /not understood/);
});

test("an unknown result breaks no rule", async () => {
  const { rules } = linterOf();
  for (const script of [
    "/scripts/ready.sh",
    "lncli state | awk '/SERVER_ACTIVE/ {found=1} END {exit !found}'",
    'lncli state | python3 -c \'import json,sys; sys.exit(json.load(sys.stdin)["state"] != "SERVER_ACTIVE")\'',
    "lncli state | sed -n 's/.*: *\"\\(.*\\)\"/\\1/p' | grep -qx SERVER_ACTIVE",
    'curl -sk https://$HOST/v1/state | grep -q "$WANTED"',
  ]) {
    assert.deepEqual(await rules(script), [], script);
  }
});

const serves = "lncli state | grep -q SERVER_ACTIVE";

test("a finding says what the probe does in its role, and marks the command that does it", async () => {
  const { lint } = linterOf();
  const said = async ([role, text]: readonly [LintSettings["role"], string]) =>
    (await lint(text, { role })).findings
      .map(
        ({ message, position, advice }) =>
          `${message.split(/[:,] /)[0]} @ ${textIn(text, position)}${/^Check only/.test(advice) ? " (responds)" : ""}`,
      )
      .join("\n");
  const early = "lncli state | grep -q RPC_ACTIVE";
  const never = "lncli state | grep -q READY";
  const untrusted = "curl -s https://localhost:8080/v1/state";
  await assertRows(said, [
    [
      ["readiness", "pidof lnd"],
      "the process is running while lnd waits for its election @ pidof lnd",
    ],
    [
      ["readiness", "timeout 1 lncli state"],
      "it passes whichever state lncli reports @ lncli state",
    ],
    [["readiness", early], `it passes in RPC_ACTIVE @ ${early}`],
    [
      ["readiness", `! ${serves.replace("SERVER_ACTIVE", "-v -e SERVER -e [{}]")}`],
      "it passes when lnd does not answer @ ! lncli state | grep -q -v -e SERVER -e [{}]",
    ],
    [
      ["readiness", `${curl.replace("state", "getinfo")} -f`],
      `this request is sent without a macaroon @ ${curl.replace("state", "getinfo")} -f`,
    ],
    [
      ["readiness", `sleep 1; ${serves}`],
      `it sleeps for 1 s @ sleep 1\nit fails in SERVER_ACTIVE @ ${serves}`,
    ],
    [["liveness", never], `it fails while a node waits for its election @ lncli state`],
    [["waiter", `until ${untrusted}; do sleep 1; done`], `it waits forever @ ${untrusted}`],
    [
      ["waiter", `for i in 1 2; do ${serves} && break; sleep 1; done`],
      `it gives up after a few attempts @ ${serves}`,
    ],
  ]);
});

test("PROBE006 and PROBE007 compute when a standby is killed, and a long budget is only a warning", async () => {
  const { inManifest } = linterOf("PROBE006", "PROBE007", "PROBE020");
  const killed = async ([field, timings]: readonly ["livenessProbe" | "startupProbe", string]) => {
    const found = await inManifest(`{exec: {command: [sh, -c, "${serves}"]}, ${timings}}`, {
      field,
    });
    return found.map(({ severity, message }) => `${severity} ${/\d+ \w+/.exec(message)}`).join();
  };
  const minutes = (count: number) => `periodSeconds: 60, failureThreshold: ${count}`;
  await assertRows(killed, [
    [["livenessProbe", "initialDelaySeconds: 1000"], "error 1030 s"],
    [["startupProbe", "initialDelaySeconds: 89"], "error 119 s"],
    [["startupProbe", minutes(2)], "error 2 minutes"],
    [["startupProbe", minutes(30)], "warning 30 minutes"],
    [["startupProbe", minutes(525_600)], "warning 525600 minutes"],
    [["startupProbe", minutes(525_601)], ""],
  ]);
  for (const field of ["livenessProbe", "startupProbe"] as const) {
    const found = await inManifest("httpGet: {port: 8080, scheme: HTTPS, path: /a}", { field });
    assert.deepEqual(
      found.map(({ rule, advice }) => `${rule} ${advice.slice(0, 10)}`),
      ["PROBE020 Check only"],
    );
    assert.equal(/leader is restarted/.test(found[0]?.message ?? ""), field === "livenessProbe");
  }
});

test("PROBE017 notes a client without a time limit, once a file", async () => {
  const { inManifest } = linterOf("PROBE017");
  const notes = async (script: string) => {
    const probe = `exec: {command: [sh, -c, "${script}"]}`;
    return (await inManifest(probe, { more: [`livenessProbe: {${probe}}`] })).length;
  };
  assert.deepEqual([await notes(serves), await notes(`${curl} -m 1`)], [1, 0]);
});
