import assert from "node:assert/strict";
import { test } from "node:test";
import { exampleIncident, type IncidentInput, readIncidentLink } from "./incident-input.ts";
import {
  candidateChanges,
  type IncidentSetup,
  listDeviations,
  listSafetyChecks,
  validateIncident,
} from "./incident-setup.ts";

const read = (changes: Partial<IncidentInput>) =>
  validateIncident({ ...exampleIncident, ...changes });
const check = "healthcheck.leader";

const setup: IncidentSetup = {
  settings: { ttl: 90, interval: 60, timeout: 5, backoff: 5, attempts: 1 },
  probe: exampleIncident.probe,
  readyIn: ["SERVER_ACTIVE"],
  nodes: 3,
  members: 1,
  etcdLatencyMs: 0,
  takeoverSeconds: 3,
  database: "etcd",
  broke: "etcd",
  seconds: 45,
  tries: 24,
  firstSeed: 1,
  probeTiming: {},
  probeNotes: [],
};

test("the example has lnd's defaults", async () => {
  assert.deepEqual(await read({}), setup);
  assert.deepEqual(readIncidentLink("#cluster&nodes=2&colour=red"), {
    ...exampleIncident,
    nodes: "2",
  });
});

test("each count of the form is a whole number within its bounds", async () => {
  const limits = { nodes: 5, members: 5, seconds: 900, tries: 60 };
  const most = await read({
    nodes: "5",
    members: "5",
    seconds: "900",
    tries: "60",
    broke: "member",
  });
  assert.deepEqual(most, { ...setup, ...limits, broke: "member" });
  for (const [field, limit] of Object.entries(limits)) {
    for (const value of [0, 1.5, limit + 1]) {
      const message = `Enter a whole number from 1 to ${limit}.`;
      await assert.rejects(read({ [field]: String(value) }), { field, message, line: undefined });
    }
  }
});

test("a setting outside the supported range is rejected with that range", async () => {
  const least = `cluster.leader-session-ttl=2\n${check}.interval=1s\n${check}.timeout=0s\n${check}.backoff=0s\n${check}.attempts=0`;
  assert.deepEqual((await read({ conf: least })).settings, {
    ttl: 2,
    interval: 1,
    timeout: 0,
    backoff: 0,
    attempts: 0,
  });
  assert.equal((await read({ conf: `${check}.attempts=20` })).settings.attempts, 20);
  for (const [name, value, range] of [
    ["cluster.leader-session-ttl", "601", "2 to 600"],
    [`${check}.interval`, "999ms", "1s to 600s"],
    [`${check}.timeout`, "601s", "0s to 600s"],
    [`${check}.backoff`, "601s", "0s to 600s"],
    [`${check}.attempts`, "21", "0 to 20"],
  ]) {
    const message = `This page simulates ${name} from ${range}.`;
    await assert.rejects(read({ conf: `${name}=${value}` }), { field: "conf", message });
  }
});

test("a text is refused when it is too long, when lnd refuses it, or when its check cannot pass", async () => {
  await read({ conf: ";".repeat(200_000) });
  for (const field of ["conf", "probe"]) {
    const message = "This is longer than 200 kB.";
    await assert.rejects(read({ [field]: " ".repeat(200_001) }), { field, message });
  }
  await assert.rejects(read({ conf: "\n\nno-such-flag=1" }), { field: "conf", line: 3 });
  await assert.rejects(read({ conf: `${check}.timeout=0s` }), /timeout must be at least/);
});

test("a pod without a probe is ready in every state", async () => {
  const { probe, readyIn } = await read({ probe: " " });
  assert.deepEqual([probe, readyIn.length], ["", 6]);
});

test("a note says when lnd.conf does not turn the election on", () => {
  const election = "cluster.enable-leader-election";
  const note = `Simulated with ${election}=true, which this lnd.conf does not set.`;
  assert.deepEqual(
    ["", `${election}=0`, `${election}=False`, `${election}=1\ndb.backend=etcd`].map(
      listDeviations,
    ),
    [[note], [note], [note], []],
  );
});

const linesFor = (settings: Partial<IncidentSetup["settings"]>, seconds: number) =>
  candidateChanges({ ...setup, seconds, settings: { ...setup.settings, ...settings } })
    .map(({ newLine }) => newLine.replace(/^.*[.-]/, ""))
    .join(" ");

test("candidate changes outlast the incident and gRPC's backoff, or shorten the lease and the check", () => {
  // A node is away for 1.6 times the incident and 5 s more; values are rounded up to 5 s.
  assert.equal(linesFor({}, 45), "timeout=80s attempts=9 ttl=120 ttl=30 interval=10s");
  assert.equal(
    linesFor({ ttl: 35, attempts: 0 }, 25),
    "timeout=45s attempts=1 ttl=70 ttl=15 interval=10s",
  );
  assert.equal(
    linesFor({ ttl: 30, backoff: 0 }, 10),
    "timeout=25s attempts=6 ttl=40 ttl=10 interval=5s",
  );
});

test("a change that is already set, or cannot be simulated, is skipped", () => {
  assert.equal(linesFor({ timeout: 15, interval: 5, attempts: 2 }, 5), "ttl=30");
  assert.equal(linesFor({}, 900), "ttl=30 interval=10s");
});

test("a change replaces one line, and a probe that passes in other states is changed first", () => {
  assert.deepEqual(candidateChanges(setup)[0], {
    oldLine: `${check}.timeout=5s`,
    newLine: `${check}.timeout=80s`,
    setup: { ...setup, settings: { ...setup.settings, timeout: 80 } },
  });
  for (const [probe, oldLine] of [
    ["", "(no probe)"],
    ["true", "true"],
  ] as const) {
    assert.deepEqual(
      candidateChanges({ ...setup, probe, readyIn: ["LOCKED", "SERVER_ACTIVE"] })[0],
      {
        oldLine,
        newLine: exampleIncident.probe,
        setup: { ...setup, probe },
      },
    );
  }
});

test("safety checks cover other kinds of incident and the user's own, on seeds that no trial uses", () => {
  const checks = listSafetyChecks({ ...setup, broke: "stop", seconds: 7 });
  assert.deepEqual(
    checks.map(({ broke, seconds, tries }) => `${broke} ${seconds} ×${tries}`),
    ["cut 180 ×4", "etcd 45 ×4", "freeze 180 ×4", "kill 5 ×4", "etcd 10 ×4", "stop 7 ×4"],
  );
  assert.ok(checks.every(({ firstSeed }) => firstSeed > setup.firstSeed + setup.tries));
  assert.equal(listSafetyChecks(setup).length, 5, "the user's incident is not listed twice");
});

test("a probe in Kubernetes YAML is read, with its timings", async () => {
  const command = `[sh, -c, "lncli state | grep -q 'SERVER_ACTIVE'"]`;
  const exec = await read({
    probe: `\uFEFF  readinessProbe:\r\n    exec:\r\n      command: ${command}\r\n    periodSeconds: 2\r\n    failureThreshold: 1`,
  });
  assert.deepEqual(exec.readyIn, ["SERVER_ACTIVE"]);
  assert.deepEqual(exec.probeTiming, { periodMs: 2000, failureThreshold: 1 });
  for (const probe of [
    "httpGet: { path: /v1/state, port: rest, scheme: HTTPS }",
    '{"readinessProbe": {"tcpSocket": {"port": 10009}}}',
    // kubectl prints JSON with sorted keys.
    '{"failureThreshold":3,"tcpSocket":{"port":10009}}',
  ]) {
    assert.equal((await read({ probe })).readyIn.length, 6, probe);
  }
  const plainHttp = await read({ probe: "httpGet: { path: /v1/state, port: 8080 }" });
  assert.deepEqual(plainHttp.readyIn, []);
  assert.match(plainHttp.probeNotes.join(), /fails on a healthy leader/);
});

test("YAML that the page cannot simulate is rejected, never run as a command", async () => {
  for (const [probe, message] of [
    ["livenessProbe:\n  tcpSocket: { port: 8080 }", /“livenessProbe”/],
    ["apiVersion: v1\nkind: Pod", /only the readinessProbe block/],
    ["command: [lncli, state]", /“command”/],
    ["grpc: { port: 10009 }", /“grpc”/],
    ["httpGet: { port: 8080, httpHeaders: [] }", /“httpHeaders”/],
    ["tcpSocket: { port: 1234 }", /port 1234/],
    ["readinessProbe: { periodSeconds: 5 }", /exactly one of/],
    ["exec: { command: [", /isn't valid YAML/],
    ["exec: { command: [a] }\nperiodSeconds: 0", /^periodSeconds: /],
  ] as const) {
    await assert.rejects(read({ probe }), { field: "probe", message });
  }
});
