import assert from "node:assert/strict";
import { test } from "node:test";
import { detectFileKind } from "@leaderlab/check-formats";
import {
  type ClusterManifestOptions,
  clusterFlags,
  clusterManifest,
  configObject,
  toArgs,
} from "@leaderlab/check-formats/testing";
import { judgeFile } from "@leaderlab/check-lint";
import { assertRows } from "@leaderlab/check-model/testing";

const judge = (file: string, text: string) => judgeFile({ file, text }, { contract: "serving" });
const findRule = async (id: string, file: string, text: string) =>
  (await judge(file, text)).findings.filter(({ rule }) => rule === id);
const mounted = (kind: "ConfigMap" | "Secret", conf: string, flags = "--norest") => ({
  container: `volumeMounts: [{name: v, mountPath: /root/.lnd}], ${toArgs(flags)}`,
  pod: `volumes: [{name: v, ${kind === "Secret" ? "secret: {secretName: c}" : "configMap: {name: c}"}}]`,
  objects: [
    configObject(kind, "c", { "lnd.conf": conf }, kind === "Secret" ? "stringData" : "data"),
  ],
});
const conf = "db.backend=etcd\ndb.etcd.host=e\ncluster.enable-leader-election=1\n";
const unit = (flags: string) => `[Service]\nExecStart=/bin/lnd ${flags}\n`;
const compose = (flags: string) =>
  `services:\n${["a", "b"].map((name) => `  ${name}: {image: lightninglabs/lnd, command: ${flags}}\n`).join("")}`;

test("a file kind's read() reports mounts, settings and the declared election", () => {
  const read = (file: string, text: string) =>
    detectFileKind({ file, text }).read({ file, text }, {});
  const { kubernetes } = read("a.yaml", clusterManifest(mounted("Secret", conf)));
  const [workload] = kubernetes?.workloads ?? [];
  assert.deepEqual(workload?.mounts, ["c"]);
  assert.equal(kubernetes?.settings.get("c")?.[1]?.name, "db.etcd.host");
  for (const [flags = "", election] of [
    [clusterFlags, "yes"],
    ["--bitcoin.regtest", "no"],
    ["--lnddir=/a", "unknown"],
  ]) {
    assert.equal(read("lnd.service", unit(flags)).unit?.election, election);
    assert.equal(read("compose.yaml", compose(flags)).project?.services[0]?.election, election);
  }
});

test("compose and systemd are simulated with the node's own leader check", async () => {
  const withCheck = (interval: string) =>
    `${clusterFlags} --cluster.leader-session-ttl=1200 --healthcheck.leader.interval=${interval}`;
  const findExitSeconds = async (interval: string) => {
    const { scenarios = [] } = await judge("lnd.service", unit(withCheck(interval)));
    const [first] = scenarios[0]?.lanes[0]?.segments ?? [];
    const exit = scenarios[0]?.lanes[0]?.segments.find(({ label }) => label === "given up");
    return ((exit?.fromMs ?? Number.NaN) - (first?.fromMs ?? 0)) / 1000;
  };
  assert.ok((await findExitSeconds("10s")) < 600);
  assert.ok((await findExitSeconds("15m")) >= 900);
  assert.equal((await findRule("START005", "compose.yaml", compose(withCheck("15m")))).length, 1);
  // Without a leader check, a node never exits for Docker to restart it.
  const old = compose(clusterFlags).replaceAll("/lnd,", "/lnd:v0.17.5-beta,");
  assert.deepEqual(await findRule("START005", "compose.yaml", old), []);
});

test("Docker's on-failure restarts a deposed leader only since lnd 0.22, and only without a limit", async () => {
  const judgeRestart = async (tag: string, restart: string) => {
    const text = compose(clusterFlags).replaceAll("/lnd,", `/lnd:${tag}, restart: "${restart}",`);
    const { findings } = await judge("compose.yaml", text);
    return findings.find(({ rule }) => rule === "START005")?.severity;
  };
  assert.equal(await judgeRestart("v0.21.8-beta", "on-failure"), "error");
  assert.equal(await judgeRestart("v0.22.0-beta", "on-failure"), undefined);
  assert.equal(await judgeRestart("v0.22.0-beta", "on-failure:3"), "error");
  assert.equal(await judgeRestart("v0.22.0-beta", "no"), "error");
  assert.equal(await judgeRestart("latest", "on-failure"), "warning");
  assert.equal(await judgeRestart("latest", "always"), undefined);
});

test("one note says how short an etcd outage can cause split brain", async () => {
  const ttl = (seconds: number | string) => `--cluster.leader-session-ttl=${seconds}`;
  const listNotes = async (options: ClusterManifestOptions) =>
    (await findRule("TIME003", "lnd.yaml", clusterManifest(options))).map(
      ({ severity, message }) => `${severity} ${/\d+ s/.exec(message) ?? "secret"}`,
    );
  await assertRows(listNotes, [
    [{}, ["note 34 s"]],
    [{ container: toArgs(`${clusterFlags} ${ttl(120)}`) }, ["note 47 s"]],
    [{ container: toArgs(`${clusterFlags} ${ttl(180)}`) }, []],
    [{ container: toArgs(`${clusterFlags} ${ttl("$(TTL)")}`) }, []],
    [{ container: toArgs(`${clusterFlags} --configfile=/missing.conf`) }, []],
    [{ container: toArgs("--bitcoin.regtest") }, []],
    [mounted("ConfigMap", conf), ["note 34 s"]],
    [mounted("ConfigMap", conf, ttl(180)), []],
    [mounted("Secret", `${conf}cluster.leader-session-ttl=120`), ["note secret"]],
  ]);
  assert.equal((await findRule("TIME003", "compose.yaml", compose(clusterFlags))).length, 1);
});

test("a missing etcd host is an error, unless a file that is not visible may set it", async () => {
  const flags = "--db.backend=etcd --cluster.enable-leader-election";
  const onVolume = (volume: string) => ({
    container: `${toArgs(flags)}, volumeMounts: [{name: v, mountPath: /root/.lnd}]`,
    pod: `volumes: [{name: v, ${volume}}]`,
  });
  const listSeverities = async (options: ClusterManifestOptions) =>
    (await findRule("START006", "lnd.yaml", clusterManifest(options))).map((item) => item.severity);
  await assertRows(listSeverities, [
    [{ container: toArgs(flags) }, ["error"]],
    [{ container: toArgs(`${flags} --alias=$(ALIAS)`) }, ["error"]],
    [mounted("ConfigMap", "alias=a", flags), ["error"]],
    [{ container: toArgs(`${flags} --db.etcd.host=$(HOST)`) }, []],
    [{ container: toArgs(`${flags} $(MORE_FLAGS)`) }, []],
    [mounted("ConfigMap", "alias=a\n{{ more }}", flags), []],
    [onVolume("persistentVolumeClaim: {claimName: a}"), []],
    [{ container: `command: [lnd], ${toArgs(flags)}`, image: "example/lnd" }, ["warning"]],
  ]);
});
