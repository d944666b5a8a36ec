import assert from "node:assert/strict";
import { test } from "node:test";
import { applyTextEdits, soundManifest } from "@leaderlab/check-lint/testing";
import { type CheckReport, outcomeOf } from "@leaderlab/check-model";
import { createRealClock, createSystemRandom } from "@leaderlab/clock";
import { checkCommand } from "./check-command.ts";
import { checkUrl } from "./check-url.ts";
import { checkFile } from "./project/check-paths.ts";

function assertNoVerdict(report: CheckReport, reason: RegExp): void {
  assert.equal(outcomeOf(report), "could-not-run");
  assert.match(report.problems.join("\n"), reason);
  assert.deepEqual(
    report.findings.filter(({ severity }) => severity === "error"),
    [],
  );
}

function checkWithSidecar(handler: string, ports = "[{containerPort: 5555}]") {
  const sidecar = `        - {name: health, image: example/health, ports: ${ports}}\n`;
  const text = applyTextEdits(
    soundManifest.replace(/exec: .*/, () => handler),
    [["      volumes:\n", `${sidecar}      volumes:\n`]],
  );
  return checkFile(
    { file: "lnd.yaml", text },
    { clock: createRealClock(), random: createSystemRandom() },
  );
}

const notRun = /port 5555 seems to belong to another program than lnd.*did not run.*--command/;

test("a URL with neither lnd's port nor one of its routes gets no verdict", async () => {
  for (const url of ["http://127.0.0.1:5555/leader", "https://localhost:5555/v1/health"]) {
    for (const options of [
      {},
      { role: "liveness" },
      { shells: ["dash"] },
      { isOnMachine: true },
    ] as const) {
      const report = await checkUrl(url, options);
      assertNoVerdict(report, notRun);
      assert.match(report.problems.join(), /^GET: port 5555/);
      assert.deepEqual([report.tables, report.scenarios], [[], []]);
    }
  }
});

test("a URL with lnd's port or one of its routes is judged", async () => {
  for (const [url, rule] of [
    ["https://localhost:8443/v1/state", "PROBE002"],
    ["http://localhost:8443/v1/state", "PROBE020"],
    ["https://localhost:8443/v2/versioner/version", "PROBE020"],
    ["https://localhost:8080/leader", "PROBE020"],
  ] as const) {
    const { findings } = await checkUrl(url, { hasNoScenarios: true });
    assert.equal(findings.find(({ severity }) => severity === "error")?.rule, rule, url);
  }
});

test("a probe of a sidecar's port gets no verdict", async () => {
  for (const handler of [
    "httpGet: {port: 5555, path: /leader}",
    "httpGet: {port: 5555, path: /v1/state}",
    "tcpSocket: {port: 5555}",
    "grpc: {port: 5555}",
  ])
    assertNoVerdict(await checkWithSidecar(handler), notRun);
  assertNoVerdict(await checkWithSidecar("httpGet: {port: 5555, path: /leader}", "[]"), notRun);
});

test("a command that asks a sidecar gets no verdict", async () => {
  const command = "curl -fsm 1 http://localhost:5555/leader";
  assertNoVerdict(await checkCommand(command), /nothing to judge/);
  const report = await checkWithSidecar(`exec: {command: [sh, -c, "${command}"]}`);
  assertNoVerdict(report, /its result depends on curl/);
});
