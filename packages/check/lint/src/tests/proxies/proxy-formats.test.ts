import assert from "node:assert/strict";
import { test } from "node:test";
import { generators } from "@leaderlab/check-formats";
import { SourceError } from "@leaderlab/check-model";
import { generateDefaults, proxyFormats, proxyKinds } from "@leaderlab/check-proxies";
import * as fc from "fast-check";
import { listReportedRules } from "../../testing/reported-rules.ts";

const { nginx, caddy, envoy, traefik } = proxyFormats;

/** The settings with which nginx leaves streams alone. */
const forRest = "proxy_read_timeout 1d; proxy_buffering off;";
const forGrpc = "grpc_read_timeout 1d; client_body_timeout 1d; client_max_body_size 0;";

test("nginx chooses among upstreams without a check, and its timeouts are a minute", async () => {
  const text = `upstream lnd { server 10.0.0.1:10009; server 10.0.0.2:10009; } # "quoted
server {
  listen 443 ssl http2;
  location / {
    grpc_pass "grpcs://lnd";
  }
}
`;
  assert.deepEqual(await listReportedRules(nginx, text), [
    "PROXY001 line 1",
    "PROXY003 line 1",
    "PROXY004 line 5",
    "PROXY004 line 5",
    "PROXY010 line 5",
  ]);
  const longer = text.replace("listen", `${forGrpc} listen`);
  assert.ok(!(await listReportedRules(nginx, longer)).some((rule) => rule.startsWith("PROXY004")));
});

test("nginx Plus' health checks count, with what their match requires of the body", async () => {
  const text = `upstream lnd { server 10.0.0.1:8080; server 10.0.0.2:8080; }
match leads { body ~ SERVER_ACTIVE; }
server { listen 80; ${forRest} location / { proxy_pass https://lnd; health_check uri=/v1/state match=leads; } }
`;
  assert.deepEqual(await listReportedRules(nginx, text), ["PROXY003 line 1"]);
});

test("nginx' variables have the values that set and map give them", async () => {
  const found = (given: string, url: string) =>
    listReportedRules(nginx, `${given}\nserver { ${forRest} location / { proxy_pass ${url}; } }\n`);
  assert.deepEqual(await found("set $node lnd; set $scheme http;", "$scheme://$node:8080"), [
    "PROXY007 line 2",
  ]);
  assert.deepEqual(await found("set $lnd https://lnd:8080;", "$lnd"), []);
  const map = "map $cookie_node $node { default lnd-1:8080; b lnd-2:8080; }";
  assert.deepEqual(await found(map, "https://$node"), ["PROXY001 line 2", "PROXY003 line 2"]);
});

test("servers that are switched off get no traffic", async () => {
  const text = "stream { upstream lnd { server a:10009; server b:10009 down; }\n";
  const server = "server { proxy_pass lnd; proxy_timeout 1d; } }\n";
  assert.deepEqual(await listReportedRules(nginx, `${text}${server}`), []);
  const off = "backend lnd\n  server a 10.0.0.1:10009 check\n  server b 10.0.0.2:10009 disabled\n";
  assert.deepEqual(await listReportedRules(proxyFormats.haproxy, off), []);
});

test("where a script chooses nginx' server, what it chooses is unknown", async () => {
  const text = `upstream lnd { server 0.0.0.1; balancer_by_lua_block { choose() } }
server { ${forGrpc} location / { grpc_pass grpcs://lnd; } }
`;
  assert.deepEqual(await listReportedRules(nginx, text), []);
});

test("a Caddyfile is read with its snippets, matchers and sites without braces", async () => {
  const text = `(checks) {
	health_uri /v1/state
	health_interval 90s
}
:8080 {
	@grpc header Content-Type application/grpc*
	reverse_proxy @grpc {
		to https://10.0.0.1:10009 https://10.0.0.2:10009
		import checks
		transport http {
			tls_insecure_skip_verify
			read_timeout 30s
		}
	}
}
`;
  const found = [
    "PROXY001 line 2",
    "PROXY002 line 3",
    "PROXY003 line 8",
    "PROXY004 line 12",
    "PROXY007 line 2",
  ];
  assert.deepEqual(await listReportedRules(caddy, text), found);
  assert.deepEqual(
    await listReportedRules(caddy, "lnd.example.com\nreverse_proxy 10.0.0.1:8080\n"),
    ["PROXY007 line 2"],
  );
});

test("Caddy's JSON gives the same findings as the Caddyfile that it was made from", async () => {
  const caddyfile = `lnd.example.com {
	reverse_proxy 10.0.0.1:8080 10.0.0.2:8080 {
		health_uri /v1/state
		health_interval 90s
		transport http {
			read_timeout 30s
		}
	}
}
`;
  const active = { uri: "/v1/state", interval: 90_000_000_000 };
  const handler = {
    handler: "reverse_proxy",
    health_checks: { active },
    transport: { protocol: "http", read_timeout: "30s" },
    upstreams: [{ dial: "10.0.0.1:8080" }, { dial: "10.0.0.2:8080" }],
  };
  const routes = [{ match: [{ host: ["lnd.example.com"] }], handle: [handler] }];
  const json = JSON.stringify({ apps: { http: { servers: { a: { routes } } } } });
  const rules = async (text: string) =>
    (await listReportedRules(caddy, text)).map((found) => found.slice(0, 8));
  assert.deepEqual(await rules(json), await rules(caddyfile));
  assert.equal((await rules(json)).length, 5);
});

test("a name that Caddy looks up for each request stands for all nodes", async () => {
  const text = `lnd.example.com {
	reverse_proxy {
		dynamic a lnd 8080
		transport http {
			tls_insecure_skip_verify
		}
	}
}
`;
  assert.deepEqual(await listReportedRules(caddy, text), ["PROXY001 line 2", "PROXY003 line 3"]);
});

test("Envoy's panic, kept connections and routes that end are found", async () => {
  const text = `static_resources:
  listeners:
  - filter_chains:
    - filters:
      - typed_config:
          "@type": type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager
          stream_idle_timeout: 0s
          route_config:
            virtual_hosts:
            - routes:
              - match: { prefix: / }
                route: { cluster: lnd }
  clusters:
  - name: lnd
    health_checks:
    - timeout: 1s
      interval: 2s
      http_health_check:
        path: /v1/state
        receive: [{ text: "5345525645525f414354495645" }]
    load_assignment:
      endpoints:
      - lb_endpoints:
        - endpoint: { address: { socket_address: { address: a, port_value: 10009 } } }
        - endpoint: { address: { socket_address: { address: b, port_value: 10009 } } }
`;
  const found = ["PROXY001 line 14", "PROXY003 line 24", "PROXY004 line 12", "PROXY007 line 24"];
  assert.deepEqual(await listReportedRules(envoy, text), found);
  const grpc = text.replace(/http_health_check:[\s\S]*?\]\n/, "grpc_health_check: {}\n");
  assert.ok((await listReportedRules(envoy, grpc)).includes("PROBE011 line 18"));
});

test("Envoy's clusters are found under both names of their fields, alone, and in its second API", async () => {
  const address = (name: string) => `{socket_address: {address: ${name}, port_value: 10009}}`;
  const endpoints = ["a", "b"].map((name) => `{endpoint: {address: ${address(name)}}}`);
  const cluster = `name: lnd, load_assignment: {endpoints: [{lb_endpoints: [${endpoints}]}]}`;
  const bootstrap = `static_resources: {clusters: [{${cluster}}]}`;
  const type = "type.googleapis.com/envoy.config.cluster.v3.Cluster";
  for (const text of [
    bootstrap,
    bootstrap.replace(/_([a-z])/g, (_all, letter: string) => letter.toUpperCase()),
    `resources: [{"@type": ${type}, ${cluster}}]`,
    `static_resources: {clusters: [{name: lnd, hosts: [${address("a")}, ${address("b")}]}]}`,
  ]) {
    assert.deepEqual(
      await listReportedRules(envoy, text),
      ["PROXY001 line 1", "PROXY003 line 1"],
      text,
    );
    assert.ok(envoy.recognises({ file: "x.yaml", text }), text);
  }
});

test("a service of Traefik that chooses among others has their servers", async () => {
  const one = (
    name: string,
  ) => `    ${name}: {loadbalancer: {servers: [{url: "https://${name}:8080"}]}}
`;
  for (const choice of [
    "weighted: {services: [{name: lnd-1}, {name: lnd-2}]}",
    "failover: {service: lnd-1, fallback: lnd-2}",
  ]) {
    const text = `http:
  services:
    lnd: {${choice}}
${one("lnd-1")}${one("lnd-2")}`;
    assert.deepEqual(await listReportedRules(traefik, text), [
      "PROXY001 line 3",
      "PROXY003 line 4",
    ]);
  }
});

test("keepalived's virtual servers are pools, whose checks may look at the state", async () => {
  const server = (address: string, check: string) =>
    `  real_server ${address} 10009 {\n${check}  }\n`;
  const found = (check: string) =>
    listReportedRules(
      { name: "keepalived" },
      `! lnd\nvirtual_server 10.0.0.9 10009 {\n${server("10.0.0.1", check)}${server("10.0.0.2", check)}}\n`,
    );
  const get = (kind: string, more: string) =>
    `    ${kind} {\n      connect_port 8080\n      url {\n        path /v1/state\n${more}      }\n    }\n`;
  assert.deepEqual(await found("    TCP_CHECK {\n    }\n"), ["PROXY001 line 4"]);
  assert.deepEqual(await found(get("SSL_GET", "        status_code 200\n")), ["PROXY001 line 4"]);
  assert.deepEqual(await found(get("SSL_GET", "        regex SERVER_ACTIVE\n")), []);
  assert.deepEqual(await found(get("HTTP_GET", "        regex SERVER_ACTIVE\n")), [
    "PROXY007 line 4",
  ]);
  assert.deepEqual(await found('    MISC_CHECK {\n      misc_path "/bin/leads"\n    }\n'), []);
});

test("Traefik's YAML and TOML give the same findings", async () => {
  const yaml = `http:
  services:
    lnd:
      loadBalancer:
        servers:
        - url: https://10.0.0.1:8080
        - url: https://10.0.0.2:8080
        healthCheck:
          path: /v1/state
          method: HEAD
`;
  const toml = `[http.services.lnd.loadBalancer]
[[http.services.lnd.loadBalancer.servers]]
url = "https://10.0.0.1:8080"
[[http.services.lnd.loadBalancer.servers]]
url = 'https://10.0.0.2:8080'
[http.services.lnd.loadBalancer.healthCheck]
path = "/v1/state" # a comment
method = "HEAD"
`;
  const rules = ["PROXY001", "PROXY003", "PROXY005"];
  const bare = async (text: string) =>
    (await listReportedRules(traefik, text)).map((found) => found.slice(0, 8));
  assert.deepEqual(await bare(yaml), rules);
  assert.deepEqual(await bare(toml), rules);
  await assert.rejects(
    async () => await listReportedRules(traefik, "[http.services]\nlnd = \n"),
    SourceError,
  );
});

test("a linter given any damaged configuration fails only with a SourceError", async () => {
  const names = ["haproxy", "nginx", "caddy", "envoy", "traefik"] as const;
  const spoiled = fc.record({
    name: fc.constantFrom(...names),
    cuts: fc.array(
      fc.tuple(
        fc.nat(4000),
        fc.nat(40),
        fc.constantFrom("", "{", "}", '"', "\n", ";", "#", ": ", "'"),
      ),
      {
        maxLength: 6,
      },
    ),
  });
  await fc.assert(
    fc.property(spoiled, ({ name, cuts }) => {
      let text = generators[name](generateDefaults);
      for (const [at, length, put] of cuts)
        text = text.slice(0, at) + put + text.slice(at + length);
      for (const kind of proxyKinds) {
        try {
          kind.recognises({ file: "f", text });
          kind.read({ file: "f", text }, {});
        } catch (error) {
          assert.ok(error instanceof SourceError, `${kind.name}: ${error}`);
        }
      }
    }),
    { numRuns: 200 },
  );
});
