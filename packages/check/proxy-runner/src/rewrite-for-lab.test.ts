import assert from "node:assert/strict";
import { test } from "node:test";
import { assertRows } from "@leaderlab/check-model/testing";
import {
  caddyEngine,
  guessProtocol,
  haproxyEngine,
  nginxEngine,
  type ProxyEngine,
} from "@leaderlab/check-proxies";
import { rewriteForLab } from "./rewrite-for-lab.ts";

const hosts = ["n1", "n2"].map((host) => ({ host, grpcPort: 1, restPort: 2 }));

/** Rewrites a file, by default for nodes n1 and n2 (gRPC on 1, REST on 2). The text comes back with single spaces. */
async function rewritten(engine: ProxyEngine, text: string, idleScale = 1, nodes = hosts) {
  let port = 100;
  const config = await rewriteForLab(
    engine,
    { file: "f", text },
    {
      nodes,
      leaderProxy: { host: "gate", grpcPort: 3, restPort: 4, adminPort: 5 },
      certificate: { cert: "CERT", key: "KEY", both: "BOTH" },
      nodeCertificates: "NODES",
      folder: "DIR",
      idleScale,
      freePort: async () => ++port,
    },
  );
  return { ...config, text: words(config.text) };
}
const words = (text: string) => text.replace(/\s+/g, " ").trim();

test("HAProxy's copy listens on this machine, uses the lab's nodes and needs no privileges", async () => {
  const { text, ports } = await rewritten(
    haproxyEngine,
    `global
  user haproxy
  maxconn 9
resolvers dns
  nameserver a 10.0.0.9:53
frontend in
  log global
  bind :443 ssl crt /a.pem ca-file /b.pem verify required
  default_backend lnd
frontend shop
  bind :80
  stats enable
  default_backend web
backend lnd
  http-check connect port 8080
  http-check expect ! string port 1
  server a a:10009 check port 8080 resolvers dns
  server b b:10009 ca-file /c.pem verify required verifyhost b
backend web
  server w w:80
listen lnd_rest
  bind :8080
  server b b:8080
  server a a:8080
`,
  );
  const expected = `global maxconn 9
    frontend in bind 127.0.0.1:101 ssl crt BOTH default_backend lnd
    frontend shop bind 127.0.0.1:102 stats enable default_backend web
    backend lnd http-check connect http-check expect ! string port 1
    server a n1:1 check port 8080
    server b n2:1 ca-file DIR/stand-in-1 verify required verifyhost localhost port 2
    backend web server w 127.0.0.1:1
    listen lnd_rest bind 127.0.0.1:103 server b n2:2 server a n1:2`;
  assert.equal(text, words(expected.replace("8080", "8080 port 2")));
  assert.deepEqual(ports, { grpc: 101, rest: 103 });
});

test("an HAProxy backend without a frontend gets one, and a template becomes the lab's nodes", async () => {
  const front = (name: string, mode: string) =>
    ` frontend for_${name} mode ${mode} default_backend ${name} bind 127.0.0.1:101`;
  const copyOf = async (lines: string) => {
    const { text } = await rewritten(haproxyEngine, lines.replaceAll("; ", "\n "), 600);
    return text;
  };
  await assertRows(copyOf, [
    [
      "backend lnd; server-template s 5 lnd:10009 init-addr none check",
      `backend lnd server s1 n1:1 check server s2 n2:1 check${front("lnd", "tcp")}`,
    ],
    [
      "backend lnd; mode http; timeout server 1m; timeout tunnel 1h; server a a:1; server b a:2; server c a:3",
      `backend lnd mode http timeout server 2000ms timeout tunnel 1h server a n1:2 server b n2:2 server c n1:2${front("lnd", "http")}`,
    ],
    [
      "backend lnd; mode http; timeout server 1; server a a:1 proto h2",
      `backend lnd mode http timeout server 1ms server a n1:1 proto h2${front("lnd", "http")}`,
    ],
    [
      "backend leaderlab; option httpchk /leader; server a a:1 check",
      `backend leaderlab option httpchk /leader server a gate:3 check port 5${front("leaderlab", "tcp")}`,
    ],
  ]);
});

test("a configuration that cannot reach the lab's nodes is refused with the reason", async () => {
  await assert.rejects(rewritten(haproxyEngine, "backend web\n server a a:80"), {
    name: "ProxyError",
    message: /^f: no frontend with a `bind` uses a backend that belongs to lnd/,
  });
  const peers = "backend lnd\n server a a:10009 check port 9735";
  await assert.rejects(rewritten(haproxyEngine, peers), /port for other nodes \(9735\)/);
  await assert.doesNotReject(rewritten(haproxyEngine, peers.replace("9735", "8080")));
});

const head = "user root; daemon off; master_process off; pid DIR/nginx.pid; error_log stderr warn;";
const tls = "ssl_certificate CERT; ssl_certificate_key KEY; proxy_ssl_name localhost;";
const withoutPaths = (text: string) => text.replace(/ \w+_temp_path DIR\/\w+;/g, "");

test("an nginx site becomes a whole configuration, and keeps the path before lnd's", async () => {
  const { text, ports, restPrefix } = await rewritten(
    nginxEngine,
    `upstream lnd { server a:10009; server b:10009; } resolver 10.0.0.9;
server { listen 443 ssl; ssl_certificate /a; location / { grpc_pass grpcs://lnd; } }
server { listen 80; location /api/ { proxy_ssl_name a; proxy_pass https://lnd-1:8080/; } }`,
  );
  const expected = `${head} events {} http { access_log off; ${tls} grpc_ssl_name localhost; upstream lnd { server n1:1; server n2:1; }
    server { listen 127.0.0.1:101 ssl; location / { grpc_pass grpcs://lnd; } }
    server { listen 127.0.0.1:102; location /api/ { proxy_pass "https://n1:2/"; } } }`;
  assert.equal(withoutPaths(text), words(expected));
  assert.deepEqual([ports, restPrefix], [{ grpc: 101, rest: 102 }, "/api"]);
  const prefixOf = async (location: string) =>
    (await rewritten(nginxEngine, `server { listen 1; location ${location} }`)).restPrefix;
  await assertRows(prefixOf, [
    ["/a { proxy_pass https://lnd; }", undefined],
    ["/a { rewrite x y; proxy_pass https://lnd; }", "/a"],
    ["/ { proxy_pass https://lnd/; }", undefined],
    ["~ ^/a { proxy_pass https://lnd/; }", undefined],
  ]);
});

test("an nginx stream carries the protocol that its ports suggest", async () => {
  const stream = (listen: number | string) =>
    rewritten(
      nginxEngine,
      `events {} http {} stream { map $a $b { 1 lnd:1; 2 lnd:2; } server { listen ${listen}; proxy_pass $b; } }`,
    );
  const { text, ports } = await stream(8080);
  assert.deepEqual([ports, (await stream(443)).ports], [{ rest: 101 }, { grpc: 101 }]);
  assert.ok(text.startsWith("include installed-modules.conf;"), text);
  assert.ok(text.includes("stream { map"), text);
  assert.ok((await stream("8080 ssl")).text.includes(`stream { ${tls} map`));
  assert.ok(text.endsWith('proxy_pass "n1:2"; } }'), text);
  const named = (name: string) => guessProtocol({ ports: [80], names: [name], otherwise: "grpc" });
  assert.deepEqual(["api", "api-rpc", "lnd"].map(named), ["rest", "grpc", "grpc"]);
});

test("Caddy's copy has no admin port, and serves TLS where the site did", async () => {
  const own = "admin off auto_https disable_redirects skip_install_trust";
  const copyOf = (text: string) => rewritten(caddyEngine, text.replaceAll("; ", "\n"));
  const check = "health_uri /v1/state; health_port 8080; tls_server_name a";
  const { text } = await copyOf(
    `{; email a@b; grace_period 1s; }; a, b {; log; reverse_proxy h2c://lnd-1 lnd-2 {; ${check}; }; }`,
  );
  const expected = `{ ${own} grace_period 1s } https://:101 { bind 127.0.0.1 tls CERT KEY
    reverse_proxy h2c://n1:1 n2:1 { health_uri /v1/state health_port 2 tls_server_name localhost } }`;
  assert.equal(text, words(expected));
  const plain = `{ ${own} } http://:101 bind 127.0.0.1 reverse_proxy`;
  await assertRows(
    async (lines: string) => (await copyOf(`:81; reverse_proxy ${lines}`)).text,
    [
      ["{; dynamic a lnd 8080; }", `${plain} { to n1:2 n2:2 }`],
      [
        "leaderlab {; health_uri /ready; health_port 1; }",
        `${plain} gate:4 { health_uri /ready health_port 5 }`,
      ],
      [
        "lnd {; transport http {; versions 2; }; }",
        `${plain} n1:1 { transport http { versions 2 } }`,
      ],
      [
        "lnd {; transport http {; versions 1.1 2; }; }",
        `${plain} n1:2 { transport http { versions 1.1 2 } }`,
      ],
    ],
  );
  const isTls = async (site: string) =>
    (await copyOf(`${site}; reverse_proxy lnd`)).text.includes("https:");
  await assertRows(isTls, [
    ["http://a", false],
    ["https://:81", true],
    [":81; tls internal", true],
    [":443", true],
    ["a:80", false],
    ["a:81", true],
  ]);
});

test("nodes that share a host are each checked on their own port", async () => {
  const nodes = [1, 2].map((index) => ({ host: "h", grpcPort: 10 + index, restPort: 20 + index }));
  const listServers = async (lines: string) => {
    const config = `backend lnd; ${lines}`.replaceAll("; ", "\n ");
    const { text } = await rewritten(haproxyEngine, config, 1, nodes);
    return text.replace(/^backend lnd | frontend .*/g, "");
  };
  await assertRows(listServers, [
    [
      "http-check connect port 8080 ssl; server a a:10009 check; server b b:10009 check",
      "http-check connect ssl server a h:11 check port 21 server b h:12 check port 22",
    ],
    [
      "http-check connect default port 8080; server a a:10009 ssl",
      "http-check connect default server a h:11 ssl check-ssl port 21",
    ],
    [
      "server-template s 2 lnd:10009 check port 8080",
      "server s1 h:11 check port 8080 port 21 server s2 h:12 check port 8080 port 22",
    ],
    [
      "server a a:10009 port 8080; server b b:10009",
      "server a h:11 port 8080 port 21 server b h:12",
    ],
  ]);
  const twoPorts =
    "backend lnd\n http-check connect\n http-check connect port 8080\n server a a:10009";
  assert.equal(haproxyEngine.needsSharedPorts?.({ file: "f", text: twoPorts }), true);
  const mail = "backend mail\n  tcp-check connect\n  tcp-check connect port 143\n  server m m:25\n";
  assert.equal(haproxyEngine.needsSharedPorts?.({ file: "f", text: mail }), false);
  assert.match(
    (await rewritten(haproxyEngine, twoPorts)).text,
    /connect port 2 server a n1:1 front/,
  );
  const onlyPort = await rewritten(
    caddyEngine,
    ":81\nreverse_proxy lnd:8080 {\nhealth_port 8080\n}",
  );
  assert.ok(onlyPort.text.endsWith("{ health_uri / }"), onlyPort.text);
  const caddyfile = (port: number) =>
    `:81\nreverse_proxy lnd-1:${port} lnd-2:${port} {\nhealth_uri /v1/state\nhealth_port 8080\n}`;
  const { text } = await rewritten(caddyEngine, caddyfile(8080), 1, nodes);
  assert.ok(text.endsWith("reverse_proxy h:21 h:22 { health_uri /v1/state }"), text);
  const needsSharedPorts = (port: number) =>
    caddyEngine.needsSharedPorts?.({ file: "f", text: caddyfile(port) });
  assert.deepEqual([8080, 10_009].map(needsSharedPorts), [false, true]);
});

test("Caddy's copy trusts the lab's nodes in place of all the files that it names", async () => {
  for (const trust of ["tls_trusted_ca_certs /1 /2", "tls_trust_pool file /1 /2"]) {
    const site = `:81\nreverse_proxy lnd-1:8080 lnd-2:8080 {\ntransport http {\n${trust}\n}\n}`;
    const { text } = await rewritten(caddyEngine, site);
    assert.match(text, /transport http \{ tls_trusted_ca_certs NODES \}/, trust);
  }
});

test("no path of the proxy's own machine is left in the copy, whichever directive names it", async () => {
  const configs = [
    [
      nginxEngine,
      `future_directive /own/a; proxy_cache_path /own keys_zone=a:1m; map $a $b { include /own/b; default /v1; }
       server { root ../own; location /v1 { alias $own; proxy_ssl_certificate own.pem; proxy_pass https://lnd; } }`,
      "empty folder empty folder folder certificate",
    ],
    [
      haproxyEngine,
      `global\n future-keyword /own/a\nlisten lnd\n bind :1\n errorfile 503 own/503.http
       acl a path_beg /v1 -f own.lst\n http-request set-header a %[src,map_ip(/own/m)]
       server-template s 2 lnd:8080 ssl ca-file "\${own}"`,
      "empty empty empty empty certificate",
    ],
    [
      caddyEngine,
      `:81 {\nfuture_directive /own/a\nroot /own\nreverse_proxy /v1/* lnd {\ntransport http {\ntls_client_auth own.crt /own/key\n}\n}\n}`,
      "empty folder certificate certificate",
    ],
  ] as const;
  for (const [engine, config, kinds] of configs) {
    const { text, standIns = [] } = await rewritten(engine, config);
    assert.doesNotMatch(text, /\bown\b/);
    assert.match(text, / \/v1/);
    assert.equal(standIns.map(({ kind }) => kind).join(" "), kinds, text);
  }
});

test("the copy admits the lab's clients, but keeps the rules about paths", async () => {
  const nginx = await rewritten(
    nginxEngine,
    "server { location /a { deny all; } location / { allow 10.0.0.1; deny all; limit_req zone=a; proxy_pass https://lnd; } }",
  );
  assert.match(nginx.text, /\/a \{ deny all; \} location \/ \{ allow 10\.0\.0\.1; proxy_pass/);
  const haproxy = await rewritten(
    haproxyEngine,
    "listen lnd\n bind :1\n acl office src 10.0.0.1\n http-request deny if !office\n http-request deny if { path /a }\n server a a:8080",
  );
  assert.deepEqual(haproxy.text.match(/deny if \S+/g), ["deny if {"]);
});
