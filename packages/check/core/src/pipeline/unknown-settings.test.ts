import assert from "node:assert/strict";
import { test } from "node:test";
import { checkFolder } from "../testing/check-folder.ts";

const nginx = (own: string, outer = "") => ({
  "site.conf": `${outer}
server { listen 80; location / { mirror /copy; proxy_pass http://blog:3000; } }
server {
  listen 443 ssl; ssl_certificate a.crt; access_log off; add_header A b;
  location @again { proxy_pass https://lnd:8080; proxy_buffering off; proxy_read_timeout 1d; }
  location @sorry { return 503; }
  location / { proxy_pass https://lnd:8080; proxy_buffering off; proxy_read_timeout 1d;
    ${own}
  }
}`,
});

const haproxy = (front: string, back = "", server = "") => ({
  "haproxy.cfg": `defaults
  mode http
  option httplog
  timeout server 1d
frontend web
  bind :80
  ${front}
  use_backend blog if is_blog
  default_backend lnd
backend blog
  option http-buffer-request
  server a blog:80
backend lnd
  ${back}
  server a lnd:8080 ssl verify none ${server}
`,
});

const caddy = (site: string, option = "") => ({
  Caddyfile: `lnd.example.com {
  log
  handle /blog/* {
    templates
  }
  ${site}
  reverse_proxy https://lnd:8080 {
    ${option}
    transport http {
      tls_insecure_skip_verify
    }
  }
}
`,
});

const envoy = (action: string, entry = "") => ({
  "envoy.yaml": `static_resources:
  listeners:
  - address: {socket_address: {address: 0.0.0.0, port_value: 80}}
    filter_chains:
    - filters:
      - typed_config:
          "@type": type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager
          http_filters: [{name: envoy.filters.http.cors}, {name: envoy.filters.http.router}]
          upgrade_configs: [{upgrade_type: websocket}]
          route_config:
            virtual_hosts:
            - domains: ["*"]
              routes:
              - {match: {prefix: /blog}, route: {cluster: blog, hedge_policy: {}}}
              - {match: {prefix: /}, route: {cluster: lnd, timeout: 0s, idle_timeout: 0s, ${action}}, ${entry}}
  clusters:
  - name: lnd
    type: STRICT_DNS
    transport_socket: {name: envoy.transport_sockets.tls}
    load_assignment: {endpoints: [{lb_endpoints: [{endpoint: {address: {socket_address: {address: lnd, port_value: 8080}}}}]}]}
`,
});

const inRouteConfig = (field: string) => ({
  "envoy.yaml": envoy("")["envoy.yaml"].replace(/^( +)virtual_hosts/m, `$1${field}\n$&`),
});

const inDefaultChain = (action: string) => ({
  "envoy.yaml": envoy(action)["envoy.yaml"].replace(
    "filter_chains:\n    - filters",
    "default_filter_chain:\n      filters",
  ),
});

const traefik = (middleware: string, service = "") => ({
  "traefik.yml": `http:
  routers: {lnd: {rule: "Host(\`a\`)", service: lnd, middlewares: [a], tls: {certResolver: le}}}
  middlewares: {${middleware}, unused: {compress: {}}}
  services:
    lnd: {loadBalancer: {servers: [{url: "https://lnd:8080"}]}}
    ${service}
`,
});

const entryPoint = (fields: string) => ({
  "static.yml": `entryPoints:\n  web: {address: ":80", ${fields}}\n`,
});

/** Traefik in Compose, with the dynamic configuration mounted, and more fields of its service. */
const inCompose = (fields: string) => ({
  "compose.yml": `services:
  traefik: {image: traefik:v3, ports: ["80:80"], volumes: ["./traefik.yml:/d/d.yml"], ${fields}}
  lnd: {image: lightninglabs/lnd:v0.21.2-beta, command: [--bitcoin.regtest, --bitcoin.node=nochainbackend, --restlisten=:8080]}
`,
  ...traefik("a: {}, b: {buffering: {}}"),
});
const writeTimeout = "entryPoints.web.transport.respondingTimeouts.writeTimeout";
const writeTimeoutVariable = `TRAEFIK_${writeTimeout.toUpperCase().replaceAll(".", "_")}`;
const labelRouter = (service: string) =>
  `labels: [traefik.http.routers.r.service=${service}, traefik.http.routers.r.middlewares=b@file]`;

const labels = (label: string) => ({
  "compose.yml": `services:
  lnd:
    image: lightninglabs/lnd:v0.21.2-beta
    command: [--bitcoin.regtest, --bitcoin.node=nochainbackend, --restlisten=0.0.0.0:8080]
    labels:
    - traefik.http.routers.lnd.middlewares=a
    - traefik.http.services.lnd.loadbalancer.server.port=8080
    - traefik.http.services.lnd.loadbalancer.server.scheme=https
    - traefik.http.middlewares.${label}
`,
});

const routerOnly = {
  "compose.yml": labels("a.headers.framedeny=true")["compose.yml"].replace(
    /.*loadbalancer.*\n/g,
    "",
  ),
};

const ingress = (className: string, annotations: string) => ({
  "ingress.yaml": `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: lnd, annotations: {cert-manager.io/cluster-issuer: le, ${annotations}}}
spec: {ingressClassName: ${className}, defaultBackend: {service: {name: lnd, port: {number: 8080}}}}
`,
});
const classless = {
  "ingress.yaml": ingress("a", "")["ingress.yaml"].replace("ingressClassName: a, ", ""),
};
const defaultClass = `apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: a, annotations: {ingressclass.kubernetes.io/is-default-class: "true"}}
spec: {controller: traefik.io/ingress-controller}
`;
const f5 = "nginx.org/ssl-services: lnd, nginx.org/proxy-read-timeout: 24h";

const route = (rule: string, timeouts = "request: 0s") => ({
  "route.yaml": `apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: lnd}
spec:
  rules:
  - {backendRefs: [{name: blog, port: 80}], retry: {attempts: 2}}
  - {backendRefs: [{name: lnd, port: 8080}], timeouts: {${timeouts}}, ${rule}}
`,
});

const object = (kind: string, spec: string) => ({
  "other.yaml": `apiVersion: example.com/v1\nkind: ${kind}\nmetadata: {name: a}\nspec: {${spec}}\n`,
});

const inConfigMap = (files: Record<string, string>) => ({
  "map.yaml": `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: ${JSON.stringify(files)}\n`,
});

const usesMiddleware = "traefik.ingress.kubernetes.io/router.middlewares: default-a@kubernetescrd";
const noTimeout = "timeout: {http: {requestTimeout: 0s}}";
const target = "targetRefs: [{kind: HTTPRoute, name: lnd}]";

/** Each row has the setting that is not judged, or "" if the files pass. */
const rows: readonly (readonly [string, Record<string, string>])[] = [
  ["", nginx("error_page 502 = @sorry; error_page 404 /404.html; if ($bad) { return 403; }")],
  ["error_page", nginx("error_page 502 = @again;")],
  ["mirror", nginx("mirror /copy;")],
  ["proxy_method", nginx("if ($a) { proxy_method GET; }")],
  ["proxy_next_upstream", nginx("proxy_next_upstream http_503 non_idempotent;")],
  ["proxy_cache", nginx("", "proxy_cache all;")],
  ["", nginx("# leaderlab-ignore PROXY008: tested with --url\nmirror /copy;")],
  ["", haproxy("http-request set-method GET if is_blog", "option forwardfor", "maxconn 9")],
  ["http-request set-method", haproxy("http-request set-method GET")],
  ["retry-on 503", haproxy("", "retry-on 503")],
  ["", haproxy("", "retry-on 503\n  http-request disable-l7-retry if METH_POST")],
  ["retry-on 503", haproxy("", "retry-on 503\n  http-request disable-l7-retry if METH_DELETE")],
  ["http-request del-header", haproxy("http-request del-header macaroon -m end")],
  [
    "http-request replace-header",
    haproxy("http-request replace-header Grpc-Metadata-macaroon .* a"),
  ],
  ["send-proxy", haproxy("", "", "send-proxy")],
  ["", caddy("respond /health 200", "header_up Host {host}")],
  ["method", caddy("", "method GET")],
  ["header_up", caddy("", "header_up -*macaroon")],
  ["header_up", caddy("", 'header_up Grpc-Metadata-macaroon ""')],
  ["request_body", caddy("request_body {\nmax_size 1KB\n}")],
  ["", inConfigMap(caddy(""))],
  ["method", inConfigMap(caddy("", "method GET"))],
  ["", envoy("retry_policy: {retry_on: connect-failure}")],
  ["retry_on", envoy("retry_policy: {retry_on: retriable-4xx}")],
  ["request_mirror_policies", envoy("request_mirror_policies: [{cluster: lnd}]")],
  ["hedge_policy", envoy("hedge_policy: {hedge_on_per_try_timeout: true}")],
  [
    "request_headers_to_add",
    envoy("", "request_headers_to_add: [{header: {key: x-envoy-retry-on}}]"),
  ],
  ["internal_only_headers", inRouteConfig("internal_only_headers: [grpc-metadata-macaroon]")],
  ["", inDefaultChain("")],
  ["hedge_policy", inDefaultChain("hedge_policy: {hedge_on_per_try_timeout: true}")],
  ["", traefik("a: {ipAllowList: {sourceRange: [10.0.0.0/8]}}")],
  ["buffering", traefik("a: {buffering: {}}")],
  ["the middleware a, whose definition was not found,", traefik("b: {}")],
  ["", { ...traefik("b: {}"), "d.yml": "http:\n  middlewares:\n    a: {headers: {}}\n" }],
  [
    "",
    { ...traefik("a: {}"), ...entryPoint("transport: {respondingTimeouts: {writeTimeout: 0}}") },
  ],
  [
    "writetimeout in static.yml",
    { ...traefik("a: {}"), ...entryPoint("transport: {respondingTimeouts: {writeTimeout: 60s}}") },
  ],
  [
    "buffering",
    { ...traefik("a: {}, b: {buffering: {}}"), ...entryPoint("http: {middlewares: [b@file]}") },
  ],
  [
    "compress",
    {
      ...labels("b.compress=true\n    - traefik.http.middlewares.a.headers.framedeny=true"),
      ...entryPoint("http: {middlewares: [b@docker]}"),
    },
  ],
  [
    "macaroon",
    {
      ...traefik("a: {}, b: {headers: {customRequestHeaders: {macaroon: ''}}}"),
      ...entryPoint("http: {middlewares: [b]}"),
    },
  ],
  ["writetimeout in static.toml", { ...traefik("a: {}"), "static.toml": `${writeTimeout} = 60` }],
  [
    "responseHeaderTimeout in static.yml",
    {
      ...traefik("a: {}"),
      "static.yml": "serversTransport: {forwardingTimeouts: {responseHeaderTimeout: 5s}}",
    },
  ],
  ["", inCompose(`command: [--${writeTimeout}=0, "--entrypoints.web.address=:80"]`)],
  ["writetimeout in compose.yml", inCompose(`command: [--${writeTimeout}=60s]`)],
  ["writetimeout in compose.yml", inCompose(`environment: {${writeTimeoutVariable}: 60s}`)],
  ["", inCompose(`command: [--${writeTimeout}=0m,--entrypoints.web.http3,--api]`)],
  ["", inCompose(`command: [--${writeTimeout}, "0", --serversTransport.insecureSkipVerify]`)],
  ...[
    `command: --${writeTimeout} 60s`,
    `command: [-${writeTimeout}=60s]`,
    `command: [--${writeTimeout}=0, --${writeTimeout}=60s]`,
    `environment: [${writeTimeoutVariable}]`,
  ].map((fields) => ["writetimeout in compose.yml", inCompose(fields)] as const),
  [
    "writetimeout in other.yaml",
    {
      ...ingress("traefik", "traefik.ingress.kubernetes.io/router.entrypoints: webSecure"),
      ...object("HelmChartConfig", `args: [--${writeTimeout.replace("web", "webSecure")}=1m]`),
    },
  ],
  ["buffering", inCompose('command: ["--entrypoints.web.http.middlewares[0]=b@file"]')],
  ["buffering", inCompose('command: ["--entrypoints.web.http.middlewares", "b@file"]')],
  ["buffering", inCompose("command: --entrypoints.web.http.middlewares=a@file,b@file")],
  ["buffering", inCompose(labelRouter("lnd@file"))],
  ["", inCompose(labelRouter("api@internal"))],
  [
    "buffering",
    {
      ...traefik("a: {}, b: {buffering: {}}"),
      "more.yml": "http:\n  routers:\n    r: {service: lnd, middlewares: [b]}\n",
    },
  ],
  ["", ingress("traefik", "")],
  [
    "writetimeout in other.yaml",
    { ...ingress("traefik", ""), ...object("HelmChartConfig", `args: [--${writeTimeout}=1m]`) },
  ],
  [
    "writetimeout in static.yml",
    {
      ...ingress("traefik", ""),
      ...inConfigMap(entryPoint("transport: {respondingTimeouts: {writeTimeout: 1m}}")),
    },
  ],
  ["mirroring", traefik("a: {}", "both: {mirroring: {service: lnd, mirrors: [{name: lnd}]}}")],
  ["", labels("a.ratelimit.average=5")],
  ["compress", labels("a.compress=true")],
  ["", { ...labels("b.compress=true"), "d.yml": "http:\n  middlewares:\n    a: {headers: {}}\n" }],
  ["a router without the label server.port", routerOnly],
  ["an Ingress without a class", classless],
  ["", { ...classless, "class.yaml": defaultClass }],
  ["", ingress("nginx", f5)],
  ["nginx.org/made-up", ingress("nginx", `${f5}, nginx.org/made-up: a`)],
  ["konghq.com/plugins", ingress("nginx", `${f5}, konghq.com/plugins: a`)],
  ["the class alb", ingress("alb", "")],
  ["", { ...ingress("traefik", usesMiddleware), ...object("Middleware", "basicAuth: {}") }],
  [
    "errors in other.yaml",
    { ...ingress("traefik", usesMiddleware), ...object("Middleware", "errors: {}") },
  ],
  ["", route("")],
  ["the gateway's default for timeouts.request", route("", "")],
  ["", { ...route("", ""), ...object("BackendTrafficPolicy", `${target}, ${noTimeout}`) }],
  ["retry", route("retry: {attempts: 3}")],
  ["requestMirror", route("filters: [{type: RequestMirror, requestMirror: {}}]")],
  ["retry", { ...route(""), ...object("BackendTrafficPolicy", `${target}, retry: {}`) }],
];

for (const [index, [name, files]] of rows.entries())
  test(`${Object.keys(files)[0]} ${name ? `is not judged with ${name}` : `passes (row ${index})`}`, async () => {
    const { reports, outcome, text } = await checkFolder(files);
    const named = reports
      .flatMap(({ problems }) => problems)
      .map((problem) => /^\S+: (.*) is not known to be harmless/.exec(problem)?.[1] ?? problem);
    assert.deepEqual(named, name === "" ? [] : [name], text);
    assert.equal(outcome, name === "" ? "holds" : "could-not-run", text);
  });

test("a Traefik failover on an error status repeats writes", async () => {
  const failover = "both: {failover: {service: lnd, fallback: lnd, errors: {status: [500-504]}}}";
  assert.match((await checkFolder(traefik("a: {}", failover))).mistakes.join(), /error PROXY008/);
});

test("F5's controller is advised its own annotations", async () => {
  const { reports } = await checkFolder(ingress("nginx", "nginx.org/hsts: 'true'"));
  const advice = reports.flatMap(({ findings }) => findings.map((item) => item.advice)).join();
  assert.match(advice, /nginx\.org\/proxy-read-timeout: 24h/);
  assert.doesNotMatch(advice, /nginx\.ingress/);
});

test("an Ingress that buffers responses gets the warning that nginx's own file gets", async () => {
  const prefix = "nginx.ingress.kubernetes.io";
  const community = `${prefix}/backend-protocol: HTTPS, ${prefix}/proxy-read-timeout: "86400"`;
  const list = async (annotations: string) =>
    (await checkFolder(ingress("nginx", annotations))).mistakes;
  assert.deepEqual(await list(community), []);
  assert.deepEqual(await list(`${community}, ${prefix}/proxy-buffering: "on"`), [
    "warning PROXY004 ingress.yaml",
  ]);
});

test("a mounted Traefik is read with its other files", async () => {
  const files = {
    "compose.yml": `services:
  traefik: {image: traefik:v3, ports: ["80:80"], volumes: ["./d.yml:/d/d.yml", "./m.yml:/d/m.yml"]}
  lnd: {image: lightninglabs/lnd:v0.21.2-beta, command: [--bitcoin.regtest, --restlisten=:8080]}
`,
    "d.yml": traefik("b: {}")["traefik.yml"],
    "m.yml": "http:\n  middlewares:\n    a: {compress: {}}\n",
  };
  assert.match((await checkFolder(files)).text, /d\.yml:5:5: compress in m\.yml is not known/);
});

test("HAProxy tracks a backend, even if a frontend has its name", async () => {
  const options = "on-marked-down shutdown-sessions";
  const config = `frontend rest
  default_backend rest
backend rest
  option httpchk GET /v1/state
  http-check expect string SERVER_ACTIVE
  default-server check check-ssl verify none ${options}
  server a lnd-1:8080
  server b lnd-2:8080
backend grpc
  server a lnd-1:10009 track rest/a ${options}
  server b lnd-2:10009 track rest/b ${options}
`;
  assert.deepEqual((await checkFolder({ "haproxy.cfg": config })).mistakes, []);
});
