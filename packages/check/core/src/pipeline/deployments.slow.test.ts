import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type ClusterManifestOptions,
  clusterFlags,
  clusterManifest,
  configObject,
  toArgs,
  toShell,
} from "@leaderlab/check-formats/testing";
import { type CheckSettings, proposeFixes } from "@leaderlab/check-lint";
import { type CheckReport, outcomeOf } from "@leaderlab/check-model";
import { assertRows } from "@leaderlab/check-model/testing";
import { createRealClock, createSystemRandom } from "@leaderlab/clock";
import { checkSources } from "../testing/check-sources.ts";
import { checkFile } from "./project/check-paths.ts";

const deps = {
  clock: createRealClock(),
  random: createSystemRandom(),
  hasNoScenarios: true,
  hasNoFixes: true,
};

const check = (file: string, text: string, settings: Partial<CheckSettings> = {}) =>
  checkFile({ file, text }, { ...deps, ...settings });
const summarize = (report: CheckReport) =>
  [
    outcomeOf(report),
    ...report.findings
      .filter(({ rule }) => !/^(?:PROBE017|TIME00[34]|ROUTE00[56]|ROUTE012)$/.test(rule))
      .map(({ rule, severity }) => `${rule} ${severity}`),
  ].join(", ");
/** The links that these short files leave open. */
const unknownLinks = ["ROUTE001", "ROUTE005", "ROUTE006"] as const;
const judge = async (options: ClusterManifestOptions) =>
  summarize(await check("lnd.yaml", clusterManifest(options), { ignore: unknownLinks }));

test("the cost of a failover follows the session TTL, the preStop hook and the way that lnd is started", async () => {
  const flags = `${clusterFlags} --noseedbackup`;
  const tlsMounts = `volumeMounts: [${["tls.cert", "tls.key"].map((file) => `{name: tls, mountPath: /root/.lnd/${file}, subPath: ${file}}`)}]`;
  const tlsVolume = "volumes: [{name: tls, secret: {secretName: tls}}]";
  const outage = async (container: string, scenario: string) => {
    const { scenarios } = await check(
      "lnd.yaml",
      clusterManifest({ container: `${container}, ${tlsMounts}`, pod: tlsVolume }),
    );
    return (
      (scenarios.find((item) => item.scenario.startsWith(scenario))?.measures[0]?.value ??
        Number.NaN) / 1000
    );
  };
  const withTtl = (seconds: number) => toArgs(`${flags} --cluster.leader-session-ttl=${seconds}`);
  for (const ttl of [12, 600]) {
    const seconds = await outage(withTtl(ttl), "kill");
    assert.ok(
      seconds >= (ttl * 2) / 3 && seconds <= ttl + 10,
      `${seconds} s with a TTL of ${ttl} s`,
    );
  }
  const drain = "drain of the leader";
  assert.ok((await outage(withTtl(90), drain)) < 10);
  // A terminating leader serves during its hook. One that is then killed has not resigned.
  const withHook = `${withTtl(90)}, lifecycle: {preStop: {sleep: {seconds: 20}}}`;
  assert.ok((await outage(withHook, drain)) < 10);
  assert.ok((await outage(toShell(`lnd ${flags} | tee log`), drain)) >= 60);
});

test("a cluster is judged by its version, its pods' start and its budgets", async () => {
  const wait = (host: string) => ({
    pod: `initContainers: [{name: w, ${toShell(`until lncli --rpcserver=${host}:10009 state | grep -q SERVER_ACTIVE; do sleep 1; done`)}}]`,
    objects: [
      "{apiVersion: v1, kind: Service, metadata: {name: own}, spec: {selector: {app: lnd}}}",
    ],
  });
  const budget = (selector: string) => ({
    objects: [
      `{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: b}, spec: {maxUnavailable: 1, selector: {${selector}}}}`,
    ],
  });
  await assertRows(judge, [
    [{}, "holds"],
    [{ image: "lightninglabs/lnd:v0.18.2-beta" }, "broken, TIME001 error"],
    [wait("localhost"), "broken, START007 error"],
    [wait("own.default.svc"), "broken, START007 error"],
    [wait("signer"), "holds"],
    [budget(""), "broken, ROLLOUT005 error"],
    [budget("matchExpressions: [{key: tier, operator: DoesNotExist}]"), "broken, ROLLOUT005 error"],
    [budget("matchExpressions: [{key: app, operator: NotIn, values: [lnd]}]"), "holds"],
    [{ spec: "replicas: 3, podManagementPolicy: parallel" }, "could-not-run"],
    [{ pod: "terminationGracePeriod: 5" }, "could-not-run"],
  ]);
});

test("an option in a Secret is judged, and never quoted", async () => {
  const conf =
    "db.backend=etcd\ndb.etcd.host=e\ncluster.enable-leader-election=1\ncluster.id=swordfish\n";
  const secret = {
    file: "s.yaml",
    text: configObject("Secret", "c", { "lnd.conf": conf }, "stringData"),
  };
  const text = clusterManifest({
    container: "volumeMounts: [{name: v, mountPath: /root/.lnd}]",
    pod: "volumes: [{name: v, secret: {secretName: c}}]",
  });
  const reports = await checkSources([{ file: "lnd.yaml", text }, secret], deps);
  assert.equal(reports.map(summarize)[0], "broken, TIME002 error");
  assert.doesNotMatch(JSON.stringify(reports), /swordfish/);
});

const single = (field: string, script: string) =>
  `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: lnd}, spec: {template: {spec: {containers: [{name: lnd, image: "lightninglabs/lnd:v0.18.5-beta", args: [--bitcoin.regtest], ${field}: {exec: {${toShell(script)}}}}]}}}}`;

test("a single node gets a note about its locked wallet, and hears nothing of standbys", async () => {
  const judgeSingle = async ([field = "", script = ""]: string[]) => {
    const report = await check("lnd.yaml", single(field, script));
    assert.doesNotMatch(JSON.stringify(report.findings), /standby/);
    return summarize(report);
  };
  await assertRows(judgeSingle, [
    [["readinessProbe", "lncli state | jq -r .state | grep -qx SERVER_ACTIVE"], "holds"],
    [
      [
        "readinessProbe",
        "test -f /root/.lnd/data/chain/bitcoin/regtest/admin.macaroon && lncli -n regtest getinfo",
      ],
      "holds",
    ],
    [["readinessProbe", "lncli state"], "holds, PROBE022 note"],
    [["readinessProbe", "curl -sk https://localhost:8080/v1/getinfo"], "holds, PROBE022 note"],
    [["livenessProbe", "lncli -n regtest getinfo"], "could-not-run, PROBE023 warning"],
    [["startupProbe", "lncli state | grep -q SERVER_ACTIVE"], "holds"],
    [["readinessProbe", "lncli state | grep -q READY"], "broken, PROBE020 error"],
  ]);
  assert.equal(
    summarize(
      await check(
        "compose.yaml",
        "services: {lnd: {image: lightninglabs/lnd, command: --bitcoin.regtest}}",
      ),
    ),
    "holds, PROBE024 note",
  );
});

test("asCluster shows what an election would break", async () => {
  const report = await check(
    "lnd.yaml",
    single("startupProbe", "lncli state | grep -q SERVER_ACTIVE"),
    { asCluster: 3 },
  );
  assert.match(summarize(report), /^broken, PROBE007 error/);
  await assert.rejects(check("lnd.yaml", "a", { asCluster: 1 }), /asCluster must be from 2 to 12/);
});

test("a script is a probe, a waiter, a start script or none of them, and a warning alone never breaks it", async () => {
  const judgeScript = async ([file = "", text = ""]: string[]) =>
    summarize(await check(file, `#!/bin/sh\n${text}\n`));
  await assertRows(judgeScript, [
    [["health.sh", "lncli getinfo"], "holds, PROBE010 note"],
    [["health.sh", "lncli state | grep -q ACTIVE"], "broken, PROBE012 error"],
    [["health.sh", "lncli state | grep -qE '(RPC|SERVER)_ACTIVE'"], "holds, PROBE012 note"],
    [["health.sh", "lncli state | grep -q _ACTIVE"], "holds, PROBE012 note"],
    [["a.sh", "until lncli state | grep -q ACTIVE; do sleep 1; done"], "holds, PROBE012 note"],
    [["a.sh", "lncli walletbalance"], "could-not-run"],
    [["a.sh", "lnd &\nuntil lncli state | grep -q SERVER_ACTIVE; do sleep 1; done\nwait"], "holds"],
    [
      [
        "a.sh",
        "[ -f ./env ] || exit 1\nif [ $# -eq 0 ]; then echo usage; exit 0; fi\nuntil lncli state | grep -q RPC_ACTIVE; do sleep 1; done",
      ],
      "broken, PROBE014 error",
    ],
  ]);
});

test("a unit is read with its sections, variables and drop-ins", async () => {
  const files: { readonly [path: string]: string } = {
    "flags.env": `FLAGS="${clusterFlags} --cluster.id=a"`,
    "lnd.service.d/9.conf": "[Service]\nRestart=always",
  };
  const judgeUnit = async ([lines = "", dropIn]: string[]) =>
    summarize(
      await check(
        "lnd.service",
        `[Service]\nEnvironmentFile=/etc/flags.env\nExecStart=/bin/lnd $FLAGS\n${lines}`,
        {
          ignore: unknownLinks,
          readFile: (path) => files[path],
          listFiles: () => (dropIn ? [dropIn] : []),
        },
      ),
    );
  const wait = (test: string) =>
    `Restart=always\nExecStartPre=/bin/sh -c 'until s=$$(lncli state | jq -r .state); [ "${test}" = SERVER_ACTIVE ]; do sleep 1; done'`;
  await assertRows(judgeUnit, [
    [[""], "broken, START005 error"],
    [["", "9.conf"], "holds"],
    [["[Unit]\nRestart=always"], "broken, START005 error"],
    [["RestartForceExitStatus=0 1 15"], "holds"],
    [["Restart=always\nRestartPreventExitStatus=1"], "broken, START005 error"],
    [["RestartForceExitStatus=0"], "broken, START005 error"],
    [["RestartForceExitStatus=0 15"], "broken, START005 error"],
    [["Restart=on-failure\nSuccessExitStatus=15"], "broken, START005 error"],
    // Only a release before 0.22 exits with 0, and a unit does not show the release.
    [["Restart=on-failure"], "could-not-run, START005 warning"],
    [["Restart=always\nRestartPreventExitStatus=15"], "could-not-run, START005 warning"],
    [["Restart=always\nRestartPreventExitStatus=0"], "could-not-run, START005 warning"],
    [["Restart=always\nRuntimeMaxSec=1h"], "could-not-run"],
    [[wait("$$s")], "holds"],
    [[wait("$".concat("{s}"))], "broken, PROBE020 error"],
  ]);
});

test("fix never changes which host a script asks", async () => {
  const loops = [
    "nc -z lnd.internal 10009",
    'nc -z "$LND_HOST" 10009',
    "curl -sk https://$LND_HOST:8080/v1/state",
    "docker exec lnd nc -z localhost 10009",
  ];
  for (const condition of loops) {
    const text = `#!/bin/sh\nuntil ${condition}; do sleep 1; done\n`;
    assert.equal(
      (await proposeFixes({ file: "lnd.sh", text: `${text}# lnd\n` }, { contract: "serving" }))
        .diff,
      "",
      condition,
    );
  }
  const local = await proposeFixes(
    { file: "w.sh", text: "until nc -z localhost 10009; do sleep 1; done\n" },
    { contract: "serving" },
  );
  assert.match(local.text, /lncli state/);
});
