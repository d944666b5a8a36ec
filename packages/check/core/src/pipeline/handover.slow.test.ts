import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import {
  applyTextEdits,
  guardedManifest,
  handoverManifest,
  soundManifest,
  type TextEdit,
  watchdogScript,
} from "@leaderlab/check-lint/testing";
import { checkFolder, writeFolder } from "../testing/check-folder.ts";
import { readConfiguredNodes } from "./project/read-configured-nodes.ts";

const conf = `db.backend=postgres
db.postgres.dsn=postgres://lnd_1@10.0.0.5/lnd
db.etcd.host=10.0.0.6:2379
cluster.enable-leader-election=true
cluster.id=lnd-1
healthcheck.leader.timeout=7s
`;
const variables = "WATCHDOG_ID=lnd-1\nWATCHDOG_LEASE_FILE=/run/lnd/lease\n";
const toHost = (command: string, env = variables) => ({
  "lnd.service": `[Service]\nRestart=always\nEnvironmentFile=/etc/lnd/watchdog.env\nExecStart=${command} --configfile=/etc/lnd/lnd.conf\n`,
  "watchdog.env": env,
  "lnd.conf": conf,
});
const toCompose = (entrypoint: string, start = "") => ({
  "compose.yaml": `services:
  lnd:
    image: example/lnd:v0.21.2-beta
    entrypoint: [${entrypoint}]
    env_file: watchdog.env
    volumes: ["./lnd.conf:/root/.lnd/lnd.conf", "./start.sh:/start.sh", "./watchdog.sh:/watchdog.sh"]
`,
  "watchdog.env": variables,
  "watchdog.sh": watchdogScript,
  "start.sh": `#!/bin/sh\n${start}\n`,
  "lnd.conf": conf,
});
const toManifest = (...edits: TextEdit[]) => ({
  "lnd.yaml": applyTextEdits(handoverManifest, edits),
});
const olderScript = watchdogScript.replace("WATCHDOG_LEASE_FILE", "");

/** Reads the nodes that the first of the files starts. */
const readNodes = async (t: TestContext, files: Record<string, string>) =>
  readConfiguredNodes(join(await writeFolder(t, files), Object.keys(files)[0] ?? ""));

for (const [name, expected, files] of [
  ["a pod without the watchdog", "neither", { "lnd.yaml": soundManifest }],
  ["a pod without a lease file", "the watchdog", { "lnd.yaml": guardedManifest }],
  ["a pod with a lease file", "the handover", toManifest()],
  ["a pod with an empty lease file name", "the watchdog", toManifest(["/run/lnd/lease", '""'])],
  ["a pod with an older script", "the watchdog", toManifest(["${WATCHDOG_LEASE_FILE", "${OTHER"])],
  ["a unit with an EnvironmentFile", "the handover", toHost("/opt/watchdog.sh /opt/lnd")],
  ["a unit without a lease file", "the watchdog", toHost("watchdog.sh lnd", "WATCHDOG_ID=lnd-1")],
  [
    "a unit whose prefix lacks lnd's last slash",
    "the watchdog",
    toHost("watchdog.sh lnd", `${variables}WATCHDOG_PREFIX=/leader`),
  ],
  ["a unit with only the variables", "neither", toHost("/opt/lnd")],
  ["a unit that runs lnd through sudo", "neither", toHost("watchdog.sh sudo lnd")],
  ["a unit that runs lnd through nice", "the watchdog", toHost("watchdog.sh nice lnd")],
  ["a Compose service", "the handover", toCompose("bash, /watchdog.sh, lnd")],
  ["a script before the watchdog", "the handover", toCompose("/start.sh", "exec /watchdog.sh lnd")],
  ["a script behind it", "the watchdog", toCompose("/watchdog.sh, /start.sh", "exec lnd")],
  ["a script that lacks exec", "neither", toCompose("/watchdog.sh, /start.sh", "lnd")],
  [
    "a script that sets the variable",
    "the handover",
    {
      ...toCompose("/start.sh", "export WATCHDOG_LEASE_FILE=/lease\nexec /watchdog.sh lnd"),
      "watchdog.env": "WATCHDOG_ID=lnd-1",
    },
  ],
  [
    "a script before an older watchdog",
    "the watchdog",
    { ...toCompose("/start.sh", "exec /watchdog.sh lnd"), "watchdog.sh": olderScript },
  ],
] as const)
  test(`${name} has ${expected}`, async (t) => {
    const nodes = await readNodes(t, files);
    assert.deepEqual(
      nodes.map(({ hasWatchdog, hasHandover }) => [hasWatchdog, hasHandover]),
      [[expected !== "neither", expected === "the handover"]],
    );
  });

test("the handover's timeout overrides lnd.conf and the user's own flag", async (t) => {
  for (const [files, timeout] of [
    [toHost("watchdog.sh lnd", "WATCHDOG_ID=lnd-1"), "7s"],
    [toHost("watchdog.sh lnd"), "1h"],
    [toHost("watchdog.sh lnd --healthcheck.leader.timeout=9s"), "1h"],
  ] as const) {
    const [node] = await readNodes(t, files);
    assert.equal(node?.options["healthcheck.leader.timeout"], timeout);
  }
});

const longTimeout = conf.replace("=7s", "=1h");
const embed = (manifest: string) =>
  applyTextEdits(manifest, [
    ["data: {watchdog.sh", `data: {lnd.conf: ${JSON.stringify(longTimeout)}, watchdog.sh`],
  ]);

test("the watchdog replaces the leader check, so a node under it gets no finding about its timings", async () => {
  for (const files of [
    { "lnd.yaml": guardedManifest },
    toManifest(),
    { "lnd.yaml": embed(handoverManifest) },
    { "lnd.yaml": applyTextEdits(guardedManifest, [["v0.20.0", "v0.18.2"]]) },
    { ...toHost("watchdog.sh lnd"), "lnd.conf": longTimeout },
    { ...toCompose("bash, /watchdog.sh, lnd"), "lnd.conf": longTimeout },
  ])
    assert.doesNotMatch((await checkFolder(files)).text, /TIME00/);
});

test("a long timeout is TIME001 without a watchdog that can kill lnd", async () => {
  for (const files of [
    {},
    toHost("/opt/lnd"),
    toHost("watchdog.sh sudo lnd"),
    toCompose("/watchdog.sh, /start.sh", "lnd"),
  ])
    assert.match((await checkFolder({ ...files, "lnd.conf": longTimeout })).text, /error TIME001/);
});

test("lnd before 0.18.3 refuses the flag that the handover appends", async () => {
  const { mistakes, text } = await checkFolder(toManifest(["v0.20.0", "v0.18.2"]));
  assert.ok(mistakes.includes("error START006 lnd.yaml"), text);
  assert.match(text.replace(/\s+/g, " "), /healthcheck.leader.timeout.*WATCHDOG_LEASE_FILE/);
});

test("two containers cannot share a lease file", async () => {
  const toService = (id: string, volume: string) => `
  ${id}:
    image: example/lnd:v0.21.2-beta
    entrypoint: [watchdog.sh, lnd, --db.backend=postgres, "--db.postgres.dsn=postgres://${id}@db.example/lnd"]
    command: [--cluster.enable-leader-election, --cluster.id=${id}, --db.etcd.host=etcd.example:2379]
    environment: {WATCHDOG_ID: ${id}, WATCHDOG_LEASE_FILE: /run/lnd/lease, ETCDCTL_ENDPOINTS: "etcd.example:2379"}
    volumes: ["${volume}"]`;
  for (const [one, other, isShared] of [
    ["/run/lnd:/run/lnd", "/run/lnd:/run/lnd", true],
    ["run:/run/lnd", "run:/run/lnd", true],
    ["/run/a:/run/lnd", "/run/b:/run/lnd", false],
    ["/run/lnd", "/run/lnd", false],
  ] as const) {
    const { text } = await checkFolder({
      "compose.yaml": `services:${toService("a", one)}${toService("b", other)}\nvolumes: {run: {}}`,
    });
    const warning = /warning ROUTE003.*watchdog of a shares its lease file with b/;
    assert.equal(warning.test(text.replace(/\s+/g, " ")), isShared, text);
  }
});

test("a wider prefix is START010 only if lnd's own prefix is known", async () => {
  const { "lnd.conf": _, ...unit } = toHost(
    "watchdog.sh lnd --cluster.enable-leader-election",
    `${variables}WATCHDOG_PREFIX=/leader`,
  );
  assert.match((await checkFolder({ ...unit, "lnd.conf": conf })).text, /START010/);
  assert.doesNotMatch((await checkFolder(unit)).text, /START010/);
});
