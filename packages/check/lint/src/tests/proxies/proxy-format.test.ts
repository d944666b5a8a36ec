import assert from "node:assert/strict";
import { test } from "node:test";
import type { SourceText } from "@leaderlab/check-model";
import { type ProxiedPool, type YamlNode, yamlRoots } from "@leaderlab/check-model";
import { assertRows } from "@leaderlab/check-model/testing";
import {
  caddy,
  envoy,
  type ProxyFormat,
  proxyKind,
  readKubernetesPools,
  readLabelPools,
  traefik,
  virtualServers,
} from "@leaderlab/check-proxies";
import { poolFacts } from "../../testing/pool-facts.ts";
import { catchSourceError, getTextAt } from "../../testing/source-ranges.ts";

/** `SERVERS|CHECK|TRANSPORT|TIME TO REMOVE A SERVER|IDLE LIMITS` */
const summary = ({ servers, check, pool, limits }: ReturnType<typeof poolFacts>) =>
  [servers, check, pool.transport, pool.detectMs, limits].join("|");
const inYaml = (
  poolsOf: (root: YamlNode) => readonly ProxiedPool[],
): Pick<ProxyFormat, "read"> => ({
  read: (source) => ({ pools: yamlRoots(source).flatMap(poolsOf) }),
});

/** A Caddyfile without braces around its site, with `; ` for its line ends. */
const site = (lines: string) =>
  poolFacts(caddy, `lnd\nreverse_proxy ${lines.replaceAll("; ", "\n")}`);

test("Caddy's reverse_proxy has its upstreams, its checks and Caddy's defaults", async () => {
  await assertRows(
    (lines: string) => summary(site(lines)),
    [
      ["/v1/* a:1 {; to b; }", "a:1 b:undefined|none|plain||"],
      ["https://a:1 {; max_fails 1; }", "a:1|passive|public-tls||"],
      [
        "{; dynamic a lnd 81; dynamic srv; health_port 82; }",
        "lnd:81 lnd:81|GET / plain :82|plain||",
      ],
      [
        "a:1 {; health_uri /a?b; health_status 2xx; health_body A; }",
        "a:1|GET /a plain /A/ 200 204 299|plain|35000|",
      ],
      [
        "a:1 {; health_path /a; health_method HEAD; health_interval 2; health_timeout 1s; health_fails 3; health_headers {; Macaroon 0; }; }",
        "a:1|HEAD /a plain macaroon|plain|7000|",
      ],
      [
        "a:1 {; transport http {; tls_trust_pool c; read_timeout 5s; write_timeout {$T}; }; }",
        "a:1|none|tls||read_timeout 5000",
      ],
      [
        "a:1 {; stream_timeout 1m; transport http {; tls_timeout 1s; }; }",
        "a:1|none|plain||stream_timeout 60000",
      ],
    ],
  );
  const text =
    "{\nservers {\ntimeouts {\nwrite 9s\n}\n}\n}\nimport sites\nlnd {\nimport more\nreverse_proxy a\n}";
  const { limits, pool } = poolFacts(caddy, text);
  assert.deepEqual([limits, pool.subject], ["write 9000", "site lnd, reverse_proxy"]);
  assert.deepEqual([pool.cutsSessions, pool.idleLimits[0]?.passesPings], [false, false]);
  const { notices } = proxyKind(caddy).read({ file: "f", text }, {});
  assert.deepEqual(
    notices.map(({ position }) => getTextAt(text, position)),
    ["import more", "import sites"],
  );
  assert.equal(site("a b {; to c; }").checkedAt, "reverse_proxy a b");
  const endless = caddy.read({ file: "f", text: "(a) {\nimport a\n}\nlnd {\nimport a\n}" });
  assert.equal(endless.notices.length, 1);
});

test("Caddy's JSON has times in nanoseconds, and gets advice instead of edits", () => {
  const handler = {
    ...{ handler: "reverse_proxy", upstreams: [{ dial: "a:1" }] },
    transport: { tls: { insecure_skip_verify: false }, read_timeout: 1_000_000 },
    health_checks: { active: { uri: "/a", port: 81, expect_body: "A" } },
  };
  const text = JSON.stringify({ routes: [{ match: [{ host: ["lnd"] }], handle: [handler] }] });
  const facts = poolFacts(caddy, text);
  assert.equal(summary(facts), "a:1|GET /a public-tls :81 /A/|public-tls|35000|read_timeout 1");
  assert.deepEqual(
    [facts.pool.subject, facts.fixed("PROXY006")],
    ["site lnd, reverse_proxy", text],
  );
});

test("a fix of a Caddyfile adds what is missing to the block that takes it", async () => {
  const fixed = ([rule, lines]: readonly [keyof ProxiedPool["fixes"], string]) =>
    site(lines).fixed(rule).replace(/\n\t*/g, "; ").slice("lnd; reverse_proxy ".length);
  const body = 'health_body `"state":"SERVER_ACTIVE"`';
  await assertRows(fixed, [
    [["PROXY001", "a {; health_uri /v1/state; }"], `a {; health_uri /v1/state; ${body}; }`],
    [["PROXY001", "a {; health_body A; }"], `a {; ${body}; }`],
    [["PROXY001", "a {; health_uri /a; }"], "a {; health_uri /a; }"],
    [["PROXY002", "a {; health_interval 1m; }"], "a {; health_interval 2s; }"],
    [["PROXY004", "a {; stream_timeout 1m; }"], "a {; stream_timeout 24h; }"],
    [["PROXY006", "a {; health_uri /a; }"], "a {; health_uri /v1/state; }"],
  ]);
});

/** An Envoy cluster with these further fields, behind a filter if one is given. */
function cluster(fields: string, filter = "") {
  const endpoint =
    "address: {socket_address: {address: a, port_value: 10009}}, health_check_config: {port_value: 1}";
  const text = `static_resources:
  listeners: [{filter_chains: [{${filter}}]}]
  clusters:
  - name: lnd
    load_assignment: {endpoints: [{lb_endpoints: [{endpoint: {${endpoint}}}]}]}
    ${fields}`;
  return { ...poolFacts(envoy, text), text };
}
const filterOf = (type: string, fields: string) =>
  `filters: [{typed_config: {"@type": a.${type}, ${fields}}}]`;
const routed = (route: string, fields = "") =>
  filterOf(
    "HttpConnectionManager",
    `route_config: {virtual_hosts: [{routes: [{route: {${route}}}]}]}, ${fields}`,
  );

test("an Envoy cluster has its checks, and the timeouts of what leads to it", async () => {
  const tcp = filterOf("TcpProxy", "cluster: lnd");
  const macaroon = "request_headers_to_add: [{header: {key: macaroon}}]";
  await assertRows(
    ([fields = "", filter]: string[]) => summary(cluster(fields, filter)).slice(8),
    [
      [["outlier_detection: {}", tcp], "passive|||idle_timeout 3600000 pings"],
      [["", `transport_socket: {}, ${tcp}`], "none|plain||idle_timeout 3600000 pings"],
      [["", routed("cluster: other")], "none|||"],
      [["", routed("cluster: lnd")], "none|plain||timeout 15000, stream_idle_timeout 300000"],
      [
        [
          "tls_context: {}",
          routed("weighted_clusters: {clusters: [{name: lnd}]}, timeout: 0s, idle_timeout: 2s"),
        ],
        "none|tls||timeout 0, idle_timeout 2000",
      ],
      [
        ["", routed("cluster: lnd", "stream_idle_timeout: 1s")],
        "none|plain||timeout 15000, stream_idle_timeout 1000",
      ],
      [["health_checks: [{grpc_health_check: {}, interval: 1s}]"], "grpc|||"],
      [["health_checks: [{interval: 1s, timeout: 2s}]"], "tcp :1||6000|"],
      [["health_checks: [{interval: 1s, timeout: 2s, unhealthy_threshold: 0}]"], "tcp :1||6000|"],
      [
        [`health_checks: [{http_health_check: {path: "/a?b", ${macaroon}}}]`],
        "GET /a plain :1 macaroon|||",
      ],
      [
        [
          "transport_socket_matches: []\n    health_checks: [{}, {http_health_check: {receive: [{text: '41'}, {binary: Qg==}]}}]",
        ],
        "GET / plain :1 A B|||",
      ],
    ],
  );
});

test("a fix of Envoy adds fields under the cluster's name, and replaces wrong values", () => {
  const checked = cluster("health_checks: [{http_health_check: {method: HEAD, path: /a}}]");
  const panic = "common_lb_config: { healthy_panic_threshold: { value: 0 } }";
  const closing = "close_connections_on_host_health_failure";
  assert.equal(checked.fixed("PROXY001"), checked.text.replace("lnd\n", `lnd\n    ${panic}\n`));
  assert.equal(
    checked.fixed("PROXY003"),
    checked.text.replace("lnd\n", `lnd\n    ${closing}: true\n`),
  );
  assert.equal(checked.fixed("PROXY005"), checked.text.replace("HEAD", "GET"));
  assert.equal(checked.fixed("PROXY006"), checked.text.replace("/a", "/v1/state"));
  const open = cluster(`${closing}: false`);
  assert.equal(open.fixed("PROXY003"), open.text.replace("false", "true"));
  assert.deepEqual([open.fixed("PROXY001"), open.pool.leak], [open.text, undefined]);
  const own = cluster("common_lb_config: {}\n    health_checks: [{}]");
  assert.equal(own.fixed("PROXY001"), own.text);
  const line = "static_resources: {clusters: [{name: lnd, type: STATIC}]}";
  assert.equal(poolFacts(envoy, line).fixed("PROXY003"), line);
});

test("a Traefik service connects as its URLs and its transport say", async () => {
  const service = ([protocol, balancer, connection = "{}"]: string[]) =>
    poolFacts(
      traefik,
      `${protocol}: {serversTransports: {t: ${connection}}, services: {s: {loadbalancer: {${balancer}}}}}`,
    );
  const secure = "servers: [{url: 'https://a:1'}], serversTransport: t@file";
  await assertRows(
    (row: string[]) => summary(service(row)),
    [
      [
        ["http", "servers: [{url: 'http://a'}, {}], healthCheck: {}"],
        "a:undefined|GET / plain|plain|35000|",
      ],
      [
        ["http", `${secure}, healthCheck: {mode: grpc, interval: 1s, timeout: 2s}`],
        "a:1|grpc|public-tls|3000|",
      ],
      [["http", secure, "{insecureskipverify: true}"], "a:1|none|tls||"],
      [["http", "servers: [{url: 'https://a:1'}]"], "a:1|none|tls||"],
      [
        [
          "http",
          `${secure}, healthCheck: {scheme: http, port: 1, method: HEAD, path: "/a?b", headers: {Macaroon: a}}`,
          "{rootCAs: []}",
        ],
        "a:1|HEAD /a plain :1 macaroon|tls|35000|",
      ],
      [["http", "healthCheck: {scheme: https, headers: {A: b}}"], "|GET / tls|plain|35000|"],
      [["tcp", "servers: [{address: 'a:1'}], healthCheck: {}"], "a:1|tcp||35000|"],
      [
        [
          "tcp",
          "servers: [{address: 'a:1', tls: true}], serversTransport: t",
          "{tls: {rootCAs: []}}",
        ],
        "a:1|none|tls||",
      ],
    ],
  );
  assert.match(
    service(["http", "healthCheck: {headers: {macaroon: a}, path: /a}"]).fixed("PROXY006"),
    /path: "\/v1\/getinfo"}/,
  );
  const read = (text: string) => traefik.read({ file: "f", text });
  assert.match(catchSourceError("entryPoints: {}", read) ?? "", /static configuration/);
  assert.equal(catchSourceError("entryPoints: {}\ntcp: {routers: {}}", read), undefined);
  const routers = "routers: {r: {service: s@file, rule: A}, q: {service: t, rule: B}}";
  const [pool] = read(
    `tcp: {${routers}, services: {s: {loadBalancer: {}}, u: {failover: {service: u}}}}`,
  ).pools;
  assert.equal(pool?.ownText, "r A");
});

test("Traefik's labels make one server of each container, checked by its healthcheck", async () => {
  const label = (protocol: string, option: string) =>
    `traefik.${protocol}.services.s.loadbalancer.${option}`;
  const labelled = (services: string) =>
    summary(
      poolFacts(
        inYaml((root) => readLabelPools(root)),
        `{${services}}`,
      ),
    );
  await assertRows(labelled, [
    [
      `a: {labels: [${label("tcp", "server.port=1")}]}, b: {labels: {${label("tcp", "server.port: 2")}}}`,
      "a:1 b:2|none|||",
    ],
    [
      `a: {deploy: {replicas: 2, labels: [${label("http", "healthcheck.path=/a")}]}}`,
      "a:undefined a:undefined|GET /a plain|plain|35000|",
    ],
    [
      `a: {healthcheck: {test: x}, labels: [${label("http", "server.scheme=https")}]}`,
      "a:undefined|unknown|tls||",
    ],
    [
      `a: {deploy: {replicas: $N}, labels: [${label("tcp", "server.tls=true")}]}`,
      "a:undefined|none|tls||",
    ],
  ]);
});

test("an Ingress and an IngressRoute with one Service leave the choice of a pod to it", async () => {
  const objects = {
    ...traefik,
    read: (source: SourceText) => ({ pools: readKubernetesPools(source) }),
  };
  const factsOf = (text: string) => {
    if (objects.read({ file: "f", text }).pools.length === 0) return "no pool";
    const facts = poolFacts(objects, text);
    return `${summary(facts)}|${facts.pool.choosesElsewhere}`;
  };
  const ingress = (annotation: string) =>
    `{kind: Ingress, metadata: {annotations: {${annotation.replace("@", "nginx.ingress.kubernetes.io/")}}},
 spec: {defaultBackend: {service: {name: a, port: {number: 1}}}, rules: [{http: {paths: [{backend: {}}]}}]}}`;
  const route = (kind: string, services: string) =>
    `{kind: ${kind}, spec: {routes: [{}, {services: [${services}]}]}}`;
  await assertRows(factsOf, [
    [
      ingress("kubernetes.io/ingress.class: nginx"),
      "a:1|none|plain||proxy-read-timeout 60000|true",
    ],
    [ingress("@backend-protocol: grpcs"), "a:1|none|tls||proxy-read-timeout 60000|true"],
    [ingress("@proxy-read-timeout: 5"), "a:1|none|plain||proxy-read-timeout 5000|true"],
    [ingress("@ssl-passthrough: 'true'"), "a:1|none||||true"],
    [ingress("kubernetes.io/ingress.class: traefik"), "a:1|none||||true"],
    [ingress("@a: b").replace("Ingress", "Gateway"), "no pool"],
    [route("IngressRoute", "{name: a, port: 1, scheme: https}"), "a:1|none|tls|||true"],
    [
      route("IngressRoute", "{name: a, port: rest}, {name: b, healthCheck: {}}"),
      "a:undefined b:undefined|GET / plain|plain|35000||false",
    ],
    [route("IngressRouteTCP", "{name: a, port: 1}"), "a:1|none||||true"],
  ]);
});

test("keepalived checks a virtual server as its first real server says", async () => {
  const format = {
    read: (source: { file: string; text: string }) => ({ pools: virtualServers(source) }),
  };
  const virtual = (check: string) =>
    poolFacts(
      format,
      `! a\nvirtual_server v 1 {\nreal_server a 2 {\n${check.replaceAll("; ", "\n")}\n}\n}`,
    );
  await assertRows(
    (check: string) => summary(virtual(check)),
    [
      ["weight 1", "a:2|none|||"],
      ["TCP_CHECK {; connect_port 1; }", "a:2|tcp :1|||"],
      ["MISC_CHECK {; }", "a:2|unknown|||"],
      ["HTTP_GET {; }", "a:2|GET / plain|||"],
      ["SSL_GET {; url {; path /a; regex A; }; }", "a:2|GET /a tls /A/|||"],
    ],
  );
  assert.equal(virtual("").checkedAt, "virtual_server v 1");
  assert.deepEqual(virtualServers({ file: "f", text: "virtual_server v {\n" }), []);
});
