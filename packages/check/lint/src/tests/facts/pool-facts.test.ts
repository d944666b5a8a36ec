import assert from "node:assert/strict";
import { test } from "node:test";
import { assertRows } from "@leaderlab/check-model/testing";
import { judgeFile } from "../../analysis/judge-file.ts";

/** What is found in a file for nodes that speak TLS, in the order of the report: `error PROXY007`. */
async function foundIn(file: string, text: string): Promise<readonly string[]> {
  const { findings } = await judgeFile(
    { file, text },
    { contract: "serving", restApi: { hasTls: true, ports: [8080] } },
  );
  return findings.map(({ severity, rule }) => `${severity} ${rule}`);
}

const haproxy = (check: string, server: string, port = 10_009) => `defaults
    mode tcp
    timeout tunnel 24h
backend lnd_grpc
    ${check.replaceAll("\n", "\n    ")}
    default-server on-marked-down shutdown-sessions ${server}
    server lnd-1 10.0.0.1:${port}
    server lnd-2 10.0.0.2:${port}
`;
const state = "option httpchk GET /v1/state\nhttp-check expect";
const leads = `${state} string '"state":"SERVER_ACTIVE"'`;
const tls = "check-ssl verify none";

test("a health check is sent to a node as the proxy sends it", async () => {
  const found = (check: string, server: string) => foundIn("haproxy.cfg", haproxy(check, server));
  assert.deepEqual(await found(leads, `check ${tls} port 8080`), []);
  assert.deepEqual(
    await found(leads, "check port 8080"),
    ["error PROXY007"],
    "plain HTTP gets 400",
  );
  assert.deepEqual(await found(leads, "check check-ssl port 8080"), ["error PROXY007"], "no CA");
  assert.deepEqual(await found(leads, `check ${tls}`), ["error PROXY007"], "HTTP to gRPC's port");
  assert.deepEqual(
    await found(`${leads}\nhttp-check connect port 8080 ssl`, "check verify none"),
    [],
  );
  const lf = `${state} string-lf '"state":"SERVER_ACTIVE"'`;
  assert.deepEqual(await found(lf, `check ${tls} port 8080`), []);
  const status = `${state} status 200`;
  assert.deepEqual(await found(status, `check ${tls} port 8080`), ["error PROXY001"]);
  const info = "option httpchk GET /v1/getinfo\nhttp-check expect string version";
  assert.deepEqual((await found(info, `check ${tls} port 8080`))[0], "error PROBE010");
  const health = `option httpchk GET /health`;
  assert.ok((await found(health, `check ${tls} port 8080`)).includes("error PROXY006"));
  assert.deepEqual(await found("option httpchk GET /ready", "check port 9110"), []);
});

test("port 10009 is proof of lnd, but 8080 or a path that begins with /v1/ is not", async () => {
  const judged = async (text: string) =>
    (await judgeFile({ file: "haproxy.cfg", text }, { contract: "serving" })).judged;
  const unnamed = haproxy("option httpchk GET /v1/status", "check").replaceAll("lnd", "app");
  assert.equal(await judged(unnamed), 1);
  const other = unnamed.replaceAll("10009", "8080");
  assert.equal(await judged(other), 0);
  assert.equal(await judged(other.replaceAll("app-", "lndhub-")), 0);
  assert.equal(await judged(other.replaceAll("app-", "lnd-exporter-")), 0);
  assert.equal(await judged(`# gRPC of our lnd cluster\n${other}`), 1);
  assert.equal(await judged(other.replace("/v1/status", "/v1/state")), 1);
  assert.equal(await judged(other.replace("check\n", "check ca-file /etc/lnd/tls.cert\n")), 1);
  const beside = `${haproxy(leads, "check")}backend app\n    server a 10.9.9.9:8080 check\n`;
  assert.equal(await judged(beside), 1);
});

test("requests without TLS never reach lnd", async () => {
  const nginx = (pass: string) =>
    foundIn(
      "nginx.conf",
      `http { server { listen 80; proxy_read_timeout 1d; grpc_read_timeout 1d;
      proxy_buffering off; client_body_timeout 1d; client_max_body_size 0;
      location /lnd/ { ${pass}; } } }`,
    );
  assert.deepEqual(await nginx("proxy_pass https://lnd:8080/"), []);
  assert.deepEqual(await nginx("proxy_pass http://lnd:8080/"), ["error PROXY007"]);
  assert.deepEqual(await nginx("grpc_pass grpc://127.0.0.1:10009"), ["error PROXY007"]);
  assert.deepEqual(await nginx("grpc_pass grpcs://127.0.0.1:10009"), []);
  assert.deepEqual(await nginx("proxy_pass http://lndhub:3000/"), []);
  const caddy = (upstream: string) => foundIn("Caddyfile", `lnd.example.com {\n${upstream}\n}\n`);
  assert.deepEqual(await caddy("reverse_proxy https://lnd:8080"), ["error PROXY007"]);
  const trusted = "{\ntransport http {\ntls_trust_pool file /lnd/tls.cert\n}\n}";
  assert.deepEqual(await caddy(`reverse_proxy https://lnd:8080 ${trusted}`), []);
});

test("Traefik's labels get the findings of the same service in a file", async () => {
  const file = `tcp:
  services:
    lnd:
      loadBalancer:
        healthCheck: {interval: 2s}
        servers: [{address: "lnd-1:10009"}, {address: "lnd-2:10009"}]
`;
  const service = (name: string) => `  ${name}:
    image: lightninglabs/lnd:v0.18.5-beta
    labels:
    - traefik.tcp.services.lnd.loadbalancer.server.port=10009
    - traefik.tcp.services.lnd.loadbalancer.healthcheck.interval=2s
`;
  const labels = `services:\n${service("lnd-1")}${service("lnd-2")}`;
  const rules = ["error PROXY001", "note PROXY003"];
  assert.deepEqual(await foundIn("dynamic.yaml", file), rules);
  assert.deepEqual(await foundIn("compose.yaml", labels), rules);
});

test("nginx Plus' checks of a stream look at what match expects", async () => {
  const stream = (ssl: string) => `stream {
  match leader { send "GET /v1/state HTTP/1.0\\r\\n\\r\\n"; expect ~ "SERVER_ACTIVE"; }
  upstream lnd { zone lnd 64k; server 10.0.0.1:8080; server 10.0.0.2:8080; }
  server { listen 8080; proxy_pass lnd; proxy_timeout 24h; proxy_session_drop on; ${ssl} health_check match=leader; }
}
`;
  assert.deepEqual(await foundIn("nginx.conf", stream("proxy_ssl on;")), []);
  assert.deepEqual(await foundIn("nginx.conf", stream("")), ["error PROXY007"]);
});

test("a standby opens its ports for clients, but not the one for other nodes", async () => {
  const found = (server: string) => foundIn("haproxy.cfg", haproxy("option tcp-check", server));
  assert.deepEqual(await found("check"), ["error PROXY001"]);
  assert.deepEqual(await found("check port 9735"), []);
});

test("the server that HAProxy takes longest to mark down decides the detection time", async () => {
  const text = haproxy(leads, `check ${tls} port 8080`);
  for (const options of ["inter 30s", "fall 30"]) {
    const slow = text.replace("10.0.0.2:10009", `10.0.0.2:10009 ${options}`);
    const { findings } = await judgeFile(
      { file: "haproxy.cfg", text: slow },
      { contract: "serving" },
    );
    const found = findings.map(({ rule, position }) => `${rule} in line ${position?.line}`);
    assert.deepEqual(found, ["PROXY002 in line 9"]);
  }
});

test("a finding about a pool names what lnd answered, or the times that do not fit", async () => {
  const said = async ([check = "", server = ""]: string[]) => {
    const text = haproxy(check, server);
    const { findings, unjudged = [] } = await judgeFile(
      { file: "haproxy.cfg", text },
      { contract: "serving", restApi: { hasTls: true, ports: [8080] } },
    );
    return [...findings, ...unjudged]
      .map(({ message }) => message.replace(": every server is down", ""))
      .join("\n");
  };
  const rest = `check ${tls} port 8080`;
  await assertRows(said, [
    [[leads, `check ${tls}`], "the check sends HTTP requests to lnd's gRPC port"],
    [
      [leads, "check port 8080"],
      "the check uses plain HTTP, and lnd returns 400 (Client sent an HTTP request to an HTTPS server.)",
    ],
    [
      [leads, "check check-ssl port 8080"],
      "the check trusts only public CAs, and lnd's certificate is self-signed",
    ],
    [
      [leads.replace("GET /v1/state", ""), rest],
      "the check requests OPTIONS /, for which lnd returns 404",
    ],
    [
      [`${state} status 200`, rest],
      "only the HTTP status is checked, and a standby returns 200 too",
    ],
    [[`${state} string state`, rest], "state also matches a standby's response (WAITING_TO_START)"],
    [[`${state} string ACTIVE`, rest], "ACTIVE also matches in RPC_ACTIVE, before lnd serves"],
    [[`${state} status 204`, rest], "the status does not match lnd's response in any state"],
    [
      [`${state} rstring (`, rest],
      "backend lnd_grpc: its health check cannot be evaluated (Invalid regular expression: /(/: Unterminated group); simplify the pattern",
    ],
    [
      ["option httpchk GET /up", "check port 81"],
      "backend lnd_grpc asks another program for /up, so leader detection cannot be verified: check a copy whose health check expects SERVER_ACTIVE from GET /v1/state",
    ],
    [["option httpchk GET /leader", "check port 81"], ""],
    [[leads, `${rest} inter 30s fall 1`], ""],
    [
      [leads, `${rest} inter 30060 fall 1`],
      "a dead server is removed after 60.1 s (1 × (interval 30.06 s + timeout 30.06 s)), but the next one may lead after 60 s (session TTL 90 s less a keep-alive)",
    ],
  ]);
});

test("a proxy's nodes are counted, unless leaderlab proxy finds them", async () => {
  const counted = async (servers: string) => {
    const text = servers.replace(/\S+ ?/g, "backend lnd\n server s $&\n");
    const { nodes, notices } = await judgeFile(
      { file: "haproxy.cfg", text },
      { contract: "serving" },
    );
    return [nodes, notices.length];
  };
  assert.deepEqual(
    [await counted("a:1 b:1"), await counted("leaderlab:1")],
    [
      [1, 1],
      [undefined, 0],
    ],
  );
});

test("the spare slots of a server-template are not nodes", async () => {
  const template = "backend lnd_rest\n server-template s 5 lnd:8080\n";
  const list = "backend lnd_grpc\n server a a:10009\n server b b:10009\n";
  const count = async (text: string) =>
    (await judgeFile({ file: "haproxy.cfg", text }, { contract: "serving" })).nodes;
  assert.deepEqual([await count(template + list), await count(template)], [2, 5]);
});
