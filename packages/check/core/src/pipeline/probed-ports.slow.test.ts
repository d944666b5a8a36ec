import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "@leaderlab/check-lint";
import {
  applyTextEdits,
  soundCompose,
  soundManifest,
  type TextEdit,
} from "@leaderlab/check-lint/testing";

const lncli = "timeout 4 lncli --tlscertpath=/tls/tls.crt";
const curl = (port: number | string) => `curl -skm 4 https://localhost:${port}/v1/state`;
const serves = (query: string) => `${query} | grep -q SERVER_ACTIVE`;
const exec = (script: string) => `exec: {command: [bash, -c, ${JSON.stringify(script)}]}`;
const sidecar = (fields: string): TextEdit => [
  "      volumes:\n",
  `        - {name: other, ${fields}}\n      volumes:\n`,
];

/** Describes the errors and the unjudged parts of a file, or returns `sound`. */
async function describe(file: string, text: string): Promise<string> {
  const { findings, unjudged = [] } = await judgeFile({ file, text }, { contract: "serving" });
  const errors = findings
    .filter(({ rule, severity }) => severity === "error" && /^PROBE(?!004)/.test(rule))
    .map(({ rule, message, advice }) => `${rule}: ${message}. ${advice}`);
  return [...errors, ...unjudged.map(({ message }) => message)].join("\n") || "sound";
}

/** Gives the cluster other ports than lnd's defaults, and this readiness probe. */
function withProbe(handler: string, ...edits: readonly TextEdit[]): Promise<string> {
  const text = soundManifest.replace(/exec: .*/, () => handler);
  const flags = ["rpclisten=0.0.0.0:11009", "restlisten=0.0.0.0:8443", "listen=:19735"];
  const moved: TextEdit = ["rpclisten=0.0.0.0:10009", flags.join("\n            - --")];
  return describe("lnd.yaml", applyTextEdits(text, [moved, ...edits]));
}

const wrongRest = /^PROBE018: it connects to port 8080, but lnd serves REST on port 8443[^\n]*$/;
const wrongRpc = /^PROBE018: it connects to port 10009, but lnd serves gRPC on port 11009[^\n]*$/;
const wrongPeers =
  /^PROBE018: it connects to port 9735, but lnd accepts peers on port 19735[^\n]*$/;
const sound = /^sound$/;

const rows: readonly (readonly [RegExp, string, ...TextEdit[]])[] = [
  [wrongRest, exec(serves(curl(8080)))],
  [
    wrongRest,
    exec(serves("wget -T 4 -qO- --no-check-certificate https://127.0.0.1:8080/v1/state")),
  ],
  [wrongRest, "httpGet: {scheme: HTTPS, port: 8080, path: /v1/state}"],
  [wrongRpc, exec(serves(`${lncli} state`))],
  [wrongRpc, exec(serves(`${lncli} --rpcserver localhost state`))],
  [wrongRpc, exec("nc -z localhost 10009")],
  [wrongRpc, "tcpSocket: {port: 10009}"],
  [wrongPeers, exec("echo > /dev/tcp/127.0.0.1/9735")],
  [
    /^PROBE018: it connects to port 8443, but lnd serves gRPC on port 10009.*--rpcserver=localhost:10009/,
    exec(serves(`${lncli} --rpcserver=localhost:8443 state`)),
    ["0.0.0.0:11009", "0.0.0.0:10009"],
  ],
  [wrongRest, exec(serves(curl(8080))), sidecar("image: busybox, command: [sleep, infinity]")],
  [sound, exec(serves(curl(8443)))],
  [sound, exec(serves(`${lncli} --rpcserver=localhost:11009 state`))],
  [sound, exec("nc -z localhost 19735")],
  [sound, exec(serves(`(${curl(8080)} || ${curl(8443)})`))],
  [sound, exec(serves(curl("$LND_REST_PORT")))],
  [sound, exec(serves(curl(8080))), sidecar("image: example/gateway")],
  [sound, exec(serves(curl(8080))), sidecar("image: busybox, command: [nc, -lk, -p, '8080']")],
  [
    sound,
    exec(serves(curl(8080))),
    ["      containers:", "      hostNetwork: true\n      containers:"],
  ],
  [
    sound,
    exec(serves(curl(8080))),
    sidecar("image: alpine, command: [/opt/gateway], ports: [{containerPort: 8080}]"),
  ],
  [sound, exec(serves(curl(8080))), ["0.0.0.0:8443", "$(REST_ADDRESS)"]],
  [sound, exec(serves(curl(8080))), ["lightninglabs/lnd", "example/lnd"]],
];
for (const [expected, handler, ...edits] of rows) {
  test(`${expected.source.slice(1, 9)} for ${handler} ${edits[0]?.[1].trim() ?? ""}`, async () => {
    assert.match(await withProbe(handler, ...edits), expected);
  });
}

test("a compose healthcheck misses lnd's port, unless another service shares its network", async () => {
  const text = applyTextEdits(soundCompose, [
    ["restart: always", `healthcheck: {test: "${serves(curl(8080))}"}`],
    ["--bitcoin.signet", "--bitcoin.signet --restlisten=:8443"],
  ]);
  assert.match(await describe("compose.yaml", text), wrongRest);
  const gateway = '  gateway: {image: example/gateway, network_mode: "service:lnd1"}\n';
  assert.match(await describe("compose.yaml", text + gateway), sound);
});

test("a sidecar's probe is checked if a later line of its script calls lncli", async () => {
  const probe = `readinessProbe: {${exec(`pg_isready -U lnd\n${serves(`${lncli} state`)}`)}}`;
  const text = applyTextEdits(soundManifest, [sidecar(`image: example/app, ${probe}`)]);
  const { notices } = await judgeFile({ file: "lnd.yaml", text }, { contract: "serving" });
  assert.doesNotMatch(
    notices.map(({ message }) => message).join(),
    /container other does not look/,
  );
});
