import assert from "node:assert/strict";
import { test } from "node:test";
import { evaluatedStates, ProbeResults } from "@leaderlab/check-facts";
import { readManifest, readScriptFile } from "@leaderlab/check-formats";
import { judgeFile, needsFix, proposeFixes, proposeProbeRewrites } from "@leaderlab/check-lint";
import { edited } from "@leaderlab/check-lint/testing";
import { getExpectedResult } from "@leaderlab/check-model";
import { assertRows } from "@leaderlab/check-model/testing";
import { checkFolder } from "../../testing/check-folder.ts";
import { fixtures } from "../../testing/fixtures.ts";
import { isProblem } from "../../testing/is-problem.ts";

const fixtureOf = (id: string) => {
  const fixture = fixtures.find((one) => one.id === id);
  assert.ok(fixture !== undefined);
  return fixture;
};

/** These do more than to check: they are left, with the reason. */
const left: { readonly [id: string]: RegExp } = { F6: /it also prints something/ };

test("every check that breaks a rule is fixed, or left with the reason", async () => {
  for (const { id, source, contract, rules } of fixtures) {
    const { text, diff, mended, unmended } = await proposeFixes(source, { contract });
    if (left[id] !== undefined) {
      assert.match(unmended[0]?.reason ?? "", left[id]);
      continue;
    }
    assert.deepEqual(unmended, [], id);
    assert.equal(text === source.text, mended.length === 0, id);
    assert.equal(diff === "", mended.length === 0);
    assert.deepEqual([...new Set(mended.filter(isProblem).map(({ rule }) => rule))], rules);
    const after = (await judgeFile({ ...source, text }, { contract })).findings;
    assert.deepEqual(after.filter(needsFix), [], id);
    assert.equal(
      (await proposeFixes({ ...source, text }, { contract })).text,
      text,
      `${id} is fixed once`,
    );
  }
});

test("the guide's probe, once fixed, gives the result that the contract expects in every state", async () => {
  for (const contract of ["leader", "serving"] as const) {
    const { source } = fixtureOf("F1");
    const { text } = await proposeFixes(source, { contract });
    const read = readManifest({ ...source, text }).containers[0]?.probes[0];
    assert.ok(read !== undefined);
    const probe = await ProbeResults.collect(read, { contract });
    for (const state of evaluatedStates) {
      assert.equal(probe.verdict(state), getExpectedResult("readiness", state, contract), state);
    }
    assert.doesNotMatch(text, /pipefail|curl|jq/);
    assert.match(text, /periodSeconds: 1/);
  }
});

test("fix neither guesses nor weakens security", async () => {
  const conf = (line: string) =>
    ["lnd.conf", `[Application Options]\n${line}\n`, "START006"] as const;
  const wait = (query: string) =>
    ["wait.sh", `#!/bin/sh\nuntil ${query}; do sleep 1; done\n`, "PROBE"] as const;
  const nginx = (lines: string) =>
    `events {}\nhttp { server { listen 443 ssl http2; location / { ${lines} } } }\n`;
  for (const [file, text, rule] of [
    conf("macaroons=true"),
    conf("bitcoin.minfee=1"),
    conf("nomacaroons=true"),
    wait("wget -q -O - --ca-certificate=/lnd/tls.cert https://localhost:8080/v1/state"),
    ["Caddyfile", ":443 {\n\treverse_proxy https://lnd:8080\n}\n", "PROXY007"],
    ["nginx.conf", nginx("grpc_pass grpc://lnd:10009;"), "PROXY007"],
    ["nginx.conf", nginx("client_max_body_size 2m; grpc_pass grpcs://lnd:10009;"), "PROXY"],
  ] as const) {
    const fixed = await proposeFixes({ file, text }, { contract: "serving" });
    assert.ok(
      fixed.unmended.some(({ finding }) => finding.rule.startsWith(rule)),
      text,
    );
    for (const risk of [/no-macaroons/, /mainnet/, /skip_verify/, /no-check/, /grpcs/, /size 2m/])
      assert.equal(risk.test(fixed.text), risk.test(text), fixed.text);
  }
});

test("a health check with a wrong path and a wrong method gets both fixes", async () => {
  const traefik = (path: string, method: string) => `http:
  services:
    lnd:
      loadBalancer:
        servers: [{ url: "https://lnd-1:8080" }, { url: "https://lnd-2:8080" }]
        healthCheck: { path: "${path}", method: "${method}", interval: 2s, headers: { Grpc-Metadata-macaroon: a } }
`;
  const haproxy = (request: string) => `backend lnd
  option httpchk ${request}
  http-check expect string SERVER_ACTIVE
  default-server check check-ssl verify none on-marked-down shutdown-sessions
  server a lnd-1:8080
  server b lnd-2:8080
`;
  for (const [file, text, expected] of [
    ["dynamic.yaml", traefik("/health", "HEAD"), traefik("/v1/getinfo", "GET")],
    ["haproxy.cfg", haproxy("HEAD /health"), haproxy("GET /v1/state")],
    ["haproxy.cfg", haproxy("/health"), haproxy("GET /v1/state")],
  ] as const)
    assert.equal((await proposeFixes({ file, text }, { contract: "serving" })).text, expected);
});

test("a patch shows what changes, with three lines around it", async () => {
  const { source } = fixtureOf("F12");
  assert.equal(
    (await proposeFixes(source, { contract: "serving" })).diff,
    `--- F12.yaml
+++ F12.yaml
@@ -11,6 +11,7 @@
     metadata:
       labels: {app: lnd}
     spec:
+      shareProcessNamespace: true
       containers:
         - name: lnd
           image: registry.example/lnd:0.21
@@ -18,5 +19,4 @@
             exec:
               command: [pidof, lnd]
           readinessProbe:
-            tcpSocket:
-              port: 10009
+            exec: {command: ["/bin/sh", "-c", "timeout 1 lncli state | grep -q SERVER_ACTIVE"]}
`,
  );
});

test("a fix keeps the script's lncli flags and wrappers", async () => {
  const fixed = async (text: string) =>
    (await proposeFixes({ file: "x.sh", text }, { contract: "serving" })).text;
  assert.equal(
    await fixed("docker exec lnd lncli -n regtest --lnddir=/data getinfo >/dev/null\n"),
    "timeout 4 docker exec lnd lncli -n regtest --lnddir=/data state | grep -q SERVER_ACTIVE\n",
  );
  assert.equal(
    await fixed(
      "#!/bin/sh\n# waits\nwhile ! lncli state | grep -q RPC_ACTIVE\ndo\n  echo waiting\n  sleep 3\ndone\nexec app\n",
    ),
    "#!/bin/sh\n# waits\nwhile ! lncli state | grep -q SERVER_ACTIVE\ndo\n  echo waiting\n  sleep 3\ndone\nexec app\n",
  );
  assert.equal(
    await fixed(`lncli state | grep -q '"state": "SERVER_ACTIVE"'\n`),
    `lncli state | grep -q '"state": *"SERVER_ACTIVE"'\n`,
  );
});

test("a script is rewritten to query lnd with the same client, unless it does something else too", async () => {
  const rewritten = async (text: string) => {
    const deployment = readScriptFile(
      { file: "f", text },
      { role: /^(while|until)/.test(text) ? "waiter" : "readiness" },
    );
    const [{ candidates, obstacle } = assert.fail()] = await proposeProbeRewrites(deployment, {
      contract: "serving",
    });
    return [
      obstacle ?? [],
      candidates.map((edits) => edited(text, edits).replace(" | grep -q SERVER_ACTIVE", " ✓")),
    ].flat();
  };
  const url = "https://lnd:8080/v1/state";
  await assertRows(rewritten, [
    [`wget -q ${url} || exit 1`, ["a rewrite would not verify the node's certificate"]],
    [
      `wget -q --no-check-certificate ${url}`,
      [`wget -T 1 -q -O - --no-check-certificate ${url} ✓`],
    ],
    [`curl --cacert /c.pem ${url}`, [`curl --max-time 1 -s --cacert /c.pem ${url} ✓`]],
    [
      `curl --cacert 'a b' ${url}`,
      ["it asks lnd, and a rewrite needs a way to trust that node's certificate"],
    ],
    [
      "while ! lncli state; do sleep 2; done",
      ["while ! lncli state ✓; do sleep 2; done", "until lncli state ✓; do sleep 1; done"],
    ],
    [
      "until lncli state; do :; done; touch a",
      ["it also calls touch", "until lncli state ✓; do :; done; touch a"],
    ],
    ["lncli state || exit 2", ["it also exits with 2"]],
    ["f() { :; }; lncli state", ["it also does something in the background"]],
    ["lncli state; if", ["its script is not understood"]],
  ]);
});

test("the edits of all fixed findings together produce the fixed text, also after several rounds", async () => {
  const check = "check check-ssl verify none";
  const text = `backend lnd\n  option httpchk\n  server a a:8080 ${check}\n  server b b:8080 ${check}\n`;
  const settings = { contract: "serving", restApi: { hasTls: true, ports: [8080] } } as const;
  const fixed = await proposeFixes({ file: "haproxy.cfg", text }, settings);
  assert.deepEqual([fixed.unmended, fixed.mended.length > 1], [[], true]);
  assert.equal(
    edited(
      text,
      fixed.mended.flatMap(({ edits = [] }) => edits),
    ),
    fixed.text,
  );
  const pool = { file: "Caddyfile", text: "a\nreverse_proxy https://lnd-1 https://lnd-2\n" };
  const { unmended } = await proposeFixes(pool, { contract: "serving" });
  assert.equal(unmended[0]?.reason, "the right fix depends on more than this file shows");
});

test("fix leaves a value in HAProxy's defaults, which other backends may need", async () => {
  const server = (name: string) => `  server ${name} ${name}:8080 check check-ssl verify none\n`;
  const backend = `backend lnd\n  option httpchk GET /v1/state\n${server("a")}${server("b")}`;
  const text = `defaults\n  default-server inter 60s\n${backend}`;
  const fixed = await proposeFixes({ file: "haproxy.cfg", text }, { contract: "serving" });
  assert.match(fixed.text, /inter 60s/);
  assert.ok(fixed.unmended.some(({ finding }) => finding.rule === "PROXY002"));
});

test("each finding carries only its own fix", async () => {
  const text = `upstream lnd { server a:8080; }
proxy_read_timeout 1m;
server {
  location /a { proxy_pass https://lnd; }
  location /b { proxy_pass https://lnd; }
  location /c { grpc_pass grpcs://lnd:10009; }
}
`;
  const { reports } = await checkFolder({ "site.conf": text }, { hasNoFixes: false });
  const fixes = reports[0]?.findings.map(({ edits = [] }) => edits.map((edit) => edit.text.trim()));
  assert.deepEqual(fixes, [
    ["proxy_read_timeout 24h;", "proxy_read_timeout 24h;"],
    ["proxy_buffering off;", "proxy_buffering off;"],
    ["grpc_read_timeout 24h;"],
    ["client_body_timeout 24h;"],
    ["client_max_body_size 0;"],
  ]);
});
