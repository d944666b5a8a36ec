import assert from "node:assert/strict";
import { test } from "node:test";
import { applyTextEdits, soundManifest } from "@leaderlab/check-lint/testing";
import { assertRows } from "@leaderlab/check-model/testing";
import { checkFolder } from "../../testing/check-folder.ts";

const script =
  "#!/bin/sh\ntimeout 4 lncli --tlscertpath=/tls/tls.crt state | grep -q SERVER_ACTIVE";
const volume = "configMap: {name: bin}";

function buildManifest(command: string, source = volume): string {
  const mounted = applyTextEdits(soundManifest.replace(/exec: .*/, `exec: {command: ${command}}`), [
    ["volumeMounts:", "volumeMounts:\n            - {name: bin, mountPath: /s}"],
    ["volumes:", `volumes:\n        - {name: bin, ${source}}`],
  ]);
  return `${mounted}---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: bin}, data: {ready.sh: ${JSON.stringify(script)}}}\n`;
}

test("a script needs an execute bit, unless a shell gets it as an argument", async () => {
  const isDenied = async ([command, source]: readonly [string, string?]) => {
    const { mistakes, text } = await checkFolder({ "lnd.yaml": buildManifest(command, source) });
    return mistakes.includes("error START009 lnd.yaml") && !text.includes("✓");
  };
  await assertRows(isDenied, [
    [["[sh, -c, /s/ready.sh]"], true],
    [["[timeout, '4', /s/ready.sh]"], true],
    [["[sh, -c, 'exec /s/ready.sh']"], true],
    [["[sh, -c, 'set -e; A=1 /s/ready.sh>/dev/null']"], true],
    [["[/s/ready.sh]", "configMap: {name: bin, defaultMode: 755}"], true],
    [["[sh, /s/ready.sh]"], false],
    [["[sh, -c, '. /s/ready.sh']"], false],
    [["[/s/ready.sh]", "configMap: {name: bin, defaultMode: 420}"], true],
    [["[/s/ready.sh]", "configMap: {name: bin, defaultMode: 0444}"], true],
    [["[/s/ready.sh]", "configMap: {name: bin, defaultMode: 493}"], false],
    [
      [
        "[/s/ready.sh]",
        "configMap: {name: bin, items: [{key: ready.sh, path: ready.sh, mode: 0500}]}",
      ],
      false,
    ],
    [["[/s/ready.sh]", `projected: {sources: [{${volume}}]}`], true],
    [["[/s/ready.sh]", `projected: {defaultMode: 0555, sources: [{${volume}}]}`], false],
  ]);
});

test("a cluster whose init container cannot start survives nothing", async () => {
  const init =
    "initContainers: [{name: setup, image: busybox, command: [/s/ready.sh], volumeMounts: [{name: bin, mountPath: /s}]}]";
  const manifest = buildManifest(JSON.stringify(["sh", "-c", script.split("\n")[1]]))
    .replace(JSON.stringify(script), '"#!/bin/sh"')
    .replace(/^( +)containers:/m, `$1${init}\n$&`);
  const { text } = await checkFolder({ "lnd.yaml": manifest });
  assert.match(text, /a script of its pods cannot be executed/);
});
