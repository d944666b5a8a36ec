import assert from "node:assert/strict";
import { test } from "node:test";
import { outcomeOf } from "@leaderlab/check-model";
import { createRealClock, createSystemRandom } from "@leaderlab/clock";
import { checkFile } from "./project/check-paths.ts";

const deps = { clock: createRealClock(), random: createSystemRandom(), hasNoScenarios: true };

/** Returns the errors, the warnings and whether the result is inconclusive. */
async function listProblems(file: string, document: object): Promise<string> {
  const report = await checkFile({ file, text: JSON.stringify(document) }, deps);
  const findings = report.findings.filter(({ severity }) => severity !== "note");
  const messages = findings.map(({ message }) => message);
  return [...messages, ...(outcomeOf(report) === "could-not-run" ? ["inconclusive"] : [])].join(
    "\n",
  );
}

const judge = (script: string, fields: object = {}) =>
  listProblems("pod.yaml", {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "tools" },
    spec: {
      containers: [{ name: "helper", image: "tools", command: ["sh", "-c", script], ...fields }],
    },
  });

const url = "https://localhost:8080/v1/state";
const wait = (client: string, address = url) =>
  `until ${client} ${address} | grep -q SERVER_ACTIVE; do sleep 2; done`;
const withEnv = (name: string, value: string) => ({ env: [{ name, value }] });
const withMount = (mountPath: string) => ({ volumeMounts: [{ name: "files", mountPath }] });
const grpcurl = "grpcurl -proto /lnd/state.proto localhost:10009 lnrpc.State/GetState";

const trusting: readonly (readonly [script: string, fields?: object])[] = [
  [wait("curl -s --cacert /tls/tls.crt")],
  [wait("wget -qO- --ca-certificate=/tls/ca.crt")],
  [wait("curl -s"), withEnv("CURL_CA_BUNDLE", "/tls/ca.crt")],
  [wait("wget -qO-"), withEnv("SSL_CERT_DIR", "/tls")],
  [wait("wget -qO-"), withEnv("WGETRC", "/config/wget")],
  [
    "lnd",
    {
      ...withEnv("SSL_CERT_FILE", "/tls/ca.crt"),
      readinessProbe: { exec: { command: ["sh", "-c", `${grpcurl} | grep -q SERVER_ACTIVE`] } },
    },
  ],
  [wait("curl -s"), withMount("/root/.curlrc")],
  [wait("curl -s"), withMount("/etc/ssl/certs")],
  [wait("curl -s"), { envFrom: [{ configMapRef: { name: "elsewhere" } }] }],
  [`export CURL_CA_BUNDLE=/tls/ca.crt\n${wait("curl -s")}`],
  [`echo insecure > ~/.curlrc\n${wait("curl -s")}`],
  [`update-ca-certificates\n${wait("curl -s")}`],
  [wait("curl -s", "https://lnd.example.com:8080/v1/state")],
];
for (const [script, fields] of trusting) {
  test(`a client can trust lnd: ${script} ${JSON.stringify(fields ?? {})}`, async () => {
    assert.equal(await judge(script, fields), "");
  });
}

test("a client that is given no certificate does not trust lnd", async () => {
  assert.match(await judge(wait("curl -s"), withMount("/tls")), /waits forever.*does not trust/);
  assert.match(await judge(wait("curl -s --cacert /tls/tls.key")), /does not trust/);
});

test("the wait of a compose service gets its variables and mounts", async () => {
  const judgeService = (script: string, fields: object) =>
    listProblems("compose.yaml", {
      services: { shop: { image: "shop", command: ["sh", "-c", script], ...fields } },
    });
  const byVariable = wait("curl -s $$OPTIONS");
  assert.equal(await judgeService(byVariable, { environment: { OPTIONS: "-k" } }), "");
  assert.equal(await judgeService(wait("curl -s"), { volumes: ["./rc:/root/.curlrc"] }), "");
  assert.match(await judgeService(wait("curl -s"), {}), /does not trust/);
});

const unlock = "curl -skf -d @/wallet/request https://localhost:8080/v1/unlockwallet";
const unlockIfLocked = `if curl -sk ${url} | grep -qw LOCKED; then ${unlock}; fi`;
const daemons = [
  `while sleep 5; do ${unlockIfLocked}; done`,
  `while :; do s=$(curl -fsk ${url} | jq -r .state) || s=DOWN; echo "lnd_state{state=$s} 1" > /tmp/lnd.prom; sleep 15; done`,
  `while sleep 5; do lncli state >> /log/state; done`,
  `while true; do curl -sk ${url}; curl -skf -d '{}' https://localhost:8080/v1/unlockwallet; sleep 5; done`,
  `run=true; trap 'run=false' TERM\nwhile $run; do ${unlockIfLocked}; sleep 5; done`,
  `while [ ! -f /tmp/stop ]; do ${unlockIfLocked}; sleep 5; done`,
  `while true; do [ -n "$HOME" ] || exit 1; ${unlockIfLocked}; sleep 5; done`,
  `tick() { lncli state | grep -qw LOCKED || return 0; lncli unlock --stdin < /wallet/pw; }\nwhile :; do tick; sleep 5; done`,
  `while :; do if lncli state | grep -q SERVER_ACTIVE; then lncli exportchanbackup --all --output_file /backup/scb; fi; sleep 60; done`,
  `while :; do if lncli state | grep -q SERVER_ACTIVE; then r=leader; else r=standby; fi; kubectl label pod $HOSTNAME role=$r --overwrite; sleep 2; done`,
];
for (const script of daemons) {
  test(`a loop that is not meant to end is no wait: ${script}`, async () => {
    assert.equal(await judge(script), "");
  });
}

test("a daemon whose requests all fail is reported, but not as a wait", async () => {
  const problems = await judge(`while :; do ${unlockIfLocked.replace("-sk", "-s")}; sleep 5; done`);
  assert.match(problems, /^its request fails, even when lnd serves: curl does not trust/);
});

test("a sidecar may mount lnd's certificate at another path", async () => {
  for (const script of [
    wait("lncli --tlscertpath /certs/tls.crt", "state"),
    `export LNCLI_TLSCERTPATH=/certs/tls.crt\n${wait("lncli", "state")}`,
  ]) {
    const args = ["--bitcoin.signet", "--tlscertpath=/tls/tls.crt", "--tlskeypath=/tls/tls.key"];
    const containers = [
      { name: "lnd", image: "lightninglabs/lnd:v0.19.0-beta", args },
      { name: "helper", image: "tools", command: ["sh", "-c", script] },
    ];
    const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "lnd" }, spec: { containers } };
    assert.equal(await listProblems("pod.yaml", pod), "", script);
  }
});
