import assert from "node:assert/strict";
import { test } from "node:test";
import { generators } from "@leaderlab/check-formats";
import { judgeFile, readSettings, Silencer, withEvidence } from "@leaderlab/check-lint";
import { applyTextEdits, soundCompose, type TextEdit } from "@leaderlab/check-lint/testing";
import { outcomeOf, type ScenarioVerdict } from "@leaderlab/check-model";
import { generateDefaults } from "@leaderlab/check-proxies";
import { checkFile } from "./project/check-paths.ts";

/** A configuration that passes, for each file name. */
const sound = {
  "haproxy.cfg": generators.haproxy(generateDefaults),
  "nginx.conf": generators.nginx(generateDefaults),
  Caddyfile: generators.caddy(generateDefaults),
  "envoy.yaml": generators.envoy(generateDefaults),
  "traefik.yaml": generators.traefik(generateDefaults),
};
const after = (anchor: string, text: string): TextEdit => [anchor, `${anchor}${text}`];
const before = (anchor: string, text: string): TextEdit => [anchor, `${text}${anchor}`];
const inBackend = (text: string) => after("\nbackend lnd_grpc\n", `${text}\n`);
const condition = inBackend(".if defined(A)\nretries 1\n.endif");
const inLocation = (text: string) => before("grpc_pass ", `${text}\n`);
const inUpstream = (text: string) => after("upstream leader_proxy_grpc {", text);
const caddySnippet = "(a) {\nimport a.conf\n}\n";
const lintOnly = readSettings("checkPaths", { isLintOnly: true });

/** Each row has a file, the directive that makes it inconclusive or "" if it passes, and its edits. */
const rows: readonly (readonly [keyof typeof sound, string, ...TextEdit[]])[] = [
  ["haproxy.cfg", "addr", after("10.0.0.1:10009 check", " addr 10.0.0.2")],
  ["haproxy.cfg", "program", before("\ndefaults\n", "\nprogram agent\n command /bin/agent")],
  ["haproxy.cfg", ".if", condition],
  ["haproxy.cfg", "", after("\nglobal\n", ".if defined(A)\nnbthread 1\n.endif\n")],
  ["nginx.conf", "include", inUpstream("include servers.conf;")],
  [
    "nginx.conf",
    "grpc_pass to a variable",
    before("location /", "location /a { grpc_pass $lnd; }"),
  ],
  ["nginx.conf", "", inLocation("include proxy_params; log_by_lua_block { count() }")],
  ["nginx.conf", "", after("\nhttp {", "include conf.d/*; server { content_by_lua_file a; }")],
  ["nginx.conf", "", inLocation("include security-headers.conf; include proxy_params.conf;")],
  ["nginx.conf", "", inLocation("include snippets/self-signed.conf; include snakeoil.conf;")],
  ["nginx.conf", "include", inUpstream("include tls-servers.conf;")],
  ["nginx.conf", "", before("location /", "location /a { proxy_pass http://$upstream_lndg; }")],
  ["nginx.conf", "", before("location /", "location /a { proxy_pass http://lndhub$uri; }")],
  ["Caddyfile", "", before("lnd.example.com:10009", `${caddySnippet}blog {\nimport a\n}\n`)],
  [
    "Caddyfile",
    "import",
    before("lnd.example.com:10009", caddySnippet),
    before("\t\ttransport http", "import a\n"),
  ],
  ["Caddyfile", "import", before("\t\ttransport http", "import upstreams\n")],
  ["Caddyfile", "dynamic", before("\t\ttransport http", "dynamic docker\n")],
  ["Caddyfile", "", before("lnd.example.com:10009", "import sites/*\n")],
  [
    "envoy.yaml",
    "lds_config",
    ["cluster: lnd_grpc", "cluster: other"],
    before("static_resources:", "dynamic_resources: {lds_config: {ads: {}}}\n"),
  ],
  [
    "traefik.yaml",
    "service lnd@docker",
    after(
      "  services:\n",
      "    leader-proxy: {weighted: {services: [{name: leader-proxy-grpc}, {name: lnd@docker}]}}\n",
    ),
  ],
];

for (const [file, name, ...edits] of rows) {
  const result =
    name === ""
      ? `passes with ${JSON.stringify(edits[0]?.[1] ?? "no edit")}`
      : `is inconclusive with ${name}`;
  test(`${file} ${result}`, async () => {
    const report = await checkFile({ file, text: applyTextEdits(sound[file], edits) }, lintOnly);
    const named = report.problems.map(
      (problem) => /^\S+:\d+:\d+: (.*?) can change routing/.exec(problem)?.[1] ?? problem,
    );
    assert.deepEqual(named, name === "" ? [] : [name]);
    assert.equal(outcomeOf(report), name === "" ? "holds" : "could-not-run");
  });
}

test("running the proxy does not settle what depends on its environment", async () => {
  const scenario = { scenario: "kill", subject: "a", holds: true, demands: [] };
  const scenarios = [scenario as unknown as ScenarioVerdict];
  const passed = await checkFile({ file: "haproxy.cfg", text: sound["haproxy.cfg"] }, lintOnly);
  for (const [edit, outcome] of [
    [inBackend("retries 1"), "holds"],
    [condition, "could-not-run"],
  ] as const) {
    const source = { file: "haproxy.cfg", text: applyTextEdits(sound["haproxy.cfg"], [edit]) };
    const linted = await judgeFile(source, { contract: "serving" });
    const report = withEvidence({ ...passed, scenarios }, linted, true);
    assert.equal(outcomeOf(new Silencer([], {}).applyToOne(report)), outcome);
  }
});

test("a condition in a ConfigMap or in a mounted file keeps the check from passing", async () => {
  const config = applyTextEdits(sound["haproxy.cfg"], [condition]);
  const configMap = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: lnd}\ndata:\n  haproxy.cfg: ${JSON.stringify(config)}\n`;
  const embedded = await checkFile({ file: "lnd.yaml", text: configMap }, lintOnly);
  assert.equal(outcomeOf(embedded), "could-not-run");

  const proxy = `  proxy: {image: haproxy, ports: ["10009:10009"], volumes: ["./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg"]}\n`;
  const mounted = config.replace(/10\.0\.0\.(\d)/g, "lnd$1");
  const readFile = (path: string) => (path.endsWith("haproxy.cfg") ? mounted : undefined);
  const source = {
    file: "compose.yaml",
    text: soundCompose.replaceAll("--bitcoin.signet", "$& --restlisten=:8080") + proxy,
  };
  const { unjudged = [] } = await judgeFile(source, { contract: "serving", readFile });
  assert.match(unjudged[0]?.message ?? "", /^HAProxy\. Its .if .*only the branch that you deploy/);
  assert.match(unjudged[0]?.position?.file ?? "", /haproxy\.cfg$/);
});
