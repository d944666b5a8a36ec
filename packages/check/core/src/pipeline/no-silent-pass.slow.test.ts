import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { guardedManifest, soundManifest } from "@leaderlab/check-lint/testing";
import { formatReports, overallOutcome } from "@leaderlab/check-report";
import { checkFolder, writeFolder } from "../testing/check-folder.ts";
import { checkPaths } from "./project/check-paths.ts";

/** Asserts that some files are not judged, for this reason. */
async function assertUnverified(files: Record<string, string>, reason: RegExp): Promise<void> {
  const { outcome, text } = await checkFolder(files);
  assert.equal(outcome, "could-not-run", text);
  assert.match(text, reason);
}

const statefulSet = (podFields: string, replicas = 3) => `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: lnd-${replicas}}
spec:
  replicas: ${replicas}
  template:
    spec:
      containers:
        - name: lnd
          image: lightninglabs/lnd:v0.21.2-beta
          volumeMounts: [{name: lnd, mountPath: /root/.lnd}]
      ${podFields}
`;
const withInit = (command: string, replicas?: number) =>
  statefulSet(
    `volumes: [{name: lnd, emptyDir: {}}, {name: login, secret: {secretName: login}}]
      initContainers:
        - name: render
          image: tools
          command: ${command === "" ? "[]" : JSON.stringify(["sh", "-ec", command])}
          volumeMounts: [{name: lnd, mountPath: /lnd}, {name: login, mountPath: /login}]`,
    replicas,
  );

test("a secret that sed puts into lnd.conf does not hide the election", async () => {
  const template = "printf 'cluster.enable-leader-election=true\\nalias=@A@\\n'";
  const script = `${template} | sed "s/@A@/$(cat /login/0)/" > /lnd/lnd.conf`;
  const { reports } = await checkFolder({ "lnd.yaml": withInit(script) });
  assert.equal(reports[0]?.routes?.length, 1);
});

test("check does not pass nodes that may form a cluster", async () => {
  for (const manifest of [
    statefulSet("volumes: [{name: lnd, persistentVolumeClaim: {claimName: lnd}}]"),
    withInit(""),
    withInit("", 1),
    withInit("true > /lnd/lnd.conf"),
    withInit("echo alias=a > /lnd/lnd.conf; render --into /lnd"),
  ]) {
    const probe = "livenessProbe: {exec: {command: [lncli, state]}}\n          volumeMounts";
    const files = { "lnd.yaml": manifest.replace("volumeMounts", probe) };
    await assertUnverified(files, /whether StatefulSet lnd-\d is part of a cluster/);
  }
  const known = {
    "lnd.yaml": withInit("printf 'bitcoin.signet=1\\nbitcoin.node=neutrino\\n' > /lnd/lnd.conf"),
  };
  assert.equal((await checkFolder(known)).outcome, "holds");
});

test("check does not pass a fence without a registered node", async () => {
  const fence = "CREATE FUNCTION lnd_fence.add_node(login regrole) RETURNS void;";
  const files = { "lnd.yaml": guardedManifest, "fence.sql": fence };
  await assertUnverified(files, /no checked file calls lnd_fence\.add_node/);
  const nodes = "SELECT lnd_fence.add_node (login::regrole) FROM pods;";
  const { outcome } = await checkFolder({ ...files, "nodes.sql": nodes });
  assert.equal(outcome, "holds");
});

test("whatever looks like a probe of lnd is judged or listed", async () => {
  const probe = "{exec: {command: [lncli, state]}}";
  const custom = `apiVersion: a.io/v1\nkind: Node\nspec: {pod: {readinessProbe: ${probe}}}\n`;
  for (const other of [
    { "lnd.yaml": `${soundManifest}\n---\n${custom}` },
    { "node.yaml": custom },
    { "play.yml": "- docker_container: {healthcheck: {test: [CMD, lncli, state]}}\n" },
    { "a.service": "[Service]\nExecStart=docker run --health-cmd 'lncli state' corp/node\n" },
  ])
    await assertUnverified({ "lnd.yaml": soundManifest, ...other }, /looks like a probe of lnd/);
});

test("a misspelled or misplaced healthcheck in a Compose file is listed", async () => {
  const service =
    "services:\n  lnd:\n    image: lightninglabs/lnd\n    command: --bitcoin.signet\n";
  for (const field of [
    "healtcheck: {test: lncli state}",
    "deploy: {healthcheck: {test: lncli state}}",
  ])
    await assertUnverified({ "compose.yaml": `${service}    ${field}\n` }, /looks like a probe/);
});

test("a misspelled probe is reported once", async () => {
  const manifest = soundManifest.replace("readinessProbe", "readinesProbe");
  const { reports } = await checkFolder({ "lnd.yaml": manifest });
  const notices = reports[0]?.notices.filter(({ message }) => message.includes("readinesProbe"));
  assert.equal(notices?.length, 1);
});

test("a fence is not called unused if its deployment could not be read", async (t) => {
  const reports = await checkPaths([
    example("fence.sql"),
    join(await writeFolder(t, {}), "a.yaml"),
  ]);
  assert.doesNotMatch(
    formatReports(reports, "table", { isConcise: true }),
    /no checked deployment/,
  );
});

test("a program that only has lnd among its arguments is not judged as lnd", async () => {
  for (const files of [
    { "shop.service": "[Service]\nExecStart=/usr/local/bin/shop --backend lnd\n" },
    { "compose.yaml": "services: {shop: {command: [sh, -c, shop --backend lnd --port 1]}}\n" },
  ]) {
    const { outcome, text } = await checkFolder(files);
    assert.equal(outcome, "could-not-run", text);
  }
});

const example = (name: string) =>
  fileURLToPath(new URL(`../../../../../examples/cluster/${name}`, import.meta.url));

test("watchdog.env and fence.sql are read with their deployment, and get no verdict", async (t) => {
  const check = async (...paths: string[]) => {
    const reports = await checkPaths(paths, { isLintOnly: true });
    return { reports, text: formatReports(reports, "table", { isBrief: true, isConcise: true }) };
  };
  const host = ["lnd.service", "lnd.conf", "watchdog.env", "fence.sql"].map(example);
  const { reports } = await check(...host);
  assert.deepEqual([overallOutcome(reports), reports.length], ["could-not-run", 2]);
  const folder = await writeFolder(t, { "other.env": "A=1\n" });
  assert.match(
    (await check(...host, join(folder, "other.env"))).text,
    /no checked deployment uses/,
  );
  assert.equal(overallOutcome((await check(example("fence.sql"))).reports), "could-not-run");
});

test("an lnd.conf keeps its unit's watchdog next to a Compose file", async () => {
  const reports = await checkPaths([example("")], { isLintOnly: true });
  assert.deepEqual(
    reports.flatMap(({ findings }) => findings),
    [],
  );
});
