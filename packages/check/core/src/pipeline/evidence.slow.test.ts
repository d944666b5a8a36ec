// Each test is one way in which `check`, `fix` or a contract could pass without having tested anything.
import assert from "node:assert/strict";
import { test } from "node:test";
import { proposeFixes } from "@leaderlab/check-lint";
import { outcomeOf } from "@leaderlab/check-model";
import {
  conclusionOf,
  formatReports,
  overallOutcome,
  reportFormats,
} from "@leaderlab/check-report";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { probeContract } from "../contracts/probe-contract.ts";
import { proxyContract } from "../contracts/proxy-contract.ts";
import { checkSources } from "../testing/check-sources.ts";
import { checkFile } from "./project/check-paths.ts";

const settings = { clock: createVirtualClock(), random: createSeededRandom(1), isLintOnly: true };
const good = "lncli state | grep -q SERVER_ACTIVE";
const pod = (command: string, probe = "readinessProbe") =>
  JSON.stringify({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "lnd" },
    spec: {
      containers: [
        { name: "lnd", image: "lnd", [probe]: { exec: { command: ["sh", "-c", command] } } },
      ],
    },
  });
const configMap = (name: string, text: string) =>
  JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", data: { [name]: text } });
const haproxy = (check: string) => `backend lnd
  option httpchk GET /v1/state
  ${check}
  default-server check check-ssl verify none on-marked-down shutdown-sessions
  server a lnd-1:8080
  server b lnd-2:8080
`;

const withoutEvidence: readonly (readonly [name: string, file: string, text: string])[] = [
  ["an empty file", "lnd.yaml", ""],
  ["a chart that rendered only comments", "-", "---\n# Source: lnd/templates/lnd.yaml\n"],
  ["an empty lnd.conf", "lnd.conf", "; lnd\n"],
  ["an lnd.conf with only headings", "lnd.conf", "; lnd\n[cluster]\n"],
  ["a script with only a shebang", "probe.sh", "#!/bin/sh\n"],
  ["a manifest without lnd", "web.yaml", configMap("a", "b")],
  ["a syntax error", "probe.sh", `${good} "`],
  [
    "a script that is nested too deeply",
    "probe.sh",
    `${"$(".repeat(2000)}lncli${")".repeat(2000)}`,
  ],
  ["a script that ignores the answer", "probe.sh", "lncli state || true"],
  ["a query that is never reached", "probe.sh", `exit 0\n${good}`],
  ["an unknown result for standbys", "lnd.json", pod(`${good} || my-check`)],
  ["an unknown result for the leader", "lnd.json", pod(`${good} && my-check`)],
  ["an embedded script with a syntax error", "map.json", configMap("a.sh", `${good} "`)],
  [
    "a health check with an unsupported pattern",
    "haproxy.cfg",
    haproxy("http-check expect rstring (?>A)"),
  ],
  [
    "a health check with a pattern that backtracks catastrophically",
    "haproxy.cfg",
    haproxy("http-check expect rstring ((.*)*)*!"),
  ],
];

for (const [name, file, text] of withoutEvidence) {
  test(`check and fix are inconclusive for ${name}`, async () => {
    const reports = await checkSources([{ file, text }], settings);
    assert.deepEqual(reports.map(outcomeOf), ["could-not-run"], formatReports(reports, "table"));
    assert.equal(overallOutcome(reports), "could-not-run");
    const unjudged = await proposeFixes({ file, text }, { contract: "serving" }).then(
      (fixed) => fixed.unjudged ?? [],
      (error: Error) => (error.name === "SourceError" ? [error] : assert.fail(error)),
    );
    assert.notEqual(unjudged.length, 0);
  });
}

test("every format shows an error when no file had anything to check", async () => {
  const unrelated = await checkSources([{ file: "a.txt", text: "words" }], settings);
  for (const reports of [unrelated, []]) {
    for (const format of reportFormats) {
      assert.match(formatReports(reports, format), /found no lnd probe/, format);
    }
  }
});

test("files with nothing to check are skipped beside one that passes, but standard input is not", async () => {
  const outcomeWith = async (file: string, text: string) => {
    const sources = [
      { file: "probe.sh", text: good },
      { file, text },
    ];
    return overallOutcome(await checkSources(sources, settings));
  };
  assert.equal(await outcomeWith("a.txt", "words"), "holds");
  assert.equal(await outcomeWith("a.sh", "echo lnd"), "holds");
  assert.equal(await outcomeWith("a.sh", "lncli listinvoices | grep -q OPEN"), "holds");
  assert.equal(await outcomeWith("a.sh", `${good} || my-check`), "could-not-run");
  assert.equal(await outcomeWith("-", ""), "could-not-run");
  assert.equal(await outcomeWith("-", "Error: chart not found"), "could-not-run");
});

test("a pass states what was exercised", async () => {
  const probe = await checkFile({ file: "probe.sh", text: good }, settings);
  assert.deepEqual(probe.evidence, { kind: "script", linted: 1, states: 13, scenarios: 0 });
  const text = haproxy("http-check expect string SERVER_ACTIVE");
  const proxy = await checkFile({ file: "haproxy.cfg", text }, settings);
  assert.match(conclusionOf(proxy), /haproxy.cfg was not run: no rule is broken in 1 backend/);
});

test("fix reports a wrong result that no rule explains", async () => {
  // curl exits with 35 when the port does not speak TLS.
  const text = `out=$(curl -skm 1 https://localhost:8080/v1/state)
[ $? = 35 ] || echo "$out" | grep -q SERVER_ACTIVE`;
  const fixed = await proposeFixes({ file: "probe.sh", text }, { contract: "serving" });
  assert.deepEqual(fixed.unexplained, ["probe.sh has the wrong result in garbage"]);
});

test("contracts reject options that would leave them without cases or expectations", () => {
  assert.throws(() => proxyContract({ scenarios: [] }), /scenarios is empty/);
  assert.throws(() => proxyContract({ scenarios: ["crash" as never] }), /unknown scenario "crash"/);
  assert.throws(() => probeContract({ role: "ready" as never }), /role must be one of/);
  assert.throws(() => probeContract({ contract: "server" as never }), /contract must be one of/);
});

test("a contract is inconclusive for a command that never queries lnd, also when its case is repeated", async () => {
  for (const command of ["", "# lncli state", "true"]) {
    const subject = { command };
    const [first] = probeContract({ role: "liveness" }).cases;
    assert.ok(first);
    const expected = { name: "ContractError", isInconclusive: true };
    await assert.rejects(first.run(subject), expected);
    await assert.rejects(first.run(subject), expected);
  }
});
