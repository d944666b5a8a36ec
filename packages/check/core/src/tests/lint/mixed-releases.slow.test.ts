import assert from "node:assert/strict";
import { test } from "node:test";
import { applyTextEdits, soundCompose, soundManifest } from "@leaderlab/check-lint/testing";
import { checkFolder } from "../../testing/check-folder.ts";

const official = (version: string) => `lightninglabs/lnd:v${version}-beta`;
const oldImage = official("0.20.0");

/** Returns the message of the rule's finding. It must be an error if it knows the harm, and else a warning. */
async function listMessages(files: Record<string, string>): Promise<string> {
  const { reports } = await checkFolder(files);
  const findings = reports.flatMap(({ findings }) => findings);
  const own = findings.filter(({ rule }) => rule === "ROUTE010");
  assert.ok(own.length <= 1);
  for (const { severity, message } of own)
    assert.equal(severity, message.includes("has led") ? "error" : "warning", message);
  return own[0]?.message ?? "none";
}

const digest = (character: string) => `@sha256:${character.repeat(64)}`;
const unknown = /do not show that both contain one release/;
const none = /^none$/;

for (const [first, others, expected] of [
  [official("0.20.3"), official("0.21.8"), /lnd1 runs lnd 0\.20\.3 .*cannot revert to prior/],
  [official("0.21.2") + digest("a"), official("0.20.3") + digest("b"), /cannot revert/],
  [official("0.21.2"), official("0.21.8"), /knows of no migration/],
  [official("0.21.8"), official("0.22.0"), /unknown invoice state.*wallet does not exist.*harm/],
  [official("0.21.8"), official("0.22.1"), /does not know how 0\.22\.1 treats/],
  [official("0.22.0"), official("0.99.0"), /does not know how 0\.99\.0 treats/],
  [official("0.16.4"), official("0.18.5"), /does not know how 0\.16\.4 treats/],
  [official("0.20.3"), official("0.22.0"), /cannot revert/],
  ["lightninglabs/lnd:v0.20", "lightninglabs/lnd:v0.21", /runs lnd 0\.20 and .* 0\.21\./],
  ["lightninglabs/lnd:v0.21", official("0.21.2"), unknown],
  ["lightninglabs/lnd:latest", official("0.21.2"), unknown],
  [`lightninglabs/lnd${digest("a")}`, `lightninglabs/lnd${digest("b")}`, unknown],
  [`lightninglabs/lnd:\${NEW}`, `lightninglabs/lnd:\${OLD}`, /variables select different/],
  [`lightninglabs/lnd:\${NEW:-v0.21.2-beta}`, oldImage, /cannot revert/],
  [`lightninglabs/lnd:\${TAG}`, `lightninglabs/lnd:\${TAG}`, none],
  ["lightninglabs/lnd", "docker.io/lightninglabs/lnd:latest", none],
  [`registry.example:5000/${official("0.21.2")}`, official("0.21.2") + digest("a"), none],
  ["example/lndinit:v0.1.33-beta-lnd-v0.20.0-beta", oldImage, none],
  [`lightninglabs/lnd${digest("a")}`, official("0.21.2") + digest("a"), none],
] as const) {
  test(`${first} beside ${others} gives ${expected}`, async () => {
    const [head, ...rest] = soundCompose.split(oldImage);
    const text = `${head}${first}${rest.join(others)}`;
    assert.match(await listMessages({ "compose.yaml": text }), expected);
  });
}

const [statefulSet = ""] = soundManifest.split("---\n");
const secondSet = applyTextEdits(statefulSet, [
  ["name: lnd, ", "name: lnd-next, "],
  [oldImage, official("0.21.1")],
]);

test("workloads in several files of a folder are compared, with the consequence for their tables", async () => {
  const files = { "lnd.yaml": soundManifest, "next.yaml": secondSet };
  assert.match(await listMessages(files), /StatefulSet lnd runs lnd 0\.20\.0 .*may still serve/);
  assert.doesNotMatch(await listMessages(files), /keysend/);
  const withSql = (text: string) =>
    applyTextEdits(text, [
      ["- --bitcoin.signet", "- --db.use-native-sql\n            - --bitcoin.signet"],
    ]);
  const sqlFiles = { "lnd.yaml": withSql(soundManifest), "next.yaml": withSql(secondSet) };
  assert.match(await listMessages(sqlFiles), /keysend twice/);
});

test("nodes that share no database may run different releases", async () => {
  const otherDatabase = applyTextEdits(secondSet, [["5432/lnd", "5432/other"]]);
  const otherCluster = applyTextEdits(otherDatabase, [["prefix=leader", "prefix=other"]]);
  const otherNamespace = applyTextEdits(secondSet, [["namespace: pay", "namespace: test"]]);
  for (const other of [otherDatabase, otherCluster, otherNamespace])
    assert.equal(await listMessages({ "lnd.yaml": soundManifest, "other.yaml": other }), "none");
  const peer = `services:\n  alice: {image: "${official("0.18.5")}", command: [--bitcoin.signet]}\n`;
  const withPeer = applyTextEdits(soundCompose, [["services:\n", peer]]);
  assert.equal(await listMessages({ "compose.yaml": withPeer }), "none");
});

test("a build argument replaces the Dockerfile's default release", async () => {
  const Dockerfile = `ARG TAG=v0.21.8-beta\nFROM lightninglabs/lnd:\${TAG}\n`;
  for (const [args, expected] of [
    ["{TAG: v0.20.0-beta}", none],
    ["[TAG=v0.20.0-beta]", none],
    ["{TAG: v0.21.2-beta}", /lnd1 runs 0\.21\.2/],
    ["{OTHER: a}", /lnd1 runs 0\.21\.8/],
    ["[TAG]", unknown],
  ] as const) {
    const build = `build: {context: ., args: ${args}}`;
    const text = applyTextEdits(soundCompose, [[`image: ${oldImage}`, build]]);
    assert.match(await listMessages({ "compose.yaml": text, Dockerfile }), expected, args);
  }
});
