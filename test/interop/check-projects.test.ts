import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { checkFile, manifestContract } from "@leaderlab/check-core";
import { outcomeOf } from "@leaderlab/check-model";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

type Files = { readonly [path: string]: string };

function createProject(files: Files) {
  const folder = temporaryFolder();
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder.path, path)), { recursive: true });
    writeFileSync(join(folder.path, path), text);
  }
  return folder;
}

/** Runs leaderlab in a folder with these files. With an empty `PATH`, no tool is installed. */
function run(files: Files, args: string, PATH = process.env["PATH"]) {
  using folder = createProject(files);
  const options = { cwd: folder.path, encoding: "utf8", env: { ...process.env, PATH } } as const;
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [leaderlabBin, ...args.split(" ")],
    options,
  );
  return { status, stdout, stderr };
}

const statefulSet = (replicas: string, extra: string) => `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lnd
spec:
  replicas: ${replicas}
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete}
  selector: {matchLabels: {app: lnd}}
  template:
    metadata: {labels: {app: lnd}}
    spec:
      containers:
        - name: lnd
          image: lightninglabs/lnd:v0.20.1-beta
          args:
            - --bitcoin.regtest
            - --db.etcd.host=etcd:2379
${extra}
          readinessProbe:
            exec:
              command: [lncli, state]
`;
const election = "            - --cluster.enable-leader-election";
const chart = {
  "lnd/Chart.yaml": "apiVersion: v2\nname: lnd\nversion: 0.1.0\n",
  "lnd/values.yaml": "replicas: 1\n",
  "lnd/templates/set.yaml": statefulSet(
    "{{ .Values.replicas }}",
    `{{- if .Values.cluster }}\n${election}\n{{- end }}`,
  ),
  "cluster.yaml": "cluster: true\n",
};

test(
  "a chart is rendered by helm with the given values, and findings point into its templates",
  needs(parts.helm),
  () => {
    const single = run(chart, "check .");
    assert.match(single.stderr, /helm template lnd \.\/lnd\n/);
    assert.match(single.stdout, /^lnd\/templates\/set\.yaml:23:13: note PROBE022/);
    assert.equal(single.status, 0);
    for (const flags of ["--values cluster.yaml --set replicas=3", "--as-cluster 3"]) {
      const cluster = run(chart, `check --no-scenarios ${flags} lnd`);
      assert.match(cluster.stdout, /set\.yaml:23:13: error PROBE002/, flags);
      assert.equal(cluster.status, 1);
    }
  },
);

test("without helm, and with --lint-only, a chart is named once with the command that renders it", () => {
  for (const { status, stdout, stderr } of [
    run(chart, "check .", ""),
    run(chart, "check --lint-only ."),
  ]) {
    assert.equal(
      stdout.match(/run helm template lnd \.\/lnd \| npx --no leaderlab check -/g)?.length,
      1,
      stdout,
    );
    assert.deepEqual([status, stderr, stdout.includes("YAML")], [2, "", false]);
  }
});

test(
  "an overlay is built by kustomize, and its base is not checked by itself",
  needs(parts.kustomize),
  () => {
    const patch =
      "- {op: add, path: /spec/template/spec/containers/0/args/-, value: --cluster.enable-leader-election}";
    const files = {
      "base/kustomization.yaml": "resources: [set.yaml]\n",
      "base/set.yaml": statefulSet("1", ""),
      "prod/kustomization.yaml": `resources: [../base]\nreplicas: [{name: lnd, count: 3}]\npatches: [{target: {kind: StatefulSet}, patch: "${patch}"}]\n`,
    };
    const { status, stdout } = run(files, "check --no-scenarios .");
    assert.match(stdout, /^base\/set\.yaml:21:13: error PROBE002/m);
    assert.doesNotMatch(stdout, /PROBE022/);
    assert.equal(status, 1);
  },
);

const node = `    image: lightninglabs/lnd:v0.20.1-beta
    command: --db.backend=etcd --db.etcd.host=etcd:2379 --cluster.enable-leader-election --noseedbackup
    restart: always
    env_file: lnd.env
    healthcheck:
      test: lncli state | grep -q "$$WANTED"
`;
const compose = {
  "compose.yaml": `services:\n  a:\n${node}  b:\n${node}`,
  "lnd.env": "WANTED=SERVER_ACTIVE\n",
  "compose.prod.yaml":
    "services:\n  app:\n    image: app\n    depends_on:\n      a: {condition: service_healthy}\n      b: {condition: service_healthy}\n",
};

test(
  "compose loads a project of several files, and what the built-in loader does not know",
  needs(parts.compose),
  () => {
    const alone = "check --no-scenarios --ignore ROUTE001 --ignore ROUTE006 compose.yaml";
    assert.equal(run(compose, alone).status, 0);
    const { status, stdout } = run(compose, "check --no-scenarios compose.yaml compose.prod.yaml");
    assert.match(stdout, /^compose\.prod\.yaml:[56]:7: error START003/m);
    assert.equal(status, 1);
  },
);

test("without compose, such a file is inconclusive, and the report names the line", () => {
  const { status, stdout } = run(compose, "check --no-scenarios compose.yaml", "");
  assert.match(stdout, /compose\.yaml:6:15: env_file needs docker compose/);
  assert.equal(status, 2);
});

test("in a folder, unrelated files are only counted, start nothing and do not affect the exit code", () => {
  const files = {
    "compose.yaml":
      "services:\n  lnd:\n    image: lightninglabs/lnd\n    command: --bitcoin.regtest\n    healthcheck:\n      test: lncli state | grep -q SERVER_ACTIVE\n",
    CHANGELOG: "Use curl instead of lncli (lnd 0.18)\n",
    "web/shop.conf":
      "server {\n listen 80;\n location / { proxy_pass http://127.0.0.1:3000; }\n}\n",
    "broken.yaml": "a: [ # not for lnd\n",
    "balance.sh": "#!/bin/sh\nlncli walletbalance\n",
  };
  const { status, stdout, stderr } = run(files, "check .");
  assert.deepEqual(
    [status, stderr, /^.*\n✓ No known.*/m.exec(stdout)?.[0]],
    [
      0,
      "",
      "1 script not checked, 3 other files with nothing to check.\n✓ No known mistake found: 1 file checked (1 probe).",
    ],
  );
});

test("timing reads the TTL and the probe of a manifest", () => {
  const text = statefulSet(
    "3",
    `${election}\n            - --cluster.leader-session-ttl=120`,
  ).concat("            periodSeconds: 7\n");
  const { stdout } = run({ "lnd.yaml": text }, "timing --verbose --simulate 0 lnd.yaml");
  assert.match(
    stdout,
    /^Details for lnd\.yaml: StatefulSet lnd, container lnd: TTL 120 s .* probe every 7 s/m,
  );
});

test("checkFile takes a path, and a manifest can be the subject of a contract", async () => {
  const good = run({}, "generate kubernetes").stdout;
  using folder = createProject({
    "good.yaml": good,
    "rolling.yaml": good.replace("type: OnDelete", "type: RollingUpdate"),
    "one.yaml": statefulSet("1", ""),
  });
  assert.equal(outcomeOf(await checkFile(join(folder.path, "one.yaml"))), "holds");
  assert.match((await checkFile(join(folder.path, "none.yaml"))).problems.join(), /no such file/);
  const { cases } = manifestContract({ kubernetes: "1.34" });
  const listFailures = async (file: string) => {
    const subject = { path: join(folder.path, file) };
    const results = await Promise.allSettled(cases.map((item) => item.run(subject)));
    return cases
      .filter((_item, index) => results[index]?.status === "rejected")
      .map(({ id }) => id);
  };
  assert.deepEqual(await listFailures("good.yaml"), []);
  assert.deepEqual(await listFailures("rolling.yaml"), ["rules", "survives/rollout"]);
  assert.deepEqual(await listFailures("one.yaml"), [
    "survives/failover",
    "survives/rollout",
    "survives/drain",
  ]);
});
