import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { delimiter, dirname, join } from "node:path";
import { test } from "node:test";
import { checkPaths } from "@leaderlab/check-core";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

type Files = { readonly [path: string]: string };

const pod = `apiVersion: v1
kind: Pod
metadata: {name: lnd}
spec:
  containers:
    - name: lnd
      image: lightninglabs/lnd:v0.20.1-beta
      args: [--bitcoin.regtest]
`;
const service = "services:\n  lnd:\n    image: lightninglabs/lnd\n";
const chartFile = (name: string) => `apiVersion: v2\nname: ${name}\nversion: 0.1.0\n`;
const chart = { "Chart.yaml": chartFile("lnd"), "templates/pod.yaml": pod };
const kustomization = (fields: string) => ({
  "kustomization.yaml": `namespace: a\nresources: [pod.yaml]\n${fields}\n`,
  "pod.yaml": pod,
});

/** Writes a project. `@ROOT` stands for its folder, and every file is executable. */
function createProject(files: Files) {
  const folder = temporaryFolder();
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder.path, path)), { recursive: true });
    writeFileSync(join(folder.path, path), text.replaceAll("@ROOT", folder.path), { mode: 0o755 });
  }
  return folder;
}

/** Projects that refer to a server on loopback, for which Go's HTTP client ignores the proxy. */
function listRemoteProjects(url: string): { readonly [name: string]: Files } {
  const schema = (content: object) => ({ ...chart, "values.schema.json": JSON.stringify(content) });
  const patch = `{apiVersion: builtin, kind: PatchTransformer, metadata: {name: p}, path: "${url}/p"}`;
  return {
    "helm $ref": schema({ $ref: `${url}/a` }),
    "helm $id": schema({ $id: `${url}/a`, $ref: "b" }),
    "helm $schema": schema({ $schema: `${url}/a` }),
    "helm packaged subchart": {
      ...chart,
      "charts/sub/Chart.yaml": chartFile("sub"),
      "charts/sub/values.schema.json": JSON.stringify({ $ref: `${url}/a` }),
    },
    "helm dependency": {
      ...chart,
      "Chart.yaml": `${chartFile("lnd")}dependencies: [{name: a, version: 1.0.0, repository: "${url}"}]\n`,
    },
    "kustomize component": kustomization(`components: ["${url}/a/b.git"]`),
    "kustomize generator": kustomization(`configMapGenerator: [{name: a, files: ["k=${url}/a"]}]`),
    "kustomize upper case": kustomization(`patches: [{path: "${url.toUpperCase()}/a"}]`),
    "kustomize long URL": kustomization(`crds: ["${url}/${"a".repeat(600)}"]`),
    "kustomize transformer": { ...kustomization("transformers: [t.yaml]"), "t.yaml": patch },
    "kustomize inline transformer": kustomization(`transformers: ['${patch}']`),
    "compose git include": { "compose.yaml": `include: ["${url}/a.git"]\n${service}` },
    "compose include from a variable": {
      "compose.yaml": `include: ["$REMOTE"]\n${service}`,
      ".env": `REMOTE=${url}/a.git\nCOMPOSE_EXPERIMENTAL_GIT_REMOTE=true\nGIT_ALLOW_PROTOCOL=http\n`,
    },
    "compose registry from a variable": {
      "compose.yaml": `include: ["$REMOTE"]\n${service}`,
      ".env": `REMOTE=${url.replace("http", "oci")}/a\nCOMPOSE_EXPERIMENTAL_OCI_REMOTE=true\n`,
    },
  };
}

const tools = needs(parts.helm, parts.kustomize, parts.compose);

test("no tool downloads what a project refers to", tools, async () => {
  const connected = new Set<string>();
  let current = "";
  const server = createServer((_request, response) => response.end("{}"));
  server.on("connection", () => connected.add(current));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  try {
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    for (const [name, files] of Object.entries(listRemoteProjects(url))) {
      current = name;
      using folder = createProject(files);
      const charts = join(folder.path, "charts");
      if (existsSync(charts)) {
        execFileSync("tar", ["czf", "sub-0.1.0.tgz", "sub"], { cwd: charts });
        rmSync(join(charts, "sub"), { recursive: true });
      }
      const problems = (await checkPaths([folder.path])).flatMap((report) => report.problems);
      // A chart is rendered without its schema. The other projects are incomplete, and cannot pass.
      assert.equal(
        problems.length === 0,
        /^helm (?!dependency)/.test(name),
        `${name}: ${problems}`,
      );
    }
    assert.deepEqual([...connected], []);
  } finally {
    server.close();
    server.closeAllConnections();
  }
});

test("a URL in a value is not a download, and a local schema is validated", tools, async () => {
  const listProblems = async (files: Files) => {
    using folder = createProject(files);
    return (await checkPaths([folder.path])).flatMap((report) => report.problems).join();
  };
  const url = "https://example.invalid";
  const values = `labels: [{pairs: {path: a}}]\nconfigMapGenerator: [{name: a, literals: ["k=${url}"]}]\nbuildMetadata: []\ncommonAnnotations: {path: "${url}"}`;
  assert.equal(await listProblems(kustomization(values)), "");
  const schema = { $schema: "http://json-schema.org/draft-07/schema#", required: ["alias"] };
  const invalid = { ...chart, "values.schema.json": JSON.stringify(schema) };
  assert.match(await listProblems(invalid), /alias/);
});

test("no program of the project runs", tools, () => {
  const script = "#!/bin/sh\n: > @ROOT/ran\n";
  const generator =
    "apiVersion: a/v1\nkind: A\nmetadata:\n  name: a\n  annotations:\n    config.kubernetes.io/function: '{exec: {path: ./run}}'\n";
  const inFolder = (name: string, files: Files) =>
    Object.fromEntries(Object.entries(files).map(([path, text]) => [`${name}/${path}`, text]));
  using folder = createProject({
    ...inFolder("chart", chart),
    ...inFolder("plugin", { ...kustomization("generators: [g.yaml]"), "g.yaml": generator }),
    "plugin/run": script,
    // Only Compose itself expands a variable in an env file.
    "lnd.env": "CLUSTER=$HOME\n",
    "compose.yaml": `${service}    env_file: lnd.env\n  db:\n    provider: {type: "@ROOT/helm"}\n`,
    helm: script,
    kustomize: script,
    docker: script,
  });
  const PATH = [".", "", process.env["PATH"]].join(delimiter);
  const options = { cwd: folder.path, env: { ...process.env, PATH }, encoding: "utf8" } as const;
  const { stdout, stderr } = spawnSync(process.execPath, [leaderlabBin, "check", "."], options);
  assert.equal(existsSync(join(folder.path, "ran")), false);
  assert.match(stderr, /helm template.*kustomize build.*compose --file/s);
  assert.match(stdout, /kustomize build \.\/plugin failed: .*plugins disabled/);
});
