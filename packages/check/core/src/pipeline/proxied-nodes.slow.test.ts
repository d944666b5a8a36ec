import assert from "node:assert/strict";
import { test } from "node:test";
import { readSettings } from "@leaderlab/check-lint";
import { applyTextEdits, soundCompose, type TextEdit } from "@leaderlab/check-lint/testing";
import { checkSources } from "../testing/check-sources.ts";

const mountPaths = {
  "haproxy.cfg": ["haproxy", "/usr/local/etc/haproxy"],
  "nginx.conf": ["nginx", "/etc/nginx"],
  "envoy.yaml": ["envoyproxy/envoy", "/etc/envoy"],
  Caddyfile: ["caddy", "/etc/caddy"],
  "traefik.yaml": ["traefik", "/etc/traefik"],
} as const;

/** Checks a compose cluster behind a proxy. Throws if that proxy is about to be started. */
async function check(
  file: keyof typeof mountPaths,
  config: string,
  cluster: string,
  isLintOnly = true,
) {
  const [image, folder] = mountPaths[file];
  const command =
    image === "traefik" ? `, command: [--providers.file.filename=${folder}/${file}]` : "";
  const proxy = `  proxy: {image: ${image}, volumes: ["./${file}:${folder}/${file}"]${command}}\n`;
  const files = new Map([
    ["compose.yaml", cluster + proxy],
    [file, config],
  ]);
  const reports = await checkSources(
    [...files].map(([name, text]) => ({ file: name, text, isInFolder: true })),
    {
      ...readSettings("checkPaths", { isLintOnly, hasNoFixes: true }),
      onRun: (commands) => assert.deepEqual(commands, []),
    },
    () => (path) => files.get(path.replace(/^\.\//, "")),
  );
  return {
    findings: reports
      .flatMap(({ findings }) => findings)
      .filter(({ severity }) => severity !== "note")
      .map(({ rule, message }) => `${rule}: ${message}`),
    notices: reports.flatMap(({ notices }) => notices.map(({ message }) => message)),
    problems: reports.flatMap(({ problems }) => problems),
  };
}

const servers = (render: (host: string) => string) => ["lnd1", "lnd2", "lnd3"].map(render).join("");
const haproxy = (options: string, rules = "") => `defaults
  timeout tunnel 24h
listen lnd_rpc
  bind :10009
${rules}  default-server on-marked-down shutdown-sessions
${servers((host) => `  server ${host} ${host}:10009 check ${options.replace("HOST", host)}\n`)}`;
const withFlags = (flags: string) =>
  soundCompose.replaceAll("--bitcoin.signet", `--bitcoin.signet ${flags}`);

test("a TCP check of the nodes' own peer port finds the leader, and the proxy is not started", async () => {
  const peers = `listen lnd_gossip\n  bind :19735\n${servers((host) => `  server ${host} ${host}:19735 check\n`)}`;
  const config = haproxy("port 19735") + peers;
  const { findings, problems } = await check(
    "haproxy.cfg",
    config,
    withFlags("--listen=:19735"),
    false,
  );
  assert.deepEqual(findings, []);
  assert.match(problems.join("\n"), /^.*haproxy\.cfg was not run: .* peer port.*$/);
});

test("each server is checked at the peer port of its own node", async () => {
  const own: TextEdit = ["--cluster.id=lnd2", "--cluster.id=lnd2 --listen=:9736"];
  const cluster = applyTextEdits(soundCompose, [own]);
  const config = haproxy("port 9735");
  assert.deepEqual((await check("haproxy.cfg", config, cluster)).findings, [
    "ROUTE001: health checks go to port 9735 of lnd2, but lnd accepts peers on port 9736",
  ]);
  const fitted = applyTextEdits(config, [
    ["lnd2:10009 check port 9735", "lnd2:10009 check port 9736"],
  ]);
  assert.deepEqual((await check("haproxy.cfg", fitted, cluster)).findings, []);
});

for (const flag of ["--nolisten", "--listen=localhost"]) {
  test(`a TCP check of the peer port fails with ${flag}`, async () => {
    const { findings } = await check("haproxy.cfg", haproxy("port 9735"), withFlags(flag));
    assert.match(findings[0] ?? "", /^ROUTE001: health checks go to port 9735 of lnd1, but lnd/);
  });
}

const nginx = (verify: string) => `http {
  upstream lnd { ${servers((host) => `server ${host}:10009; `)}}
  server { listen 10009 ssl; grpc_ssl_verify ${verify}; location / { grpc_pass grpcs://lnd; } }
}`;
const envoy = (context: string) => `static_resources:
  clusters:
  - name: lnd
    type: STRICT_DNS
    transport_socket: {name: tls, typed_config: {common_tls_context: {${context}}}}
    load_assignment: {endpoints: [{lb_endpoints: [${servers((host) => `{endpoint: {address: {socket_address: {address: ${host}, port_value: 10009}}}}, `)}]}]}
`;
const caddy = (option: string) =>
  `:10009 {\n reverse_proxy ${servers((host) => `https://${host}:10009 `)}{\n  transport http {\n   ${option}\n  }\n }\n}\n`;
const traefik = (option: string) => `http:
  serversTransports: {lnd: {${option}}}
  services:
    lnd: {loadBalancer: {serversTransport: lnd, servers: [${servers((host) => `{url: "https://${host}:10009"}, `)}]}}
`;
const verifying = [
  ["haproxy.cfg", haproxy("ssl ca-file /lnd.cert"), haproxy("ssl verify none ca-file /lnd.cert")],
  ["haproxy.cfg", haproxy("ssl verify required ca-file /a"), haproxy("ssl ca-file /HOST.cert")],
  ["nginx.conf", nginx("on"), nginx("off")],
  ["envoy.yaml", envoy("validation_context: {trusted_ca: {filename: /lnd.cert}}"), envoy("")],
  ["Caddyfile", caddy("tls_trust_pool file /lnd.cert"), caddy("tls_insecure_skip_verify")],
  ["traefik.yaml", traefik("rootCAs: [/lnd.cert]"), traefik("insecureSkipVerify: true")],
  ["traefik.yaml", traefik("rootCAs: [/1.cert]"), traefik("rootCAs: [/1.cert, /2.cert, /3.cert]")],
  ["Caddyfile", caddy("tls_trusted_ca_certs /1"), caddy("tls_trusted_ca_certs /1 /2 /3")],
  ["Caddyfile", caddy("tls_trust_pool file /1"), caddy("tls_trust_pool file /1 /2 /3")],
] as const;
for (const [index, [file, strict, lax]] of verifying.entries()) {
  test(`a certificate for each node fails only if the proxy verifies them all alike: ${file} (${index})`, async () => {
    const cluster = soundCompose.replace(/"\.\/tls:\/tls:ro", | --tls\w+path=\S+/g, "");
    const find = async (config: string) =>
      (await check(file, config, cluster)).findings.filter((item) => item.startsWith("ROUTE006"));
    assert.match((await find(strict)).join(), /each node generates its own .* the proxy/);
    assert.deepEqual(await find(lax), []);
  });
}

test("a proxy may verify certificates that were issued for each node, but not one stray certificate", async () => {
  const find = async (...folders: readonly string[]) => {
    const edits = folders.map((folder): TextEdit => ["./tls:/tls", `./${folder}:/tls`]);
    const config = haproxy("ssl verify required ca-file /ca.pem");
    const { findings } = await check("haproxy.cfg", config, applyTextEdits(soundCompose, edits));
    return findings.filter((item) => item.startsWith("ROUTE006"));
  };
  assert.deepEqual(await find("tls1", "tls2", "tls3"), []);
  assert.match((await find("old")).join(), /lnd1 .*old/);
});

test("a proxy that forwards to a unit's leaderlab proxy is not run against the nodes, whatever its comments say", async () => {
  const files = {
    "leader-proxy.service":
      "[Service]\nExecStart=/usr/bin/leaderlab proxy --node a=10.0.0.1 --node b=10.0.0.2\nRestart=always\n",
    "nginx.conf": `# leader-proxy.service finds the leader of lnd.
upstream lnd { server 127.0.0.1:11009; }
server {
  listen 10009 http2;
  location / { grpc_pass grpcs://lnd; grpc_read_timeout 7d; grpc_send_timeout 7d; }
}
`,
  };
  const sources = Object.entries(files).map(([file, text]) => ({ file, text, isInFolder: true }));
  const reports = await checkSources(sources, {
    ...readSettings("checkPaths", { hasNoFixes: true }),
    onRun: () => assert.fail("nginx was started"),
  });
  assert.match(JSON.stringify(reports), /put leaderlab in the backend's name/);
});
