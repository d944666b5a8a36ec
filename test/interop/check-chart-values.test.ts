import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { checkPaths } from "@leaderlab/check-core";
import { formatReports } from "@leaderlab/check-report";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const values = "image: lightninglabs/lnd\nlnd:\n  ready:\n    tcpSocket: {port: grpc}\n";
const toYaml = "    readinessProbe:\n      {{- toYaml .Values.lnd.ready | nindent 6 }}\n";

function createChart(probe = toYaml) {
  const folder = temporaryFolder();
  mkdirSync(join(folder.path, "templates"));
  const files = {
    "Chart.yaml": "apiVersion: v2\nname: lnd\nversion: 1.0.0\n",
    "values.yaml": values,
    "values-prod.yaml": "lnd:\n  ready: {periodSeconds: 3}\n",
    "templates/pod.yaml": `apiVersion: v1
kind: Pod
metadata: {name: lnd}
spec:
  containers:
  - name: lnd
    image: {{ .Values.image }}
    args: [--bitcoin.regtest, --bitcoin.node=nochainbackend, --rpclisten=0.0.0.0:10009]
    ports: [{name: grpc, containerPort: 10009}]
${probe}`,
  };
  for (const [path, text] of Object.entries(files)) writeFileSync(join(folder.path, path), text);
  return folder;
}

/** Returns what the advice about a chart's probe says about its values. */
async function findOrigin(probe: string, valuesFiles: string[] = [], set: string[] = []) {
  using chart = createChart(probe);
  const helm = { values: valuesFiles.map((name) => join(chart.path, name)), set };
  const [report] = await checkPaths([chart.path], { helm, hasNoScenarios: true });
  const { advice } = report?.findings.find(({ rule }) => rule === "PROBE022") ?? assert.fail();
  return /This field .*/.exec(advice.replaceAll(`${chart.path}/`, ""))?.[0];
}

test("a finding in a template names the values that fill it in", needs(parts.helm), async () => {
  const prefix = "This field comes from the value lnd.ready, set in";
  assert.equal(await findOrigin(toYaml), `${prefix} values.yaml:3.`);
  assert.equal(
    await findOrigin(toYaml, ["values-prod.yaml"], ["a=1,lnd.ready.timeoutSeconds=2"]),
    `${prefix} --set, values-prod.yaml:2 and values.yaml:3.`,
  );
  const inWith = `    {{- with .Values.lnd.ready }}\n${toYaml.replace(".Values.lnd.ready", ".")}    {{- end }}\n`;
  assert.equal(await findOrigin(inWith), `${prefix} values.yaml:3.`);
  const mixed = `${toYaml.replace("lnd.ready", "extra")}      tcpSocket: {port: grpc}\n`;
  assert.equal(await findOrigin(mixed, [], ["extra.periodSeconds=2"]), undefined);
});

test("the summary counts a chart as a chart", needs(parts.helm), async () => {
  using chart = createChart();
  const reports = await checkPaths([chart.path], { hasNoScenarios: true });
  const sourceOf = (file: string) => readFileSync(file, "utf8");
  const text = formatReports(reports, "table", { isBrief: true, sourceOf });
  assert.match(text, /✓ No known mistake found: 1 chart checked \(1 probe\)/);
  assert.ok(text.includes("pass --verbose"), text);
});

test("a chart's values file leads to the command that checks the chart", async () => {
  using chart = createChart();
  const check = async (name: string) =>
    (await checkPaths([join(chart.path, name)], { isLintOnly: true }))[0] ?? assert.fail();
  const command = `run npx --no leaderlab check ${chart.path}`;
  assert.ok((await check("values.yaml")).problems[0]?.endsWith(command));
  const [problem] = (await check("values-prod.yaml")).problems;
  assert.ok(problem?.endsWith(`${command} --values ${chart.path}/values-prod.yaml`), problem);
  const probe = "readinessProbe: {exec: {command: [sh, -c, lncli state | grep -q SERVER_ACTIVE]}}";
  writeFileSync(join(chart.path, "values.yaml"), probe);
  const { problems, notices } = await check("values.yaml");
  assert.deepEqual([problems, notices.at(-1)?.message.endsWith(command)], [[], true]);
});
