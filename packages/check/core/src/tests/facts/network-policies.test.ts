import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { resolveRoutes } from "@leaderlab/check-facts";
import { detectFileKind } from "@leaderlab/check-formats";
import { resolveDeployment } from "@leaderlab/check-launch";
import { applyTextEdits, judgeFacts, soundManifest } from "@leaderlab/check-lint/testing";
import { outcomeOf } from "@leaderlab/check-model";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { checkSources } from "../../testing/check-sources.ts";

const folder = new URL("../../../../../../test/data/routes/kubernetes-haproxy/", import.meta.url);
const proxiedManifest = readdirSync(folder)
  .map((name) => readFileSync(new URL(name, folder), "utf8"))
  .join("---\n")
  .replaceAll("lightning.svc", "pay.svc")
  .replaceAll("namespace: lightning", "namespace: pay");

const policy = (spec: string, namespace = "pay", apiVersion = "networking.k8s.io/v1") =>
  `{apiVersion: ${apiVersion}, kind: NetworkPolicy, metadata: {name: p, namespace: ${namespace}}, spec: {${spec}}}`;
const pods = (app: string) => `podSelector: {matchLabels: {app: ${app}}}`;
const toEtcd = (rule: string) => policy(`${pods("etcd")}, ingress: [{${rule}}]`);
const fromLnd = (...rules: string[]) =>
  policy(`${pods("lnd")}, policyTypes: [Egress], egress: [{${rules.join("}, {")}}]`);
const fromExpression = (expression: string) =>
  toEtcd(`from: [{podSelector: {matchExpressions: [{${expression}}]}}]`);
const fromNamespace = (label: string) =>
  toEtcd(`from: [{namespaceSelector: {matchLabels: {${label}}}}]`);
const closedEtcd = policy(pods("etcd"));
const namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: pay, labels: {team: pay}}}";
const dns = "ports: [{port: 53, protocol: UDP}]";
const servers = "to: [{podSelector: {}}]";
const ipBlock = "{ipBlock: {cidr: 10.0.0.0/8}}";
const asDoubt = (finding: string) => finding.replace(/^error \w+/, "unknown");

async function describeFindings(...documents: readonly string[]): Promise<string> {
  const source = { file: "lnd.yaml", text: documents.join("\n---\n") };
  const deployment = await resolveDeployment(detectFileKind(source).read(source, {}), {});
  const [route] = await resolveRoutes(deployment, new Map());
  assert.ok(route);
  const lines = (await judgeFacts({ routes: [route] })).findings
    .filter(({ message }) => message.includes("NetworkPolicy"))
    .map(
      ({ severity, rule, message }) =>
        `${severity} ${rule} ${/allows (.*), so/.exec(message)?.[1]}`,
    );
  const doubts = route.links.flatMap(({ advice = "" }) => {
    const traffic = /may allow (.*?)\. /.exec(advice)?.[1];
    return traffic === undefined ? [] : `unknown ${traffic}`;
  });
  return [...lines, ...doubts].join("; ");
}

type Row = readonly [name: string, expected: string, ...documents: string[]];

function testRows(manifest: string, rows: readonly Row[]): void {
  for (const [name, expected, ...documents] of rows) {
    const alarm = expected.startsWith("unknown") ? "leaves the route unknown" : "breaks the route";
    test(`${name} ${expected === "" ? "raises no alarm" : alarm}`, async () => {
      assert.equal(await describeFindings(manifest, ...documents), expected);
    });
  }
}

const etcd = "error ROUTE003 ingress from StatefulSet lnd to port 2379 of Deployment etcd";
const postgres = (direction: string) =>
  `error ROUTE004 ${direction} from StatefulSet lnd to port 5432 of StatefulSet pg`;
const clients = "error ROUTE001 ingress from any client to port 10009 of StatefulSet lnd";
const noDns = ["ROUTE003", "ROUTE004"]
  .map((rule) => `error ${rule} egress from StatefulSet lnd to cluster DNS on UDP port 53`)
  .join("; ");

testRows(soundManifest, [
  ["a default deny", [clients, etcd, postgres("ingress")].join("; "), policy("podSelector: {}")],
  ["a default deny elsewhere", "", policy("podSelector: {}", "other")],
  ["a default deny without a namespace", "", policy("podSelector: {}", "null")],
  ["a policy for etcd without a namespace", etcd, policy(pods("etcd"), "null")],
  ["a second policy that allows lnd", "", closedEtcd, toEtcd(`from: [{${pods("lnd")}}]`)],
  ["a policy of Calico's", "", closedEtcd, policy("", "pay", "projectcalico.org/v3")],
  ["another pod's label", etcd, toEtcd(`from: [{${pods("web")}}]`)],
  ["an empty rule", "", toEtcd("from: [], ports: []")],
  ["In", "", fromExpression("key: app, operator: In, values: [web, lnd]")],
  ["NotIn", etcd, fromExpression("key: app, operator: NotIn, values: [lnd]")],
  ["NotIn without the label", "", fromExpression("key: tier, operator: NotIn, values: [a]")],
  ["Exists", etcd, fromExpression("key: tier, operator: Exists")],
  ["DoesNotExist", etcd, fromExpression("key: app, operator: DoesNotExist")],
  [
    "a controller's label",
    "",
    fromExpression("key: apps.kubernetes.io/pod-index, operator: Exists"),
  ],
  ["another port", etcd, toEtcd("ports: [{port: 2380}]")],
  ["another protocol", etcd, toEtcd("ports: [{port: 2379, protocol: UDP}]")],
  ["a range with the port", "", toEtcd("ports: [{port: 2000, endPort: 2379}]")],
  ["a range without the port", etcd, toEtcd("ports: [{port: 2000, endPort: 2378}]")],
  ["the port's name", "", toEtcd("ports: [{port: client}]")],
  ["another name", etcd, toEtcd("ports: [{port: peer}]")],
  ["a port that is filled in later", "", toEtcd("ports: [{port: $ETCD_PORT}]")],
  ["an ipBlock alone", asDoubt(etcd), toEtcd(`from: [${ipBlock}]`)],
  ["an ipBlock for another port", etcd, toEtcd(`from: [${ipBlock}], ports: [{port: 2380}]`)],
  ["an ipBlock beside lnd's label", "", toEtcd(`from: [${ipBlock}, {${pods("lnd")}}]`)],
  ["an ipBlock for clients", "", policy(`${pods("lnd")}, ingress: [{from: [${ipBlock}]}]`)],
  [
    "an ipBlock for DNS",
    "unknown egress from StatefulSet lnd to cluster DNS on UDP port 53",
    fromLnd(servers, `to: [${ipBlock}], ${dns}`),
  ],
  [
    "an ipBlock, and no DNS",
    `${noDns}; ${asDoubt(etcd)}`,
    fromLnd(servers),
    toEtcd(`from: [${ipBlock}]`),
  ],
  [
    "an ipBlock, and no egress to etcd",
    `${etcd.replace("ingress", "egress")}; ${asDoubt(etcd)}`,
    fromLnd(`to: [{${pods("pg")}}]`, dns),
    toEtcd(`from: [${ipBlock}]`),
  ],
  ["the namespace's name", "", fromNamespace("kubernetes.io/metadata.name: pay")],
  ["another namespace's name", etcd, fromNamespace("kubernetes.io/metadata.name: web")],
  ["a label of an undeclared namespace", asDoubt(etcd), fromNamespace("team: web")],
  ["a label that the namespace has", "", fromNamespace("team: pay"), namespace],
  ["a label that the namespace lacks", etcd, fromNamespace("team: web"), namespace],
  ["both selectors in one peer", etcd, toEtcd(`from: [{namespaceSelector: {}, ${pods("web")}}]`)],
  ["egress to the servers and DNS", "", fromLnd(servers, dns)],
  ["egress without DNS", noDns, fromLnd(servers)],
  ["DNS over TCP only", noDns, fromLnd(servers, "ports: [{port: 53}]")],
  ["egress to etcd only", postgres("egress"), fromLnd(`to: [{${pods("etcd")}}]`, dns)],
  ["egress rules without policyTypes", clients, policy(`${pods("lnd")}, egress: [{}]`)],
  [
    "rules of an unlisted type",
    "",
    policy(`${pods("lnd")}, policyTypes: [Ingress], ingress: [{}], egress: [{${dns}}]`),
  ],
  ["clients with any label", "", policy(`${pods("lnd")}, ingress: [{from: [{${pods("web")}}]}]`)],
]);

testRows(
  applyTextEdits(soundManifest, [["      volumes:", "      hostNetwork: true\n      volumes:"]]),
  [["a pod on its node's network", "", closedEtcd]],
);

testRows(soundManifest.replaceAll("namespace: pay", "namespace: default"), [
  [
    "the name of the namespace that a chart is installed in",
    "",
    fromNamespace("kubernetes.io/metadata.name: pay").replace(
      "namespace: pay",
      "namespace: default",
    ),
  ],
]);

testRows(
  applyTextEdits(soundManifest, [["labels: {app: lnd}", "labels: {app: lnd, role: standby}"]]),
  [
    [
      "a label whose value changes on the leader",
      "",
      policy(pods("lnd")),
      policy("podSelector: {matchLabels: {role: leader}}, ingress: [{}]"),
    ],
  ],
);

const named = (name: string) => `podSelector: {matchLabels: {app.kubernetes.io/name: ${name}}}`;
const toNodes = (peer: string, ports: string) =>
  policy(`${named("lnd")}, ingress: [{from: [{${named(peer)}}], ports: [${ports}]}]`);
const toProxy = (port: number) =>
  policy(`${named("haproxy")}, ingress: [{ports: [{port: ${port}}]}]`);
const proxyTo = (port: number) =>
  `error ROUTE001 ingress from Deployment haproxy to port ${port} of StatefulSet lnd`;
const clientsTo = (port: number) =>
  `ROUTE001 ingress from any client to port ${port} of Deployment haproxy`;

testRows(proxiedManifest, [
  ["both ports open to the proxy", "", toNodes("haproxy", "{port: grpc}, {port: rest}")],
  ["a closed health check port", proxyTo(8080), toNodes("haproxy", "{port: grpc}")],
  ["another proxy's label", `${proxyTo(10009)}; ${proxyTo(8080)}`, toNodes("envoy", "")],
  [
    "an ipBlock for the proxy",
    asDoubt(proxyTo(10009)),
    policy(`${named("lnd")}, ingress: [{from: [${ipBlock}]}]`),
  ],
  ["a proxy without gRPC clients", `error ${clientsTo(10009)}`, toProxy(8080)],
  ["a proxy without REST clients", `warning ${clientsTo(8080)}`, toProxy(10009)],
  [
    "a proxy without DNS",
    "error ROUTE001 egress from Deployment haproxy to cluster DNS on UDP port 53",
    policy(`${named("haproxy")}, policyTypes: [Egress], egress: [{${servers}}]`),
  ],
]);

const peerChecked = proxiedManifest
  .replace(/ {8}option httpchk\n(?: {8}http-check .*\n)+/, "")
  .replaceAll(":10009 check verify none", ":10009 check port 9735");
testRows(peerChecked, [
  ["an open peer port", "", toNodes("haproxy", "{port: grpc}, {port: rest}, {port: p2p}")],
  ["a closed peer port", proxyTo(9735), toNodes("haproxy", "{port: grpc}, {port: rest}")],
]);

test("a policy in a file of its own is reported at the peer that matches no pod", async () => {
  const text = policy(`${pods("pg")}, ingress: [{from: [\n {${pods("pg")}},\n {${pods("lmd")}}]}]`);
  const sources = [
    { file: "lnd.yaml", text: soundManifest, isInFolder: true },
    { file: "policy.yaml", text, isInFolder: true },
  ];
  const deps = { clock: createVirtualClock(), random: createSeededRandom(1) };
  const reports = await checkSources(sources, { ...deps, hasNoFixes: true, isLintOnly: true });
  const finding = reports
    .flatMap(({ findings }) => findings)
    .find(({ rule }) => rule === "ROUTE004");
  assert.deepEqual([finding?.position?.file, finding?.position?.line], ["policy.yaml", 3]);
});

async function judge(...policies: readonly string[]) {
  const sources = [{ file: "lnd.yaml", text: [soundManifest, ...policies].join("\n---\n") }];
  const deps = { clock: createVirtualClock(), random: createSeededRandom(1) };
  const reports = await checkSources(sources, { ...deps, hasNoFixes: true, isLintOnly: true });
  return reports.map(outcomeOf);
}

test("each policy of a network plugin's own API is not judged until a comment accepts it", async () => {
  const cilium = (name: string, comment = "") => `apiVersion: cilium.io/v2
${comment}
kind: CiliumNetworkPolicy
metadata: {name: ${name}, namespace: pay}
spec: {endpointSelector: {}, ingress: [{}]}`;
  const accepted = (name: string) => cilium(name, "# leaderlab-ignore ROUTE001: drilled");
  assert.deepEqual(await judge(), ["holds"]);
  assert.deepEqual(await judge(cilium("first")), ["could-not-run"]);
  assert.deepEqual(await judge(accepted("first")), ["holds"]);
  assert.deepEqual(await judge(accepted("first"), cilium("second")), ["could-not-run"]);
  assert.deepEqual(await judge(cilium("first"), accepted("second")), ["could-not-run"]);
  assert.deepEqual(await judge(accepted("first"), accepted("second")), ["holds"]);
});

test("each ipBlock that a connection relies on is not judged until a comment accepts it", async () => {
  const ingress = toEtcd(`from: [${ipBlock}]`);
  const egress = fromLnd(`to: [${ipBlock}]`, dns);
  const accept = (text: string) => `# leaderlab-ignore ROUTE001: our pods' range\n${text}`;
  assert.deepEqual(await judge(ingress), ["could-not-run"]);
  assert.deepEqual(await judge(accept(ingress)), ["holds"]);
  assert.deepEqual(await judge(accept(ingress), egress), ["could-not-run"]);
  assert.deepEqual(await judge(accept(ingress), accept(egress)), ["holds"]);
});
