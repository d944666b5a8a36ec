import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "../../analysis/judge-file.ts";
import { proposeFixes } from "../../fix/fix-file.ts";
import {
  composeCluster,
  exec,
  healthcheck,
  kubernetesCluster,
  kubernetesNode,
  livenessCheck,
  probe,
  readinessCheck,
} from "../../testing/advice/deployments.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

const bare = "lncli state | grep -q SERVER_ACTIVE";
const leaking = `timeout 4 ${bare}`;
const official = "lightninglabs/lnd:v0.21.0-beta";
const shell = (script: string) => JSON.stringify(["sh", "-c", script]);

const pod = ({ spec = "", container = "", image = official, command = shell(leaking) } = {}) => ({
  file: "lnd.yaml",
  text: `apiVersion: v1
kind: Pod
metadata: {name: lnd}
spec:
  ${spec}
  containers:
  - name: lnd
    image: ${image}
    ${container}
    readinessProbe: {exec: {command: ${command}}, timeoutSeconds: 5}
    livenessProbe: {exec: {command: ${shell("timeout 4 lncli state")}}, timeoutSeconds: 5}
`.replace(command === shell(leaking) ? "" : /.*livenessProbe.*\n/, ""),
});

const compose = (field = "", check = leaking) => ({
  file: "compose.yaml",
  text: `services:
  lnd:
    image: ${official}
    ${field}
    healthcheck: {test: ${JSON.stringify(check)}, timeout: 5s}
`,
});

const files: { readonly [name: string]: string } = {
  "plain/Dockerfile": `FROM ${official}\nRUN apk add curl\nENTRYPOINT ["lnd"]\n`,
  "gnu/Dockerfile": `FROM ${official}\nRUN apk add coreutils\nENTRYPOINT ["lnd"]\n`,
  "exec.sh": '#!/bin/sh\nexec lnd "$@"\n',
  "child.sh": '#!/bin/sh\nlnd "$@"\n',
  "start.sh": "#!/bin/sh\nexec /lnd/exec.sh\n",
  "start-child.sh": "#!/bin/sh\n/lnd/exec.sh\n",
};
const settings = {
  contract: "serving",
  isSingleNode: true,
  readFile: (path: string) => files[path.replace(/^\.\//, "")],
} as const;
const scripts = `volumes: [${["exec", "child", "start", "start-child"].map((name) => `./${name}.sh:/lnd/${name}.sh`).join(", ")}]`;
const startedBy = (entrypoint: string) => compose(`${scripts}\n    entrypoint: ${entrypoint}`);

type Source = ReturnType<typeof pod>;
const find = async (source: Source, id = "PROBE025") =>
  (await judgeFile(source, settings)).findings.filter(({ rule }) => rule === id);

testAdvice(
  "PROBE025",
  [
    kubernetesCluster(probe(exec(readinessCheck))),
    kubernetesNode(probe(exec(readinessCheck))),
    composeCluster(healthcheck(livenessCheck)),
  ].map(({ text, ...source }) => ({
    ...source,
    text: text.replace(/(?:shareProcessNamespace|init): true, /g, ""),
    follow: "fix",
  })),
);

test("PROBE025 warns once about a container in which lnd inherits BusyBox's timers", async () => {
  for (const source of [
    pod(),
    pod({ spec: "shareProcessNamespace: false" }),
    pod({ command: '[timeout, "4", lncli, state]' }),
    pod({ command: shell(`/usr/bin/timeout 4 sh -c '${bare}'`) }),
    pod({ container: `command: ${shell("echo starting; exec lnd")}` }),
    pod({ container: `command: ${shell("lnd --bitcoin.signet")}` }),
    compose(),
    compose("init: false"),
    compose("build: plain"),
    startedBy("[/lnd/exec.sh]"),
    startedBy("[/lnd/start.sh, --bitcoin.signet]"),
  ]) {
    const severities = (await find(source)).map(({ severity }) => severity);
    assert.deepEqual(severities, ["warning"], source.text);
  }
});

test("PROBE025 is silent where orphans are reaped, or timeout may not be BusyBox's", async () => {
  for (const source of [
    pod({ spec: "shareProcessNamespace: true" }),
    pod({ spec: "hostPID: true" }),
    pod({ container: "command: [tini, --, lnd]" }),
    pod({ container: `command: ${shell("exec /sbin/tini -- lnd")}` }),
    pod({ container: "command: [/usr/local/bin/watchdog.sh, lnd]" }),
    pod({ container: `command: ${shell("lnd & wait")}` }),
    pod({ container: "command: [/unread.sh]" }),
    pod({ container: `command: ${shell("apk add coreutils; exec lnd")}` }),
    pod({ image: "example/lnd:v0.21.0-beta", container: "command: [lnd]" }),
    pod({ command: shell(bare) }),
    pod({ command: shell(`${bare} # no timeout here`) }),
    pod({ command: shell(`/tools/timeout 4 ${bare}`) }),
    compose("init: true"),
    compose("pid: host"),
    compose("build: gnu"),
    compose("build: unread"),
    compose("volumes: [./timeout:/usr/local/bin/timeout]"),
    startedBy("[/lnd/child.sh]"),
    startedBy("[/lnd/start-child.sh, --bitcoin.signet]"),
  ])
    assert.deepEqual(await find(source), [], source.text);
});

test("fix gives the container a reaper, and keeps the probe", async () => {
  const anchored = {
    file: "compose.yaml",
    text: `x-lnd: &lnd\n  image: ${official}\n  healthcheck: {test: ${leaking}, timeout: 5s}\nservices:\n  a:\n    <<: *lnd\n    hostname: a\n  b:\n    <<: *lnd\n`,
  };
  for (const [source, setting] of [
    [pod(), "\n  shareProcessNamespace: true\n"],
    [pod({ spec: "shareProcessNamespace: false" }), "\n  shareProcessNamespace: true\n"],
    [compose(), "\n    init: true\n"],
    [anchored, " init: true\n"],
  ] as const) {
    const { text } = await proposeFixes(source, settings);
    assert.ok(text.includes(setting) && text.includes(leaking), text);
    assert.deepEqual(await find({ ...source, text }), []);
  }
});

test("fix does not expose lnd's process to a sidecar, and uses a client with its own limit instead", async () => {
  const source = { ...pod(), text: `${pod().text}  - {name: metrics, image: metrics}\n` };
  const { text } = await proposeFixes(source, settings);
  assert.doesNotMatch(text, /shareProcessNamespace|timeout 4/);
  assert.match(text, /"wget -T 4 .* \| grep -q SERVER_ACTIVE"/);
});

test("advice that has timeout also asks for a reaper, unless there is one", async () => {
  for (const check of ["lncli state", "timeout 4 lncli state"]) {
    const command = shell(check);
    for (const [source, setting] of [
      [pod({ command }), "shareProcessNamespace: true"],
      [pod({ command, spec: "shareProcessNamespace: true" }), undefined],
      [compose("", check), "init: true"],
      [compose("init: true", check), undefined],
    ] as const) {
      const [{ advice } = assert.fail()] = await find(source, "PROBE022");
      assert.ok(advice.startsWith(`Check the state: ${leaking}.`), advice);
      assert.equal(/Also set `(.*?)`/.exec(advice)?.[1], setting);
      const { text } = await proposeFixes(source, settings);
      assert.deepEqual(await find({ ...source, text }), []);
    }
  }
});
