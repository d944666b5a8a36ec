import assert from "node:assert/strict";
import { test } from "node:test";
import { startHeldLab } from "@leaderlab/check-held-nodes";
import {
  analyzeFile,
  applyEdits,
  type CheckSettings,
  judgeFile,
  proposeFixes,
} from "@leaderlab/check-lint";
import { kubernetesTimings, outcomeOf } from "@leaderlab/check-model";
import { assertRows } from "@leaderlab/check-model/testing";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { probeContract } from "../contracts/probe-contract.ts";
import { proxyContract } from "../contracts/proxy-contract.ts";
import { checkSources } from "../testing/check-sources.ts";
import { checkCommand } from "./check-command.ts";
import { checkUrl } from "./check-url.ts";
import { planProbes } from "./plan-probes.ts";
import { checkFile } from "./project/check-paths.ts";
import { runContainers } from "./run-containers.ts";
import { runProxyFile } from "./run-proxy.ts";

const settings = { clock: createVirtualClock(), random: createSeededRandom(1) };
const lintOnly = { ...settings, isLintOnly: true };
const serves = "lncli state | grep -q SERVER_ACTIVE";
const { scenarios } = await checkCommand(serves, settings);

test("the seed decides when the kubelet probes, and is 1 by default", async () => {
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
  const reports = await checkSources(sources, lintOnly);
  const rules = reports.map(({ findings }) => findings.map(({ rule }) => rule));
  const notes = ["TIME003", "TIME004"];
  assert.deepEqual(rules, [notes, notes, [...notes, "TIME002"], []]);
});

test("Helm values are recognised by a probe alone", async () => {
  const text = "lnd:\n  readinessProbe:\n    exec:\n      command: [lncli, state]\n";
  const { findings } = await checkFile({ file: "production.yaml", text }, lintOnly);
  assert.ok(findings.some(({ rule }) => rule === "PROBE002"));
});

test("lnd's pings keep a stream open only where nginx forwards the gRPC port as TCP", async () => {
  const closesStreams = async (block: string, port: number, server: string) => {
    const upstream = `upstream lnd { server lnd-1:${port}; server lnd-2:${port}; }`;
    const text = `${block} {\n${upstream}\nserver {\nlisten 443;\n${server}\n}\n}\n`;
    const { findings } = await checkFile({ file: "nginx.conf", text }, lintOnly);
    return findings.some(({ rule }) => rule === "PROXY004");
  };
  const tcp = "proxy_pass lnd; proxy_timeout 10m;";
  assert.equal(await closesStreams("stream", 10_009, tcp), false);
  assert.equal(await closesStreams("stream", 8080, tcp), true);
  assert.equal(
    await closesStreams(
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

test("a file with nothing to judge never holds: it is unrelated, or a problem if it is about lnd", async () => {
  const resultOf = async ([file = "", text = ""]: string[]) => {
    const report = await checkFile({ file, text }, lintOnly);
    const marks = (["isUnrelated", "isUnjudged", "isEmpty"] as const).filter(
      (mark) => report[mark],
    );
    return [outcomeOf(report), ...marks, report.notices.length, ...report.problems].join(" ");
  };
  const nothing = (what: string, step: string) =>
    `could-not-run isUnjudged isEmpty 0 ${what}, so there is nothing to judge; ${step}`;
  const unknown = "lncli state && my-check";
  await assertRows(resultOf, [
    [["a.txt", "words"], "could-not-run isUnrelated 0"],
    [["nginx.conf", "include a;"], "could-not-run isUnrelated 0"],
    [
      ["nginx.conf", "user lnd;"],
      nothing(
        "nginx.conf was read as nginx: it has no backend for lnd's gRPC or REST",
        "check the folder that has lnd's deployment",
      ),
    ],
    [
      ["a.sh", "echo lnd"],
      nothing(
        "a.sh has no loop that waits for lnd, and is not known to be a probe",
        "if it is one, pass its role with --role",
      ),
    ],
    [["nginx.conf", "lnd"], "could-not-run 0 nginx.conf:1:1: this directive has no ;"],
    [
      ["a.sh", unknown],
      'could-not-run isUnjudged 0 a.sh:1:16: a.sh: its result depends on my-check, which is not known here; check the command that queries lnd with --command; if you have tested it, write "# leaderlab-ignore PROBE020: your reason" above this line',
    ],
    [
      [
        "keepalived.conf",
        "vrrp_script a {\nscript /a\n}\nvirtual_server lnd {\nreal_server a\nreal_server b\n}",
      ],
      "broken 1",
    ],
  ]);
  const named = await checkFile({ file: "a", text: "words" }, { ...lintOnly, kind: "nginx" });
  assert.equal(named.problems.length, 1);
});

test("beside a file that was judged, one with nothing to judge is a notice", async () => {
  const empty = { file: "a.sh", text: "echo lnd" };
  const counts = async (...others: readonly { file: string; text: string }[]) => {
    const [{ problems, notices, isUnjudged } = assert.fail()] = await checkSources(
      [empty, ...others],
      lintOnly,
    );
    return [problems.length, notices.length, isUnjudged];
  };
  assert.deepEqual(await counts({ file: "b.txt", text: "" }), [1, 0, true]);
  assert.deepEqual(await counts({ file: "b.sh", text: serves }), [0, 1, undefined]);
  const signal = AbortSignal.abort(new Error("Ctrl-C"));
  await assert.rejects(checkSources([empty], { ...lintOnly, signal }), /Ctrl-C/);
});

test("files that are checked together share their objects, and the first ten get fixes", async () => {
  const text = "cluster.enable-leader-election=true\ncluster.leader-session-ttl=30\n";
  const fixable = { file: "lnd.conf", text };
  const fixed = async (count: number, more: Partial<CheckSettings>) => {
    const reports = await checkSources(Array(count).fill(fixable), { ...lintOnly, ...more });
    return reports.filter(({ findings }) => findings.some(({ edits }) => edits)).length;
  };
  assert.deepEqual([await fixed(11, {}), await fixed(1, { hasNoFixes: true })], [10, 0]);
  const sources = [
    "{apiVersion: v1, kind: Pod, spec: {containers: [{name: lnd}]}}",
    "{apiVersion: v1, kind: Service, metadata: {name: lnd}}",
  ].map((text, index) => ({ file: `${index}.yaml`, text }));
  const [, service] = await checkSources(sources, lintOnly);
  assert.deepEqual([service?.isEmpty, service?.problems], [undefined, []]);
  const unit = { file: "a.service", text: "ExecStartPre=/lnd/wait.sh" };
  const [report] = await checkSources(
    [unit],
    lintOnly,
    () => (path) => (path === "wait.sh" ? serves : undefined),
  );
  assert.equal(report?.tables.length, 1);
});

test("a URL with a path is the kubelet's probe, at the default port of its scheme", async () => {
  const probeOf = async (url: string, more: Partial<CheckSettings> = {}) => {
    const {
      probes: [probe],
      findings,
    } = await checkUrl(url, { ...lintOnly, ...more });
    assert.ok(
      probe?.action.kind === "http" && findings.every(({ edits, position }) => !edits && !position),
    );
    const { scheme, port, path } = probe.action;
    return [probe.name, probe.role, scheme, port, path, probe.timings.timeoutMs].join(" ");
  };
  assert.equal(await probeOf("https://lnd/v1/state"), "GET readiness https 443 /v1/state 1000");
  assert.equal(
    await probeOf("http://lnd/?a", { role: "startup", timeoutMs: 3000 }),
    "GET startup http 80 /?a 3000",
  );
  assert.match((await checkUrl("lnd", lintOnly)).problems.join(), /^--url takes a URL such as/);
});

test("a proxy is linted but not started if it cannot fail over, cannot be started here, or runs programs", async () => {
  const reasonOf = async ([kind, nodes, text = "", more]: [
    string,
    number,
    string?,
    Partial<CheckSettings>?,
  ]) => {
    const analyzed = await analyzeFile(
      { file: "lnd.conf", text: "alias=a" },
      { contract: "serving" },
    );
    // A proxy that would be started is aborted before that.
    const signal = AbortSignal.abort(new Error("started"));
    const run = runProxyFile(
      { file: "f", text },
      { ...analyzed, kind, nodes },
      { ...settings, signal, ...more },
    );
    const {
      problems = [],
      notices = [],
      isUnjudged,
    } = await run.catch((error: Error) => ({
      problems: [error.message],
      notices: [],
      isUnjudged: false,
    }));
    const reason = [...problems, ...notices.map(({ message }) => message)].join();
    // Looking for the program is the last step before its start.
    if (reason.includes("is not installed")) return "started";
    return reason.split(/, |;/)[0] + (isUnjudged ? "!" : "");
  };
  await assertRows(reasonOf, [
    [["nginx", 2], "started"],
    [["nginx", 2, "", { hasNoScenarios: true }], ""],
    [["nginx", 0], "its backend for lnd has no servers"],
    [["nginx", 1], "started"],
    [["caddy", 2, '{"apps": {}}'], "it is Caddy's JSON"],
    [["haproxy", 2, "global\n lua-load a"], "lua-load runs a program"],
    [["haproxy", 2, "global\n lua-load a", { runsAnything: true }], "started"],
  ]);
});

test("scenarios only run probes whose results are known and matter on a standby", async () => {
  const playedOf = async ([roles, standbys, known = roles]: [
    string,
    ("none" | "ready")?,
    string?,
  ]) => {
    const named = (names: string) => names.split(" ") as ("readiness" | "liveness")[];
    const probes = named(roles).map(
      (role) =>
        ({
          name: role,
          role,
          timings: kubernetesTimings,
          action: { kind: "tcp", port: 1 },
        }) as const,
    );
    const tables = named(known).map((role) => ({ probe: role, role, rows: [] }));
    const containers = [{ name: "c", probes, ...(standbys && { standbys }) }];
    const signal = AbortSignal.abort("played");
    const run = runContainers(
      { containers, tables, realShellContainers: [], guessedProbes: [] },
      { ...settings, signal },
    );
    return run.then(({ notices }) => notices.map(({ message }) => message).join(), String);
  };
  await assertRows(playedOf, [
    [["readiness"], "played"],
    [["readiness", "ready"], ""],
    [["readiness liveness", "ready", "liveness"], "played"],
    [["readiness liveness", "none"], ""],
    [["liveness", "none"], "c has no readiness probe: traffic is not checked"],
    [["readiness liveness", "ready", "readiness"], ""],
  ]);
});

test("a misspelt option is refused by the function that was called", async (context) => {
  const source = { file: "a.txt", text: "" };
  const misspelt = {
    ...settings,
    singal: 1,
    klock: 1,
    clock: undefined,
  } as unknown as typeof settings;
  const calls = {
    checkFile: () => checkFile(source, misspelt),
    checkCommand: () => checkCommand("", misspelt),
    checkUrl: () => checkUrl("", misspelt),
    probeContract: () => probeContract(misspelt as object),
    proxyContract: () => proxyContract(misspelt as object),
    startHeldLab: () => startHeldLab(misspelt),
  };
  for (const [name, call] of Object.entries(calls)) {
    await assert.rejects(async () => call(), {
      name: "TypeError",
      message: new RegExp(`^${name}: `),
    });
  }
  const warned = context.mock.method(process, "emitWarning");
  await checkFile(source, { ...lintOnly, ports: { rest: 1, rpc: 2 } });
  assert.equal(warned.mock.callCount(), 0);
});

const container = (probes: string) => `apiVersion: v1
kind: Pod
metadata: {name: lnd}
spec:
  containers:
    - name: lnd
      image: lnd
      ${probes}
`;
const probe = '{exec: {command: [sh, -c, "lncli state | grep -q SERVER_ACTIVE"]}}';

const files = {
  "rewritten.yaml": container("readinessProbe: {tcpSocket: {port: 10009}}"),
  "together.yaml": container(`startupProbe: ${probe}\n      livenessProbe: ${probe}`),
  "haproxy.cfg":
    "backend lnd\n  option httpchk GET /v1/state\n  server a 10.0.0.1:8080 check\n  server b 10.0.0.2:8080 check\n",
  "nginx.conf":
    "upstream lnd { server 10.0.0.1:8080; server 10.0.0.2:8080; }\nserver { location / { proxy_pass https://lnd; } }\n",
};

test("a report has the edits that `leaderlab fix` makes, and no others", async () => {
  for (const [file, text] of Object.entries(files)) {
    const source = { file, text };
    const { findings } = await checkFile(source, lintOnly);
    const edits = findings.flatMap((finding) => finding.edits ?? []);
    const fixed = await proposeFixes(source, { contract: "serving" });
    assert.equal(applyEdits(source, edits), fixed.text, file);
    const left = fixed.unmended.map(({ finding }) => finding.rule);
    const unfixed = findings.filter((finding) => finding.edits === undefined);
    for (const { rule, severity } of unfixed) {
      assert.ok(severity === "note" || left.includes(rule), `${file}: ${rule}`);
    }
  }
});

type Settings = Parameters<typeof planProbes>[2];

/** How many containers of a file run with this machine's shells, and the notices about the others. */
async function decide(file: string, text: string, given: Settings) {
  const linted = await judgeFile({ file, text }, { contract: "serving" });
  const plan = planProbes(linted, "lnd-file", given);
  return { runs: plan.containers.length, said: plan.notices.map(({ message }) => message).join() };
}

const asks = "until lncli state | grep -q SERVER_ACTIVE; do sleep 1; done";
const pod = `apiVersion: v1
kind: Pod
metadata: {name: lnd}
spec:
  initContainers:
    - {name: wait, image: lnd, command: [sh, -c, "${asks}"]}
  containers:
    - name: lnd
      image: lnd
      readinessProbe: {exec: {command: [sh, -c, "lncli state | grep -q SERVER_ACTIVE"]}}
`;

test("nothing of a file runs on this machine unless a shell is named", async () => {
  for (const [file, text] of [
    ["wait.sh", `#!/bin/sh\n${asks}\n`],
    ["pod.yaml", pod],
  ] as const) {
    assert.deepEqual(await decide(file, text, { runsAnything: true }), { runs: 0, said: "" });
  }
});

test("a named shell runs the probes of a manifest, and scripts only with runsAnything", async () => {
  const shells = ["dash"] as const;
  const found = await decide("pod.yaml", pod, { shells });
  assert.equal(found.runs, 1);
  assert.match(found.said, /in dash: a script may do anything .* --run-anything runs it/);
  assert.equal((await decide("pod.yaml", pod, { shells, runsAnything: true })).runs, 2);
  assert.equal((await decide("wait.sh", `#!/bin/sh\n${asks}\n`, { shells })).runs, 0);
});

test("no command of a Dockerfile runs on this machine", async () => {
  const text = `FROM lightninglabs/lnd\nHEALTHCHECK CMD ${asks}`;
  const given = { shells: ["dash"], runsAnything: true } as const;
  assert.equal((await decide("Dockerfile", text, given)).runs, 0);
});
