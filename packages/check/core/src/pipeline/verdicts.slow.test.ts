import assert from "node:assert/strict";
import { test } from "node:test";
import { applyTextEdits, soundManifest, type TextEdit } from "@leaderlab/check-lint/testing";
import { linkQuestions } from "@leaderlab/check-model";
import { assertRows } from "@leaderlab/check-model/testing";
import { casesOf } from "@leaderlab/check-report";
import { checkFolder } from "../testing/check-folder.ts";

const noPassword: TextEdit = ["wallet-unlock-password-file=/wallet/password", "alias=a"];
const edit = (...edits: readonly TextEdit[]) => ({
  "lnd.yaml": applyTextEdits(soundManifest, edits),
});
const sidecar = (script: string): TextEdit => [
  "      volumes:",
  `        - {name: side, image: tools, args: [${JSON.stringify(script)}]}\n      volumes:`,
];
const relabel =
  'while sleep 2; do r=standby; leads && r=leader; kubectl label pod "$P" role=$r --overwrite; done';
const labeled = (value: string, script = relabel): readonly TextEdit[] => [
  ["grep -q SERVER_ACTIVE", "grep -q state"],
  ["selector: {app: lnd}", `selector: {app: lnd, role: ${value}}`],
  sidecar(script),
];

test("the last line claims no more than that no known mistake was found", async () => {
  const { text, outcome } = await checkFolder(edit());
  assert.equal(outcome, "holds");
  assert.match(text, /Not checked: .* leaderlab drill\.\n.*\n✓ No known mistake found: [^\n]*\n$/s);
  assert.deepEqual(text.match(/.*TIME003.*/g), [
    "Note: an etcd outage of less than a minute can cause split brain (leaderlab explain TIME003).",
  ]);
});

test("a warning that depends on a fact outside the files is not judged until it is silenced", async () => {
  const files = edit(["=/wallet/password", "=/vault/secrets/password"]);
  for (const isStrict of [false, true]) {
    const { outcome, text } = await checkFolder(files, { isStrict });
    assert.equal(outcome, "could-not-run");
    assert.match(text, /Not judged: .*whether nothing outside these files supplies that file/);
    assert.equal((await checkFolder(files, { isStrict, ignore: ["ROUTE005"] })).outcome, "holds");
  }
});

test("a warning about traffic fails only a strict check, and is then a failed case", async () => {
  const files = {
    "site.conf": "server { proxy_read_timeout 1d; location / { proxy_pass https://lnd:8080; } }",
  };
  assert.equal((await checkFolder(files)).outcome, "holds");
  const { outcome, reports } = await checkFolder(files, { isStrict: true });
  const failed = reports.flatMap(casesOf).filter((item) => item.outcome === "failed");
  assert.deepEqual([outcome, failed.map(({ rule }) => rule)], ["broken", ["PROXY004"]]);
});

test("a cluster with neither safeguard fails on mainnet, until one comment accepts the risk", async () => {
  const options = { ignore: ["ROUTE015"] } as const;
  const toMainnet = (comment: string): TextEdit => [
    "- --bitcoin.signet",
    `- --bitcoin.mainnet ${comment}\n            - --fee.url=https://fees`,
  ];
  assert.deepEqual((await checkFolder(edit(toMainnet("")), options)).mistakes, [
    "error ROUTE011 lnd.yaml",
  ]);
  const accepted = await checkFolder(
    edit(toMainnet("# leaderlab-ignore ROUTE011: no funds")),
    options,
  );
  assert.equal(accepted.outcome, "holds", accepted.text);
});

test("naming the default contract or role changes nothing", async () => {
  for (const [pattern, outcome] of [
    ["-q ACTIVE", "broken"],
    ["-qE 'RPC_ACTIVE|SERVER_ACTIVE'", "holds"],
  ] as const) {
    const files = edit(["-q SERVER_ACTIVE", pattern]);
    const plain = await checkFolder(files);
    assert.equal(plain.outcome, outcome);
    for (const named of [{ contract: "serving" }, { role: "readiness" }] as const)
      assert.deepEqual(await checkFolder(files, named), plain);
  }
});

for (const [link, edits, expected] of [
  ["entry", labeled("leader"), "could-not-run"],
  [
    "unlock",
    [noPassword, sidecar("while true; do echo $PW | lncli unlock --stdin; done")],
    "holds",
  ],
] as const) {
  test(`an ${link} link through a sidecar that was not run gets no tick, and only the entry prevents a pass`, async () => {
    const { outcome, text } = await checkFolder(edit(...edits));
    assert.equal(outcome, expected);
    assert.match(text, new RegExp(`\\? +a failover[^]*${linkQuestions[link]}`));
  });
}

test("a Service that selects a value which its labeler never sets is an error", async () => {
  const byFunction =
    "mark() { kubectl label pod $P role=$1 --overwrite; }; while sleep 2; do leads && mark leader || mark standby; done";
  await assertRows(
    async (script: string) => (await checkFolder(edit(...labeled("active", script)))).outcome,
    [
      [relabel, "broken"],
      [byFunction, "broken"],
      [`echo active; ${relabel}`, "broken"],
      [`${relabel}; $KUBECTL label pod "$P" role=active`, "could-not-run"],
      [`${relabel}; $KUBECTL label pod "$P" \\\n  role=active`, "could-not-run"],
      [relabel.replace("r=leader", "r=$(cat /role)"), "could-not-run"],
    ],
  );
});

test("a NetworkPolicy that allows an outside server's port to no destination is an error", async () => {
  const [lnd, ...objects] = soundManifest.split("---\n");
  const allow = async (ports: readonly number[]) => {
    const rule = `{to: [{podSelector: {}}], ports: [${ports.map((port) => `{port: ${port}}`)}]}`;
    const policy = `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: lnd, namespace: pay}, spec: {podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: UDP}]}, ${rule}]}}\n`;
    return (
      await checkFolder({ "f.yaml": [lnd, objects[0], policy].join("---\n") })
    ).mistakes.join();
  };
  await assertRows(allow, [
    [[2379, 5432], ""],
    [[2379, 6432], ""],
    [[2380, 5432], "error ROUTE003 f.yaml"],
    [[2379], "error ROUTE004 f.yaml"],
  ]);
});

test("an egress policy leaves an outside server unverified, except on the host's network", async () => {
  const [lnd = "", service] = soundManifest.split("---\n");
  const policy =
    "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: lnd, namespace: pay}, spec: {podSelector: {}, policyTypes: [Egress], egress: [{to: [{namespaceSelector: {}}]}]}}\n";
  const isUnverified = async (hostNetwork: boolean) => {
    const pods = applyTextEdits(lnd, [
      ["containers:", `hostNetwork: ${hostNetwork}\n      containers:`],
    ]);
    const { text } = await checkFolder({ "f.yaml": [pods, service, policy].join("---\n") });
    return /NetworkPolicy\s+limits/.test(text);
  };
  await assertRows(isUnverified, [
    [false, true],
    [true, false],
  ]);
});

test("an init container that cannot write lnd.conf does not excuse a local database", async () => {
  const { mistakes } = await checkFolder(
    edit(
      ["db.backend=postgres", "alias=a"],
      [
        "      containers:",
        "      initContainers: [{name: wait, image: busybox, command: [sleep, '1']}]\n      containers:",
      ],
      ["volumeMounts:", "volumeMounts:\n            - {name: data, mountPath: /root/.lnd}"],
      ["volumes:", "volumes:\n        - {name: data, emptyDir: {}}"],
    ),
  );
  assert.deepEqual(mistakes, ["error ROUTE004 lnd.yaml"]);
});

test("clusters with the same name get different headings", async () => {
  const { text } = await checkFolder({
    "prod/lnd.yaml": soundManifest,
    "test/lnd.yaml": soundManifest.replaceAll("pay", "test"),
  });
  assert.deepEqual(text.match(/^.*(?=\nclients →)/gm), ["prod/lnd.yaml", "test/lnd.yaml"]);
});

test("a check of a cluster with one pod is inconclusive", async () => {
  assert.equal((await checkFolder(edit(["replicas: 3", "replicas: 1"]))).outcome, "could-not-run");
});
