import assert from "node:assert/strict";
import { test } from "node:test";
import type { LintSettings } from "@leaderlab/check-model";
import { assertRows } from "@leaderlab/check-model/testing";
import { createRuleLinter, curl } from "../../testing/rule-linter.ts";
import { getTextAt } from "../../testing/source-ranges.ts";

test("PROBE006 and PROBE007 accept probes that pass on a standby", async () => {
  const { inManifest } = createRuleLinter("PROBE006", "PROBE007");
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

test("a waiter or readiness probe may pass at getinfo's first answer", async () => {
  const { lint } = createRuleLinter();
  for (const [role, expected] of [
    ["waiter", "either"],
    ["readiness", "either"],
  ] as const) {
    const { tables = [] } = await lint("until lncli getinfo; do sleep 1; done", { role });
    const row = tables[0]?.rows.find(({ state }) => state === "RPC_ACTIVE");
    assert.equal(row?.expected, expected);
  }
});

test("PROBE013 and PROBE014 name what they found", async () => {
  const { lint, rules } = createRuleLinter("PROBE013", "PROBE014");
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
  const { rules, inManifest } = createRuleLinter();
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
  const { lint } = createRuleLinter();
  const { findings, unjudged = [] } = await lint("if lncli state; then");
  assert.deepEqual(findings, []);
  assert.match(unjudged[0]?.message ?? "", /not understood/);
});

test("an unknown result breaks no rule", async () => {
  const { rules } = createRuleLinter();
  for (const script of [
    "/scripts/ready.sh",
    "lncli state | awk '/SERVER_ACTIVE/ {found=1} END {exit !found}'",
    'lncli state | python3 -c \'import json,sys; sys.exit(json.load(sys.stdin)["state"] != "SERVER_ACTIVE")\'',
    "lncli state | sed -n 's/.*: *\"\\(.*\\)\"/\\1/p' | grep -qx SERVER_ACTIVE",
    'curl -sk -m 1 https://$HOST/v1/state | grep -q "$WANTED"',
  ]) {
    assert.deepEqual(await rules(script), [], script);
  }
});

const serves = "lncli state | grep -q SERVER_ACTIVE";

test("a finding says what the probe does in its role, and marks the command that does it", async () => {
  const { lint } = createRuleLinter();
  const said = async ([role, text]: readonly [LintSettings["role"], string]) =>
    (await lint(text, { role })).findings
      .map(
        ({ message, position, advice }) =>
          `${message.split(/[:,] /)[0]} @ ${getTextAt(text, position)}${/^Check only/.test(advice) ? " (responds)" : ""}`,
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
    [["readiness", `sleep 1; ${serves}`], `it sleeps for 1 s @ sleep 1`],
    [["liveness", never], `it fails while a node waits for its election @ lncli state`],
    [["waiter", `until ${untrusted}; do sleep 1; done`], `it waits forever @ ${untrusted}`],
    [
      ["waiter", `for i in 1 2; do ${serves} && break; sleep 1; done`],
      `it gives up after a few attempts @ ${serves}`,
    ],
  ]);
});

test("PROBE006 and PROBE007 compute when a standby is killed, and a long budget is only a note", async () => {
  const { inManifest } = createRuleLinter("PROBE006", "PROBE007", "PROBE020");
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
    [["startupProbe", minutes(30)], "error 30 minutes"],
    [["startupProbe", minutes(525_600)], "note 525600 minutes"],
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
