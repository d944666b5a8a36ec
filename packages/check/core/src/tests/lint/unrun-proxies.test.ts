import assert from "node:assert/strict";
import { test } from "node:test";
import { generators } from "@leaderlab/check-formats";
import { readSettings } from "@leaderlab/check-lint";
import { generateDefaults } from "@leaderlab/check-proxies";
import { formatReports } from "@leaderlab/check-report";
import { checkFile } from "../../pipeline/project/check-paths.ts";
import { checkFolder } from "../../testing/check-folder.ts";

const haproxy = generators.haproxy(generateDefaults);
/** `check` refuses to run this file, so no test needs the program. */
const withSocks = haproxy.replaceAll("default-server", "default-server socks4 10.0.0.9:1080");
const withRuns = { isLintOnly: false };

const object = (kind: string, spec: string, metadata = "") =>
  `---\napiVersion: example.com/v1\nkind: ${kind}\nmetadata: {name: lnd, ${metadata}}\nspec: {${spec}}\n`;
const embed = (kind: string, field: string, text: string) =>
  `---\napiVersion: v1\nkind: ${kind}\nmetadata: {name: lb}\n${field}: ${JSON.stringify({ "lb.cfg": text })}\n`;
const listProblems = async (...args: Parameters<typeof checkFolder>) =>
  (await checkFolder(...args)).reports.flatMap(({ problems }) => problems);

test("with --lint-only, every format and the verdict name the proxies that were not run", async () => {
  const { reports, outcome, text } = await checkFolder({ "a.cfg": haproxy, "b.cfg": haproxy });
  assert.equal(outcome, "holds");
  assert.match(text, /! No errors, but a.cfg and b.cfg were not run/);
  assert.doesNotMatch(text, /✓/);
  for (const format of ["table", "json", "sarif", "junit", "github", "markdown", "tap"] as const)
    assert.match(
      formatReports(reports, format).replaceAll("\\", ""),
      /Only read, not run: a.cfg.* omit --lint-only/,
      format,
    );
  assert.doesNotMatch(formatReports(reports, "github"), /^::.*Only read/m);
});

const compose = `services:
  lb: {image: haproxy, volumes: ["./lb.cfg:/usr/local/etc/haproxy/haproxy.cfg"]}
  lnd: {image: "lightninglabs/lnd:v0.22.0-beta", command: [--bitcoin.regtest, --bitcoin.node=nochainbackend, "--restlisten=:8080"]}
`;
const oneBackend = `frontend web\n  bind :80\n  default_backend lnd\nbackend lnd\n  server a lnd:8080 socks4 10.0.0.9:1080\n`;
const keepalived = `virtual_server 10.0.0.9 10009 {
  real_server 10.0.0.1 10009 {
  }
}\n`;

for (const [name, files, reason] of [
  ["file", { "lb.cfg": withSocks }, /^lb.cfg:.* lb.cfg was not run: `socks4`/],
  ["ConfigMap", { "a.yaml": embed("ConfigMap", "data", withSocks) }, /lb.cfg was not run: `socks4/],
  ["Secret", { "a.yaml": embed("Secret", "stringData", haproxy) }, /lb.cfg was not run.* a Secret/],
  ["mount", { "compose.yml": compose, "lb.cfg": oneBackend }, /lb.cfg was not run: `socks4`/],
  ["keepalived.conf", { "keepalived.conf": keepalived }, /cannot start keepalived.*--url/],
] as const)
  test(`a proxy in a ${name} that was not run is not judged, and one line says why`, async () => {
    const [problem = "", ...others] = await listProblems(files, withRuns);
    assert.match(problem, reason);
    assert.match(problem, /write "# leaderlab-ignore PROXY011: your reason" above this line$/);
    assert.deepEqual(others, []);
    assert.equal(
      (await checkFolder(files, { ...withRuns, ignore: ["PROXY011"] })).outcome,
      "holds",
    );
  });

test("two ConfigMaps with the same key are two proxies", async () => {
  const manifest = embed("ConfigMap", "data", withSocks).repeat(2);
  assert.equal((await listProblems({ "a.yaml": manifest }, withRuns)).length, 2);
});

const backend = "backendRefs: [{name: lnd, port: 10009}]";
const route = (kind: string, rule = backend) =>
  object(kind, `parentRefs: [{name: lnd}], rules: [{${rule}}]`);
const gateway = (mode: string) =>
  object("Gateway", `listeners: [{name: a, protocol: TLS, tls: {mode: ${mode}}}]`);
const path = "{backend: {service: {name: lnd, port: {number: 8080}}}}";
const ingress = (className: string, annotation = "") =>
  object(
    "Ingress",
    `ingressClassName: ${className}, rules: [{http: {paths: [${path}, ${path}]}}]`,
    `annotations: {${annotation}}`,
  );
const passthrough = 'nginx.ingress.kubernetes.io/ssl-passthrough: "true"';
const tcpRoute = (tls: string, service = "") =>
  object("IngressRouteTCP", `routes: [{services: [{name: lnd, port: 10009, ${service}}]}], ${tls}`);

for (const [name, text] of Object.entries({
  Ingress: ingress("traefik"),
  "Ingress whose controller ignores ssl-passthrough": ingress("kong", passthrough),
  HTTPRoute: route("HTTPRoute"),
  GRPCRoute: route("GRPCRoute"),
  "TCPRoute on a listener that terminates TLS": route("TCPRoute") + gateway("Terminate"),
  "TLSRoute that a policy may select":
    route("TLSRoute") + object("BackendTrafficPolicy", "targetSelectors: [{kind: TLSRoute}]"),
  "IngressRouteTCP that names a host without TLS": object(
    "IngressRouteTCP",
    'routes: [{match: "HostSNI(`a.example`)", services: [{name: lnd, port: 10009}]}]',
  ),
  "IngressRouteTCP that terminates TLS": tcpRoute("tls: {}"),
  "IngressRouteTCP with the PROXY protocol": tcpRoute("", "proxyProtocol: {version: 2}"),
}))
  test(`even with --lint-only, one comment must accept this: ${name}`, async () => {
    const problems = await listProblems({ "a.yaml": text });
    assert.match(problems.join("\n"), /^a.yaml:3:1: \w+ lnd .*--url.*PROXY011.*$/);
    const accepted = text.replace("kind:", "# leaderlab-ignore PROXY011: tested\nkind:");
    assert.equal((await checkFolder({ "a.yaml": accepted })).outcome, "holds");
  });

test("a Gateway in another file can terminate a route's TLS", async () => {
  const files = { "a.yaml": route("TCPRoute"), "gateway.yaml": gateway("Terminate") };
  assert.match((await listProblems(files)).join(), /TCPRoute lnd .*PROXY011/);
});

test("a single node's mounted proxy is not judged if only the project is checked", async () => {
  const readFile = (path: string) => (path.endsWith("lb.cfg") ? oneBackend : undefined);
  const settings = { ...readSettings("checkFile", {}), readFile };
  const { problems } = await checkFile({ file: "compose.yml", text: compose }, settings);
  assert.match(problems.join(), /lb.cfg was not run: pass its file/);
});

test("a proxy in a ConfigMap that cannot be parsed is not judged", async () => {
  const text = embed("ConfigMap", "data", "server { location / { proxy_pass https://lnd:8080; }");
  const files = { "a.yaml": text.replace("lb.cfg", "nginx.conf"), "b.yaml": route("TCPRoute") };
  assert.match((await listProblems(files)).join(), /nginx.conf: .*PROXY011/);
});

for (const text of [
  ingress("nginx", passthrough),
  route("TLSRoute") + gateway("Passthrough"),
  route("TCPRoute"),
  tcpRoute("tls: {passthrough: true}"),
])
  test(`${/kind: (\w+)/.exec(text)?.[1]} passes if it only passes TLS through`, async () => {
    const { outcome, reports } = await checkFolder({ "a.yaml": text }, withRuns);
    assert.deepEqual([outcome, reports[0]?.unrunProxies], ["holds", undefined]);
  });
