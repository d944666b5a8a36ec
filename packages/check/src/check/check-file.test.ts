import assert from "node:assert/strict";
import { test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { checkCommand } from "./check-command.ts";
import { checkFile } from "./check-file.ts";
import { withDuplicateIds } from "./with-duplicate-ids.ts";

const settings = { clock: createVirtualClock(), random: createSeededRandom(1) };
const lintOnly = { ...settings, isLintOnly: true };
const serves = "lncli state | grep -q SERVER_ACTIVE";

test("the seed decides when the kubelet probes, and is 1 by default", async () => {
  const { scenarios } = await checkCommand(serves, settings);
  assert.deepEqual((await checkCommand(serves, { ...settings, seed: 1 })).scenarios, scenarios);
  assert.notDeepEqual((await checkCommand(serves, { ...settings, seed: 0 })).scenarios, scenarios);
});

test("an abort stops the scenarios", async () => {
  const stop = new AbortController();
  const onProgress = () => stop.abort(new Error("Ctrl-C"));
  await assert.rejects(
    checkCommand(serves, { ...settings, signal: stop.signal, onProgress }),
    /Ctrl-C/,
  );
});

test("a cluster.id that an earlier file has is reported, even next to a file that cannot be read", async () => {
  const sources = ["a", "b", "a", "a\n[broken"].map((id, index) => ({
    file: `${index}/lnd.conf`,
    text: `[cluster]\ncluster.enable-leader-election=true\ncluster.id=${id}\n`,
  }));
  const reports = await Promise.all(sources.map((source) => checkFile(source, lintOnly)));
  const rules = withDuplicateIds(reports, sources).map(({ findings }) =>
    findings.map(({ rule }) => rule),
  );
  assert.deepEqual(rules, [[], [], ["TIME002"], []]);
});

test("Helm values are recognised by a probe alone", async () => {
  const text = "lnd:\n  readinessProbe:\n    exec:\n      command: [lncli, state]\n";
  const { findings } = await checkFile({ file: "production.yaml", text }, lintOnly);
  assert.ok(findings.some(({ rule }) => rule === "PROBE002"));
});

test("lnd's pings keep a stream open only where nginx forwards the gRPC port as TCP", async () => {
  const cutsStreams = async (block: string, port: number, server: string) => {
    const upstream = `upstream lnd { server lnd-1:${port}; server lnd-2:${port}; }`;
    const text = `${block} {\n${upstream}\nserver {\nlisten 443;\n${server}\n}\n}\n`;
    const { findings } = await checkFile({ file: "nginx.conf", text }, lintOnly);
    return findings.some(({ rule }) => rule === "PROXY004");
  };
  const tcp = "proxy_pass lnd; proxy_timeout 10m;";
  assert.equal(await cutsStreams("stream", 10_009, tcp), false);
  assert.equal(await cutsStreams("stream", 8080, tcp), true);
  assert.equal(
    await cutsStreams(
      "http",
      10_009,
      "location / { grpc_pass grpcs://lnd; grpc_read_timeout 10m; }",
    ),
    true,
  );
});

test("a finding points at its text after each kind of YAML escape", async () => {
  const command = String.raw`"A=\x41\u0042\U00000043; lncli state | jq -e .State"`;
  const line = `      command: [sh, -c, ${command}]`;
  const text = `lnd:\n  readinessProbe:\n    exec:\n${line}\n`;
  const { findings } = await checkFile({ file: "values.yaml", text }, lintOnly);
  const position = findings.find(({ rule }) => rule === "PROBE001")?.position;
  assert.equal(position?.column, line.indexOf("State") + 1);
});

test("a limit is lnd's own time, plus what the probe's timings need for each change", async () => {
  const { scenarios } = await checkCommand(serves, settings);
  const allowances = (scenario: string) => {
    const { measures = [] } = scenarios.find((one) => one.scenario === scenario) ?? {};
    const measure = (name: string) => measures.find((one) => one.name === name);
    return [
      ["none ready", "none"],
      ["more than one ready", "two"],
    ].map(([name = "", own]) =>
      Math.round(
        Number(measure(name)?.limit) - Number(measure(`lnd's own: ${own} to send to`)?.value),
      ),
    );
  };
  // With a period of 10 s and a timeout of 1 s: one success makes a node ready, three failures unready.
  assert.deepEqual(allowances("kill"), [11_000, 0]);
  assert.deepEqual(allowances("SIGSTOP"), [22_000, 31_000]);
  assert.deepEqual(allowances("long wait"), [0, 0]);
});
