// Each case is an inconclusive check. The test takes the step that the report names, and expects a verdict.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  clusterFlags,
  clusterManifest,
  configObject,
  toArgs,
  toShell,
} from "@leaderlab/check-formats/testing";
import type { CheckSettings } from "@leaderlab/check-lint";
import { linkQuestions, type SourceText } from "@leaderlab/check-model";
import { formatReports, overallOutcome } from "@leaderlab/check-report";
import { createRealClock, createSeededRandom } from "@leaderlab/clock";
import { checkSources } from "../testing/check-sources.ts";

interface Input extends Partial<CheckSettings> {
  readonly sources: readonly SourceText[];
}

const sound = "lncli state | grep -q SERVER_ACTIVE";
const file = (name: string, text: string, settings: Partial<CheckSettings> = {}): Input => ({
  sources: [{ file: name, text }],
  ...settings,
});
const command = file("command", sound, { kind: "script", role: "readiness" });
const manifest = (options: Parameters<typeof clusterManifest>[0] = {}) =>
  file("lnd.yaml", clusterManifest(options));
const withFlags = (flags: string, fields = "") =>
  manifest({ container: `${toArgs(`${clusterFlags} ${flags}`.trim())}, ${fields}` });
const edited = (input: Input, from: string, to: string): Input => ({
  ...input,
  sources: input.sources.map((source) => ({ ...source, text: source.text.replace(from, to) })),
});
const conf =
  `[Application Options]\n${clusterFlags.replaceAll("--", "").replaceAll(" ", "\n")}\n`.replace(
    /election$/m,
    "election=true",
  );
const withConf = (...objects: string[]) =>
  manifest({
    container: `${toArgs(`${clusterFlags} --configfile=/conf/lnd.conf`)}, volumeMounts: [{name: conf, mountPath: /conf}]`,
    pod: "volumes: [{name: conf, configMap: {name: conf}}]",
    objects,
  });
const mountedConf = withConf(configObject("ConfigMap", "conf", { "lnd.conf": conf }));
const preStop = (script: string) =>
  withFlags("", `lifecycle: {preStop: {exec: {${toShell(script)}}}}`);
const ttl = "--cluster.leader-session-ttl";
const ttlFrom = (source: string) => withFlags(`${ttl}=$(TTL)`, `env: [{name: TTL, ${source}}]`);
const unit = (setting: string) =>
  file(
    "lnd.service",
    `[Service]\nExecStart=/usr/bin/lnd ${clusterFlags}\nRestart=always\n${setting}\n`,
  );
const compose = (fields: string, settings?: Partial<CheckSettings>) =>
  file(
    "compose.yaml",
    `services:\n  lnd: {image: lightninglabs/lnd, command: "${clusterFlags}", healthcheck: {test: "${sound}"}, ${fields}}\n`,
    settings,
  );
const composeConf = "volumes: [./lnd.conf:/root/.lnd/lnd.conf]";
const stateCheck = (pattern: string) =>
  `option httpchk GET /v1/state\n  http-check expect rstring ${pattern}\n  default-server check check-ssl verify none port 8080 on-marked-down shutdown-sessions`;
const haproxy = (check: string) =>
  file("haproxy.cfg", `backend lnd\n  ${check}\n  server a lnd-1:10009\n  server b lnd-2:10009\n`);
const report = "lncli state || echo down";

const cases: readonly (readonly [name: string, before: Input, step: string, after: Input])[] = [
  [
    "a script that never fails",
    file("a.sh", report),
    "--role",
    file("a.sh", report, { role: "liveness" }),
  ],
  [
    "a presumed probe with an unknown program",
    file("a.sh", `${sound} || site-check`),
    "--command",
    command,
  ],
  [
    "a wait with an unknown program",
    file("a.sh", `until ${sound} || site-check; do sleep 1; done`),
    "--command",
    command,
  ],
  [
    "a wait for a state in an argument",
    file("a.sh", 'until lncli state | grep -q "$1"; do sleep 1; done'),
    "--command",
    command,
  ],
  [
    "a script that ends early",
    file("a.sh", `exit 1\n${sound}`, { role: "waiter" }),
    "--command",
    command,
  ],
  ["a syntax error", file("a.sh", `${sound}; fi`), "--command", command],
  ["an empty file", file("lnd.yaml", ""), "pass the file that deploys", manifest()],
  [
    "a file without lnd",
    file("a.yaml", configObject("ConfigMap", "a", {})),
    "pass the files that deploy lnd",
    manifest(),
  ],
  [
    "a manifest without probes",
    file("a.yaml", configObject("ConfigMap", "lnd", {})),
    "check the folder",
    manifest(),
  ],
  [
    "an unknown format",
    file("lnd.txt", "lnd"),
    "--kind",
    file("lnd.txt", "alias=lnd", { kind: "lnd.conf" }),
  ],
  ["a misspelt kind", edited(manifest(), "StatefulSet", "Statefulset"), "correct it", manifest()],
  ["a misspelt field", withFlags("", "livenesProbe: {}"), "correct it", manifest()],
  [
    "a field that is not simulated",
    manifest({ pod: "readinessGates: [{conditionType: a}]" }),
    "a copy without it",
    manifest(),
  ],
  [
    "too many replicas",
    edited(manifest(), "replicas: 3", "replicas: 20"),
    "fewer replicas",
    manifest(),
  ],
  ["a missing ConfigMap", withConf(), "pass its manifest too", mountedConf],
  [
    "a missing lnd.conf",
    withFlags("--configfile=/conf/lnd.conf"),
    "a copy that mounts it",
    mountedConf,
  ],
  [
    "an unknown value",
    ttlFrom("valueFrom: {secretKeyRef: {name: a, key: b}}"),
    "a copy that sets it",
    ttlFrom('value: "60"'),
  ],
  ["a long TTL", withFlags(`${ttl}=7200`), "lower it", withFlags(`${ttl}=60`)],
  ["an unknown preStop hook", preStop("site-drain"), "only sleeps", preStop("sleep 5")],
  [
    "an unknown entrypoint",
    manifest({ container: toShell(`site-start lnd ${clusterFlags}`) }),
    "starts lnd directly",
    manifest(),
  ],
  [
    "a compose file without its lnd.conf",
    compose(composeConf),
    "create it there",
    compose(composeConf, { readFile: (path) => (path.endsWith("lnd.conf") ? conf : undefined) }),
  ],
  [
    "a compose feature",
    compose("ports: !reset []"),
    "the output of docker compose config",
    compose(""),
  ],
  [
    "a systemd setting that is not simulated",
    unit("RuntimeMaxSec=1d"),
    "a copy without it",
    unit(""),
  ],
  [
    "a quote in a unit",
    unit("ExecStartPost=lncli 'state"),
    "close it",
    unit("ExecStartPost=lncli 'state'"),
  ],
  [
    "keepalived's script",
    file("keepalived.conf", 'vrrp_script lnd {\n  script "/etc/a.sh"\n}\n'),
    "that file with --role readiness",
    file("a.sh", sound, { role: "readiness" }),
  ],
  [
    "a proxy's agent",
    haproxy("default-server agent-check agent-port 9999 on-marked-down shutdown-sessions"),
    "expects SERVER_ACTIVE",
    haproxy(stateCheck("SERVER_ACTIVE")),
  ],
  [
    "a proxy's pattern",
    haproxy(stateCheck("(?>A)")),
    "simplify the pattern",
    haproxy(stateCheck("SERVER_ACTIVE")),
  ],
];

const defaults = {
  clock: createRealClock(),
  random: createSeededRandom(1),
  isLintOnly: true,
  hasNoFixes: true,
  // The nodes are kept short, without a password file or a restart policy.
  ignore: ["ROUTE005", "START005"] as const,
};
const checks = new Map<string, ReturnType<typeof checkSources>>();

/** Checks an input once, however many cases lead to it. */
function check({ sources, ...settings }: Input) {
  const key = JSON.stringify([sources, settings, Object.keys(settings)]);
  const reports = checks.get(key) ?? checkSources(sources, { ...defaults, ...settings });
  checks.set(key, reports);
  return reports;
}

for (const [name, before, step, after] of cases) {
  test(`the next step for ${name} leads to a verdict`, async () => {
    const reports = await check(before);
    const output = formatReports(reports, "table");
    assert.equal(overallOutcome(reports), "could-not-run", output);
    assert.ok(output.includes(step), output);
    const next = await check(after);
    // These short files leave their route open, and a warning's condition, whatever the step.
    const open = [...Object.values(linkQuestions), "If so, correct"];
    const problems = next.flatMap((report) => report.problems);
    const left = problems.filter((problem) => !open.some((text) => problem.includes(text)));
    assert.deepEqual([left, next.some(({ evidence }) => evidence)], [[], true]);
  });
}
