import assert from "node:assert/strict";
import { test } from "node:test";
import { resolveRoutes } from "@leaderlab/check-facts";
import { detectFileKind } from "@leaderlab/check-formats";
import { resolveDeployment } from "@leaderlab/check-launch";
import {
  applyTextEdits,
  judgeFacts,
  soundManifest,
  type TextEdit,
} from "@leaderlab/check-lint/testing";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { checkSources } from "../../testing/check-sources.ts";

type Row = readonly [name: string, expected: RegExp, ...edits: TextEdit[]];

function testRows(manifest: string, rows: readonly Row[]): void {
  for (const [name, expected, ...edits] of rows) {
    test(name, async () => {
      const source = { file: "lnd.yaml", text: applyTextEdits(manifest, edits) };
      const deployment = await resolveDeployment(detectFileKind(source).read(source, {}), {});
      const [route] = await resolveRoutes(deployment, new Map());
      assert.ok(route);
      const lines = (await judgeFacts({ routes: [route] })).findings.map(
        ({ severity, rule, message, advice }) => `${severity} ${rule}: ${message}. ${advice}`,
      );
      assert.match(lines.join("\n"), expected);
    });
  }
}

const nothing = /^$/;
const labelCommand = 'kubectl label pod "$POD" role="$role" --overwrite';
const labeled = applyTextEdits(soundManifest, [
  ["readinessProbe", "livenessProbe"],
  ["selector: {app: lnd}", "selector: {app: lnd, role: leader}"],
  [
    "      volumes:",
    `        - name: labeler
          image: alpine/k8s
          args:
            - |
              while sleep 2; do
                role=standby
                curl -sk https://localhost:8080/v1/state | grep -q SERVER_ACTIVE && role=leader
                ${labelCommand}
              done
      serviceAccountName: labeler
      volumes:`,
  ],
]);
const rbac = "apiVersion: rbac.authorization.k8s.io/v1";
const account = "{kind: ServiceAccount, name: labeler, namespace: pay}";
const bind = (subject: string, kind: string, name: string) =>
  `{${rbac}, kind: RoleBinding, metadata: {name: ${name}}, subjects: [${subject}], roleRef: {kind: ${kind}, name: ${name}}}`;
const roles = `{${rbac}, kind: Role, metadata: {name: pods}, rules: [{apiGroups: [""], resources: [pods], verbs: [get, patch]}]}
---
${bind(account, "Role", "pods")}
`;
const add = (object: string): TextEdit => ["---\n", `---\n${object}\n---\n`];
const noLabel: TextEdit = [", role: leader}", "}"];
const noPatch: TextEdit = ["get, patch", "get, update"];
const byPatch: TextEdit = [
  labelCommand,
  String.raw`curl -X PATCH -d "{\"metadata\":{\"labels\":{\"role\":\"$role\"}}}" $API/pods/$POD`,
];
const unselected = /^error ROUTE001: Service lnd does not select the label role.*Add role: leader/;
const denied = /^error ROUTE001: .*ServiceAccount labeler.* patch pods/;

testRows(`${labeled}---\n${roles}`, [
  ["a labeler whose label is selected", nothing],
  ["a selector without the leader's label", unselected, noLabel],
  ["a selector without the label of a PATCH", unselected, noLabel, byPatch],
  [
    "a label that is not about the leader",
    nothing,
    noLabel,
    [labelCommand, "kubectl label pod x a=b"],
  ],
  [
    "an unused label where readiness decides",
    nothing,
    noLabel,
    ["livenessProbe", "readinessProbe"],
  ],
  ["a Role without patch", denied, noPatch],
  ["a Role without patch for curl", denied, noPatch, byPatch],
  ["a Role for another resource", denied, ["[pods]", "[services]"]],
  ["a Role for another API group", denied, ['[""]', "[apps]"]],
  ["a Role with a wildcard", nothing, ["get, patch", '"*"']],
  ["no binding for the account", nothing, noPatch, ["Name: labeler", "Name: other"]],
  [
    "a second role that is not in the files",
    nothing,
    noPatch,
    add(bind(account, "ClusterRole", "edit")),
  ],
  [
    "a role for the account's group",
    nothing,
    noPatch,
    add(bind('{kind: Group, name: "system:serviceaccounts:pay"}', "ClusterRole", "edit")),
  ],
  ["a labeler with other credentials", nothing, noPatch, ["--overwrite", "--kubeconfig=/k"]],
]);

test("a Role in a file of its own is found, and the selector is blamed instead of readiness", async () => {
  const findErrors = async (manifest: string, rules: string) => {
    const sources = Object.entries({ "lnd.yaml": manifest, "rbac.yaml": rules }).map(
      ([file, text]) => ({ file, text, isInFolder: true }),
    );
    const reports = await checkSources(sources, {
      clock: createVirtualClock(),
      random: createSeededRandom(1),
      isLintOnly: true,
      hasNoFixes: true,
    });
    return reports
      .flatMap(({ findings }) => findings)
      .filter(({ severity }) => severity === "error")
      .map(({ rule, position }) => `${rule} ${position?.file}`);
  };
  const manifest = labeled.replace(/ +livenessProbe:\n.*\n.*\n/, "");
  const block = roles.replace(/^\{(.*)\}$/gm, (_, fields: string) =>
    fields.replace(/, (?=kind: Role|metadata|rules|subjects|roleRef)/g, "\n"),
  );
  assert.deepEqual(await findErrors(manifest, applyTextEdits(block, [noPatch])), [
    "ROUTE001 rbac.yaml",
  ]);
  assert.deepEqual(await findErrors(applyTextEdits(manifest, [noLabel]), block), [
    "ROUTE001 lnd.yaml",
  ]);
});

const variable = "{name: LND_HOST, value: 'lnd.pay.svc:10009'}";
const withClient = `${soundManifest}---
{apiVersion: v1, kind: Service, metadata: {name: all, namespace: pay}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: lnd}}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: shop, namespace: pay}, spec: {template: {spec: {containers: [{name: app, image: shop, args: [run], env: [{name: LND_CERT, value: /c}, ${variable}]}]}}}}
`;
const dial = (address: string): TextEdit => ["lnd.pay.svc:10009", address];
const run = (args: string): TextEdit => ["[run]", `[${args}]`];
const standbys = /^warning ROUTE001: Job shop.* dials all.*standbys.*Service lnd\.$/;
const unnamed = /^warning ROUTE006: Job shop.* dials lnd,/;

testRows(withClient, [
  ["a client of the leader's Service", nothing],
  ["a variable with the headless Service", standbys, dial("all.pay.svc.cluster.local:10009")],
  ["a flag with the headless Service", standbys, run("'--lnd.host=all:10009'")],
  ["a host and a port in two variables", standbys, dial("all'}, {name: LND_PORT, value: '10009")],
  ["a client of one pod", nothing, dial("lnd-0.all:10009")],
  ["a client of the peer port", nothing, dial("all:9735")],
  ["a domain for the pods' names", nothing, dial("all:10009"), run("'lnd-0.$LND_HOST'")],
  ["a client that looks for the leader", nothing, dial("all:10009"), run("getent, hosts")],
  ["a variable with a name that the certificate lacks", unnamed, dial("lnd:10009")],
  ["a flag with a name that the certificate lacks", unnamed, run("--node, 'https://lnd:10009'")],
  ["a client that skips verification", nothing, dial("lnd:10009"), run("--tls-skip-verify")],
  [
    "a client that expects another name",
    nothing,
    dial("lnd:10009"),
    run("--tls-server-name=localhost"),
  ],
  [
    "lncli, which verifies the name",
    /^error ROUTE006/,
    dial("lnd:10009"),
    ["LND_HOST", "LNCLI_RPCSERVER"],
    run("lncli, getinfo"),
  ],
]);
