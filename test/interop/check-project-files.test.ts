import assert from "node:assert/strict";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { type CheckPathsOptions, checkPaths } from "@leaderlab/check-core";
import { overallOutcome } from "@leaderlab/check-report";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

/** Each file's text, or the target of a symbolic link. */
type Files = { readonly [path: string]: string | { readonly link: string } };

async function check(
  files: Files,
  paths: readonly string[],
  getOptions: (folder: string) => CheckPathsOptions = () => ({}),
) {
  using folder = temporaryFolder();
  for (const [name, content] of Object.entries(files)) {
    const path = join(folder.path, name);
    mkdirSync(dirname(path), { recursive: true });
    if (typeof content === "string") writeFileSync(path, content);
    else symlinkSync(content.link, path);
  }
  const reports = await checkPaths(
    paths.map((path) => join(folder.path, path)),
    { hasNoFixes: true, ...getOptions(folder.path) },
  );
  return { outcome: overallOutcome(reports), json: JSON.stringify(reports), reports };
}

/** Asserts that checking `app` names the link and shows nothing of its target, and that checking the parent follows it. */
async function assertConfined(files: Files, link: string) {
  const refused = await check(files, ["app"]);
  assert.equal(refused.outcome, "could-not-run");
  assert.ok(refused.json.includes(`${link} is a symbolic link that leads out`), refused.json);
  assert.doesNotMatch(refused.json, /privateoption/);
  assert.match((await check(files, ["."])).json, /privateoption/);
}

const pod = (args: string) => `apiVersion: v1
kind: Pod
metadata:
  name: lnd
spec:
  containers:
    - name: lnd
      image: lightninglabs/lnd:v0.19.0-beta
      args:
        - --bitcoin.regtest
        ${args}
`;
const chart = { "app/Chart.yaml": "apiVersion: v2\nname: lnd\nversion: 1.0.0\n" };
const compose = (extra: string) => `services:
  lnd:
    image: lightninglabs/lnd:v0.19.0-beta
    command: [--bitcoin.regtest, --bitcoin.node=nochainbackend]
    ${extra}
`;
const mountsConf = compose("volumes: [./conf/lnd.conf:/root/.lnd/lnd.conf]");

test("helm does not get a chart with a link out of the folder", needs(parts.helm), () =>
  assertConfined(
    {
      ...chart,
      "app/templates/pod.yaml": pod('- --{{ .Files.Get ".hidden/notes" }}'),
      "app/.hidden/notes": { link: "../../private.txt" },
      "private.txt": "privateoption",
    },
    "app/.hidden/notes",
  ),
);

test("kustomize does not get a base that is a link out of the folder", needs(parts.kustomize), () =>
  assertConfined(
    {
      "app/kustomization.yaml": "namePrefix: a-\nresources: [base]\n",
      "app/base": { link: "../private" },
      "private/kustomization.yaml": "resources: [pod.yaml]\n",
      "private/pod.yaml": pod("- --privateoption"),
    },
    "app/base",
  ),
);

test("compose does not get a .env that is a link out of the folder", needs(parts.compose), () =>
  assertConfined(
    {
      "app/compose.yaml": compose("profiles: [a]").replace("--bitcoin.regtest", "$&, --$OPTION"),
      "app/.env": { link: "../private.txt" },
      "private.txt": "OPTION=privateoption\n",
    },
    "app/.env",
  ),
);

test("a mounted file is not read through a link out of the folder", () =>
  assertConfined(
    {
      "app/compose.yaml": mountsConf,
      "app/conf": { link: "../private" },
      "private/lnd.conf": "privateoption=1\n",
    },
    "app/conf",
  ));

test("a mounted file is found whatever its folder is called", needs(parts.compose), async () => {
  const folder = `my $project #1: "é" ${"and a name that is long ".repeat(4)}`;
  const { reports } = await check(
    {
      [`${folder}/compose.yaml`]: mountsConf,
      [`${folder}/compose.override.yaml`]: "services: {lnd: {restart: always}}\n",
      [`${folder}/conf/lnd.conf`]: "nosuchoption=1\n",
    },
    [`${folder}/compose.yaml`, `${folder}/compose.override.yaml`],
  );
  assert.ok(reports[0]?.findings.some(({ rule }) => rule === "START006"));
});

const comment = "# leaderlab-ignore START006: our fork has it";

async function assertSilenced(...args: Parameters<typeof check>) {
  const { outcome, reports, json } = await check(...args);
  assert.equal(outcome, "holds", json);
  assert.ok(reports.some(({ silenced }) => silenced?.[0]?.rule === "START006"));
  assert.doesNotMatch(json, /unusedIgnores/);
}

test("a comment in a Helm template silences a finding", needs(parts.helm), async () => {
  const values = { "a,b.yaml": "option: nosuchoption\n" };
  for (const args of [
    `${comment}\n        - --{{ .Values.option }}`,
    `{{- /* ${comment.slice(2)} */}}\n        - --nosuchoption`,
  ]) {
    const files = { ...chart, ...values, "app/templates/pod.yaml": pod(args) };
    await assertSilenced(files, ["app"], (path) => ({
      helm: { values: [join(path, "a,b.yaml")] },
    }));
  }
});

test("a comment in a kustomization's sources silences a finding", needs(parts.kustomize), () =>
  assertSilenced(
    {
      "kustomization.yaml":
        "resources: [pod.yaml]\nconfigMapGenerator: [{name: lnd, files: [lnd.conf]}]\n",
      "pod.yaml": pod(`- --nosuchflag ${comment}`),
      "lnd.conf": `[Application Options]\n${comment}\nnosuchoption=1\n`,
    },
    ["."],
  ),
);
