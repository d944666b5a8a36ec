import assert from "node:assert/strict";
import { after, test } from "node:test";
import { startHeldLab } from "@leaderlab/check-held-nodes";
import {
  breaks,
  type HeldState,
  kubernetesTimings,
  type Probe,
  type ProbeAction,
  type ProbeRole,
  type TruthTable,
} from "@leaderlab/check-model";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { ProbeError } from "../common/run-settings.ts";
import { getRunTimeout, truthTable } from "./truth-table.ts";

const clock = createRealClock();
const random = createSystemRandom();
const lab = await startHeldLab({ clock, random });
after(() => lab.stop());

const probe = (action: ProbeAction, role: ProbeRole = "readiness", timeoutMs = 1000): Probe => ({
  name: "the probe",
  role,
  action,
  timings: { ...kubernetesTimings, timeoutMs },
});
const state = {
  kind: "http",
  scheme: "https",
  port: 8080,
  path: "/v1/state",
  headers: [],
} as const;
const statesOf = ({ rows }: TruthTable, verdict: string): readonly HeldState[] =>
  rows.filter((row) => row.verdict === verdict).map((row) => row.state);
const broken = ({ rows }: TruthTable) => rows.filter(breaks).map((row) => row.state);
const settings = { clock, random, contract: "serving" } as const;

test("a check of the status alone treats every lnd that responds as ready", async () => {
  const table = await truthTable(probe(state), lab, settings);
  assert.deepEqual(statesOf(table, "no"), [
    "nothing-listening",
    "hanging",
    "stopped-leader",
    "garbage",
  ]);
  const standing = table.rows.find((row) => row.state === "WAITING_TO_START");
  assert.equal(standing?.runs[0]?.output, 'HTTP 200 {"state":"WAITING_TO_START"}');
  const leader = await truthTable(probe(state), lab, { ...settings, contract: "leader" });
  assert.deepEqual(broken(leader), ["WAITING_TO_START", "migrating"]);
});

test("an open port does not show which node leads, and gRPC's health service shows nothing at all", async () => {
  const port = await truthTable(probe({ kind: "tcp", port: 10_009 }), lab, settings);
  assert.deepEqual(statesOf(port, "no"), ["nothing-listening"]);
  const health = await truthTable(
    probe({ kind: "grpc", port: 10_009, service: "" }),
    lab,
    settings,
  );
  assert.deepEqual(statesOf(health, "yes"), []);
  assert.deepEqual(broken(health), ["SERVER_ACTIVE"]);
});

test("a liveness probe that checks only the status causes no needless restart", async () => {
  assert.deepEqual(broken(await truthTable(probe(state, "liveness"), lab, settings)), []);
});

test("a waiter may wait up to a limit, or until it has checked a few times", async () => {
  const waits = async (script: string, waiterLimitMs: number) => {
    const until = { kind: "exec", command: ["sh", "-c", script] } as const;
    return truthTable(probe(until, "waiter", 1), lab, { ...settings, waiterLimitMs });
  };
  for (const table of [
    await waits("tail -f /dev/null", 100),
    await waits("while :; do sleep 3600; done", 600_000),
  ]) {
    assert.ok(table.rows.every(({ runs }) => runs.every(({ outcome }) => outcome === "timeout")));
  }
});

test("a probe that cannot be run names what is missing", async () => {
  const refused = async (action: ProbeAction, message: RegExp) =>
    assert.rejects(
      truthTable(probe(action), lab, settings),
      (error) => error instanceof ProbeError && message.test(error.message),
    );
  const exec = (...command: string[]) => ({ kind: "exec", command }) as const;
  await refused(exec("/scripts/ready.sh"), /runs \/scripts\/ready\.sh, which this machine/);
  await refused(exec("sh", "/scripts/ready.sh"), /the script \/scripts\/ready\.sh/);
  await refused(
    exec("sh", "-c", "no-such-program"),
    /exits with 127 in every state.*no-such-program/,
  );
  await refused(
    { kind: "exec", command: ["sh", "-c", "lncli state"] },
    /calls lncli, but no lncli function was given/,
  );
});

test("an unknown port in a probe is assumed to be lnd's", async () => {
  const table = await truthTable(probe({ ...state, port: 443 }), lab, settings);
  assert.ok(statesOf(table, "yes").includes("SERVER_ACTIVE"));
});

test("a cancelled table rejects with the reason, after everything has ended", async () => {
  const calling = new AbortController();
  const making = truthTable(
    probe({ kind: "exec", command: ["tail", "-f", "/dev/null"] }, "waiter"),
    lab,
    {
      ...settings,
      waiterLimitMs: 600_000,
      signal: calling.signal,
    },
  );
  calling.abort(new Error("called off"));
  await assert.rejects(making, /called off/);
});

test("a run's limit is the probe's timeout times the patience, or ten seconds for a waiter", () => {
  const limits = (more: object) =>
    [probe(state), probe(state, "waiter")].map((one) =>
      getRunTimeout(one, { ...settings, ...more }),
    );
  assert.deepEqual(limits({}), [1000, 10_000]);
  assert.deepEqual(limits({ patience: 3, waiterLimitMs: 5 }), [3000, 5]);
});

test("the other build of lncli is tried only in states in which lncli prints something", async () => {
  const action = { kind: "exec", command: ["sh", "-c", ": lncli"] } as const;
  const options = { ...settings, lncli: async () => 0, patience: 60 };
  const { rows } = await truthTable(probe(action), lab, options);
  const once = rows.filter(({ runs }) => !runs.some(({ variant }) => /one space/.test(variant)));
  assert.deepEqual(
    once.map((row) => row.state),
    ["nothing-listening", "hanging", "stopped-leader", "tls-changed", "garbage"],
  );
});
