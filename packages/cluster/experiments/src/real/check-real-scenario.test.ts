import assert from "node:assert/strict";
import { test } from "node:test";
import { namedScenario, scenarioNames } from "../scenarios/named-scenarios.ts";
import { readScenario } from "../scenarios/read-scenario.ts";
import type { Scenario } from "../scenarios/scenario.ts";
import { checkLndVersion, checkRealScenario } from "./check-real-scenario.ts";
import type { ProgramCommands } from "./find-programs.ts";

function toScenario(fields: object): Scenario {
  const scenario = { scenario: "test", title: "A test", steps: [], expect: [], ...fields };
  return readScenario(JSON.stringify(scenario), "test.yaml");
}

/** Returns what was refused, without the reasons. */
function listRefused(scenario: Scenario, commands?: ProgramCommands): readonly string[] {
  try {
    checkRealScenario(scenario, commands);
    return [];
  } catch (error) {
    return [...(error as Error).message.matchAll(/^ {2}(.*?): /gm)].map(([, name = ""]) => name);
  }
}

test("every step, setting and expectation that real programs cannot do is named", () => {
  const scenario = toScenario({
    nodes: 21,
    peers: ["bob"],
    watchdog: true,
    ttl: "10s",
    steps: [
      { mine: 1 },
      { inject: { kind: "clockDrift", node: "lnd-1", partsPerMillion: 100 } },
      { inject: { kind: "rpcError", method: "Put", code: "UNAVAILABLE" } },
      { inject: { kind: "blackhole", link: "app:etcd" } },
      { inject: { kind: "blackhole", link: "lnd-1:etcd" } },
      { await: { kind: "deposedWrite" } },
    ],
    expect: [
      { never: { kind: "deposedWrite" } },
      { never: { kind: "violation" } },
      { never: { kind: "violation", invariant: "electedInOrder" } },
    ],
  });
  assert.deepEqual(listRefused(scenario), [
    "nodes",
    "peers",
    "watchdog",
    "step 1, mine",
    "step 2, clockDrift",
    "step 3, rpcError",
    "step 4, link app:etcd",
    "step 6, deposedWrite",
    "expectation 1, deposedWrite",
    "expectation 2, violation",
  ]);
});

test("faults that exist only in memory are refused, and those that need sockets are not", () => {
  const link = "lnd-1:etcd";
  const faults = [
    { kind: "loss", link, rate: 0.1 },
    { kind: "reorder", link, rate: 0.1, delayMs: 5 },
    { kind: "duplicate", link, rate: 0.1 },
    { kind: "halfOpen", link },
  ];
  const scenario = toScenario({ steps: faults.map((inject) => ({ inject })) });
  assert.deepEqual(listRefused(scenario), ["step 1, loss", "step 2, reorder", "step 3, duplicate"]);
});

test("a flag that could leave the folder, loopback or regtest is refused, without its value", () => {
  const names =
    `-C --lnddir --configfile --datadir --adminmacaroonpath --routerrpc.routermacaroonpath
    --listen --rpclisten --addpeer --nat --tor.active --profile --prometheus.enable --fee.url
    --watchtower.active --bitcoin.mainnet --bitcoin.node --db.etcd.host --db.postgres.dsn
    --db.etcd.namespace --debuglevel --sim.delay --flag-of-a-later-release`.split(/\s+/);
  const lnd = { "lnd-2": names.map((name) => `${name}=secret`) };
  assert.deepEqual(listRefused(toScenario({ lnd, etcdFlags: ["--data-dir=x"] })), [
    ...names.map((name) => `lnd flag ${name}`),
    "etcd flag --data-dir",
  ]);
});

test("flags that only tune a program are accepted", () => {
  const flags = [
    "--healthcheck.leader.interval=9s",
    "--db.postgres.timeout=3s",
    "--debuglevel=debug",
  ];
  const scenario = toScenario({ lnd: { "*": flags }, etcdFlags: ["--auth-token-ttl=3"] });
  assert.deepEqual(listRefused(scenario), []);
});

test("a command's flags are checked too, except those of its interpreter", () => {
  const check = (command: string) => listRefused(toScenario({}), { lnd: command.split(" ") });
  assert.deepEqual(check("./lnd --listen 9735"), ["lnd flag --listen"]);
  assert.deepEqual(check("node --no-warnings leaderlab.js lnd --sim.version=0.19"), []);
});

test("lndVersion must be that of the binary", () => {
  const check = (lndVersion: unknown) => checkLndVersion(toScenario({ lndVersion }), "0.20.1-beta");
  for (const version of [0.2, "0.20.1", "v0.20.1-beta"]) check(version);
  assert.throws(() => check("0.20.0"), /has lndVersion 0\.20\.0, but this lnd is 0\.20\.1-beta/);
  assert.throws(() => check({ "lnd-1": "0.20", "*": "0.19" }), /has lndVersion 0\.19/);
});

test("of the built-in scenarios, only those that pay are refused", () => {
  const isRefused = (name: string) => listRefused(namedScenario(name) as Scenario).length > 0;
  assert.deepEqual(scenarioNames().filter(isRefused), ["cut-off-leader-pays", "woken-leader-pays"]);
});

test("a link may name the leader", () => {
  const steps = ["lnd:etcd", "client:lnd"].map((link) => ({ inject: { kind: "partition", link } }));
  assert.deepEqual(listRefused(toScenario({ steps })), []);
});
