import assert from "node:assert/strict";
import { test } from "node:test";
import { assertRows } from "@leaderlab/check-model/testing";
import { readManifest } from "../../kubernetes/read-manifest.ts";
import {
  type ClusterManifestOptions,
  clusterFlags,
  clusterManifest,
  configObject,
  toArgs,
  toShell,
} from "../../testing/cluster-manifest.ts";
import { resolveWithDefaults } from "../../testing/resolve-with-defaults.ts";

async function resolve(options: ClusterManifestOptions, others: readonly string[] = []) {
  const manifests = others.map((text, index) => ({ file: `${index}.yaml`, text }));
  const { nodes: [node] = [] } = await resolveWithDefaults(
    readManifest({ file: "lnd.yaml", text: clusterManifest(options) }, manifests),
  );
  return { entries: node?.entries ?? [], ...(node?.effective ?? assert.fail("no node")) };
}

const ttlFlag = "--cluster.leader-session-ttl";
const conf =
  "db.backend=etcd\ndb.etcd.host=etcd\ncluster.enable-leader-election=true\ncluster.leader-session-ttl=70\n";
const mounted = (path: string, volume: string) => ({
  container: `volumeMounts: [{name: v, mountPath: ${path}}]`,
  pod: `volumes: [{name: v, ${volume}}]`,
});

test("an option reaches lnd from a flag, a variable, a mounted file, a script or an init container", async () => {
  const map = configObject("ConfigMap", "c", {
    "lnd.conf": conf,
    TTL: "70",
    "run.sh": `#!/bin/sh\nexec lnd ${clusterFlags} "$@"`,
  });
  const secret = configObject("Secret", "c", { "lnd.conf": Buffer.from(conf).toString("base64") });
  const fromMap = mounted("/c", "configMap: {name: c}");
  const writer = (command: string) => ({
    container: "volumeMounts: [{name: e, mountPath: /root/.lnd/lnd.conf, subPath: lnd.conf}]",
    pod: `volumes: [{name: v, configMap: {name: c}}, {name: e, emptyDir: {}}], initContainers: [{name: i, ${command}, volumeMounts: [{name: v, mountPath: /in}, {name: e, mountPath: /out}]}]`,
  });
  const ways: readonly ClusterManifestOptions[] = [
    { container: toArgs(`${clusterFlags} ${ttlFlag} 70`) },
    {
      container: `${toArgs(`${clusterFlags} ${ttlFlag}=$(TTL)`)}, envFrom: [{configMapRef: {name: c}}]`,
    },
    {
      container: `${toShell(`exec lnd ${clusterFlags} ${ttlFlag}=$((T * 2))`)}, env: [{name: T, value: "35"}]`,
    },
    mounted("/root/.lnd", "configMap: {name: c}"),
    mounted("/root/.lnd", "secret: {secretName: c}"),
    { ...fromMap, container: `${fromMap.container}, args: [--lnddir=/c]` },
    { ...fromMap, container: `${fromMap.container}, command: [/c/run.sh, ${ttlFlag}=70]` },
    {
      ...fromMap,
      container: `${fromMap.container}, ${toShell("envsubst < /c/lnd.conf > /tmp/a.conf; exec lnd -C /tmp/a.conf")}`,
    },
    writer("command: [cp, /in/lnd.conf, /out/lnd.conf]"),
    writer(toShell("(echo alias=a; cat /in/lnd.conf) > /out/lnd.conf")),
  ];
  const summarize = async (options: ClusterManifestOptions) => {
    const { election, flags, unverified, configErrors } = await resolve(options, [map, secret]);
    return [election, flags, unverified, configErrors];
  };
  await assertRows(
    summarize,
    ways.map((way) => [way, ["yes", ["--sim.version=0.20.1", `${ttlFlag}=70`], [], []]]),
  );
});

test("a flag overrides lnd.conf, and a file that lnd does not read has no effect", async () => {
  const objects = [configObject("ConfigMap", "c", { "lnd.conf": conf })];
  const read = mounted("/root/.lnd", "configMap: {name: c}");
  const overridden = await resolve({
    ...read,
    container: `${read.container}, args: [${ttlFlag}=80]`,
    objects,
  });
  assert.equal(overridden.flags.at(-1), `${ttlFlag}=80`);
  assert.notEqual(
    (await resolve({ ...mounted("/elsewhere", "configMap: {name: c}"), objects })).election,
    "yes",
  );
});

test("cluster.id is a node's own only if two replicas get different values", async () => {
  const isOwn = async (container: string) =>
    (await resolve({ container })).entries.findLast(({ name }) => name === "cluster.id")
      ?.isPerNode === true;
  const viaEnv = (from: string) =>
    `${toArgs(`${clusterFlags} --cluster.id=$(ID)`)}, env: [{name: ID, valueFrom: {${from}}}]`;
  await assertRows(isOwn, [
    [viaEnv("fieldRef: {fieldPath: metadata.name}"), true],
    [viaEnv("fieldRef: {fieldPath: metadata.namespace}"), false],
    [viaEnv("secretKeyRef: {name: elsewhere, key: id}"), false],
    [toArgs(`${clusterFlags} --cluster.id=$(HOSTNAME)`), false],
    [toShell(`exec lnd ${clusterFlags} --cluster.id=$(hostname)`), true],
    [toShell(`N=\${HOSTNAME##*-}; exec lnd ${clusterFlags} --cluster.id=n$N`), true],
    [toShell(`N=\${HOSTNAME%-*}; exec lnd ${clusterFlags} --cluster.id=n$N`), false],
  ]);
});

test("lnd is asked to stop after the preStop hook, and never if a shell keeps the signal", async () => {
  const never = Number.POSITIVE_INFINITY;
  const lnd = `lnd ${clusterFlags}`;
  const hook = (handler: string) => `lifecycle: {preStop: {${handler}}}`;
  await assertRows(
    async (container: string) => (await resolve({ container })).shutdown.delayMs,
    [
      [toShell(`exec ${lnd}`), 0],
      [toShell(`echo starting && ${lnd}`), 0],
      [toShell(`${lnd}; echo stopped`), never],
      [toShell(`exec ${lnd} | tee log`), never],
      [toShell(`${lnd} & wait`), never],
      [toShell(`trap 'kill $!' TERM; ${lnd} & wait`), 0],
      [`${toArgs(clusterFlags)}, ${hook("sleep: {seconds: 7}")}`, 7000],
      [
        `${toShell(`${lnd} | tee log`)}, ${hook(`exec: {${toShell("sleep 3; lncli stop; sleep 9")}}`)}`,
        3000,
      ],
    ],
  );
});

test("what cannot be read or is not simulated is named with its line", async () => {
  const args = toArgs(clusterFlags);
  const missing = mounted("/root/.lnd", "secret: {secretName: gone}");
  const describe = async (options: ClusterManifestOptions) =>
    (await resolve(options)).unverified.map(
      ({ message, position }) => `${position?.line} ${message.split(/[,:]/)[0]}`,
    );
  await assertRows(describe, [
    [
      { ...missing, container: `${missing.container}, ${args}` },
      ["5 Secret gone may hold lnd.conf"],
    ],
    [
      { container: toArgs(`${clusterFlags} --configfile=/a.conf`) },
      ["2 /a.conf is not among the checked files"],
    ],
    [
      { container: toShell(`exec lnd ${clusterFlags} ${ttlFlag}=$(vault read)`) },
      ["4 the value of cluster.leader-session-ttl is not in the checked files"],
    ],
    [
      {
        container: `${toShell(`exec lnd ${clusterFlags} $MORE`)}, envFrom: [{secretRef: {name: gone}}]`,
      },
      ["2 some of lnd's arguments come from a variable whose value is not in the checked files"],
    ],
    [
      { container: `${args}, lifecycle: {preStop: {exec: {command: [/drain]}}}` },
      ["4 the preStop hook runs drain"],
    ],
    [{ pod: "readinessGates: [{conditionType: a}]" }, ["5 readinessGates is not simulated"]],
    [{ spec: "replicas: 3, paused: true" }, ["1 paused is not simulated"]],
    [{ pod: "readinessGates: [], priorityClassName: a" }, []],
  ]);
});

test("lnd's own loader decides what is refused, for the version of the image", async () => {
  const refuse = async ([flags, text = "", tag = "v0.20.1-beta"]: readonly string[]) => {
    const { container, pod } = mounted("/root/.lnd", "configMap: {name: c}");
    const objects = [configObject("ConfigMap", "c", { "lnd.conf": text })];
    const { configErrors } = await resolve({
      container: `${container}, ${toArgs(flags ?? "")}`,
      pod,
      objects,
      image: `lightninglabs/lnd:${tag}`,
    });
    return configErrors.map(({ message }) => message);
  };
  await assertRows(refuse, [
    [
      [
        "--bitcoin.signet --bitcoin.node=neutrino --rpclisten=alice:10009 --externalip=alice --tor.active",
      ],
      [],
    ],
    [
      ["--nope --norest=true"],
      ["unknown flag `nope'", "bool flag `--norest' cannot have an argument"],
    ],
    [["--db.backend=etcd"], ["etcd host must be set"]],
    [
      ["--norest", "[Nope]\na=1\n[Bitcoin]\nalias=a"],
      ["could not find option group `Nope'", "unknown option: alias"],
    ],
    [["--bitcoin.signet --bitcoin.node=neutrino --healthcheck.leader.attempts=2"], []],
    [
      ["--healthcheck.leader.attempts=2", "", "v0.17.5-beta"],
      ["unknown flag `healthcheck.leader.attempts'"],
    ],
  ]);
});
