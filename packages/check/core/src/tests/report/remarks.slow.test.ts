import assert from "node:assert/strict";
import { test } from "node:test";
import { applyTextEdits, soundCompose, soundManifest } from "@leaderlab/check-lint/testing";
import { formatReports } from "@leaderlab/check-report";
import { checkFolder } from "../../testing/check-folder.ts";

const manifest = (version: string, ...flags: string[]) =>
  applyTextEdits(soundManifest, [
    ["v0.20.0-beta", `v${version}-beta`],
    [
      "- --bitcoin.signet",
      [...flags, "--bitcoin.signet"].map((flag) => `- ${flag}`).join("\n            "),
    ],
  ]);
const confInSecret = applyTextEdits(manifest("0.21.2"), [
  [
    "- {name: tls, mountPath: /tls}",
    "- {name: tls, mountPath: /tls}\n            - {name: conf, mountPath: /root/.lnd/lnd.conf, subPath: lnd.conf}",
  ],
  ["      volumes:\n", "      volumes:\n        - {name: conf, secret: {secretName: lnd-conf}}\n"],
]);
const conf = `[Application Options]
cluster.enable-leader-election=true
db.etcd.host=10.0.0.6:2379
db.backend=postgres
db.postgres.dsn=postgres://lnd@db/lnd
`;
const nativeSql = "--db.use-native-sql";

for (const [name, file, text, tables, remark] of [
  ["flags", "lnd.yaml", manifest("0.21.2"), "key-value", /these key-value.*too short/],
  ["native SQL", "lnd.yaml", manifest("0.21.8", nativeSql), "native-sql", /add little/],
  ["lnd 0.20", "lnd.yaml", manifest("0.20.3", nativeSql), "key-value-payments", /many payments/],
  ["lnd 0.19", "lnd.yaml", manifest("0.19.3", nativeSql), "key-value-graph", /keeps the graph/],
  ["a Secret", "lnd.yaml", confInSecret, "unknown", /not known whether lnd uses native SQL/],
  ["etcd", "compose.yaml", soundCompose, "etcd", /data in etcd.*too short/],
  ["a comment", "lnd.conf", `${conf};db.use-native-sql=true\n`, "key-value", /4 minutes/],
  ["an option", "lnd.conf", `${conf}db.use-native-sql=true\n`, "native-sql", /add little/],
] as const) {
  test(`the report says how the tables affect a takeover: ${name}`, async () => {
    const { reports, text: report } = await checkFolder({ [file]: text });
    assert.match(report, remark);
    assert.match(report, /native-sql\.md#how-long-a-takeover-lasts/);
    const { takeover } = JSON.parse(formatReports(reports, "json", {})).reports[0].routes[0];
    assert.equal(takeover.tables, tables);
    assert.match(takeover.caveat, remark);
  });
}

test("clusters with one name and different tables are told apart by their files", async () => {
  const other = manifest("0.21.8", nativeSql).replaceAll("namespace: pay", "namespace: test");
  const { text } = await checkFolder({ "a.yaml": manifest("0.21.8"), "b.yaml": other });
  assert.match(text, /For StatefulSet lnd in \S*a\.yaml: .*too short/);
  assert.match(text, /For StatefulSet lnd in \S*b\.yaml: With native SQL/);
});
