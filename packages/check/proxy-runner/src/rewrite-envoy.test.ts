import assert from "node:assert/strict";
import { test } from "node:test";
import { generateDefaults, proxyEngines, proxyFormats } from "@leaderlab/check-proxies";
import { findObstacle } from "./find-obstacle.ts";
import { rewriteForLab } from "./rewrite-for-lab.ts";
import { listAssumptions, placeholderTargets } from "./run-assumptions.ts";

const engine = proxyEngines.envoy;
const types = "type.googleapis.com/envoy.extensions";
const filter = (type: string) => `{ typed_config: { "@type": ${types}.filters.http.${type} } }`;

const text = `admin: { address: { socket_address: { address: 0.0.0.0, port_value: 9901 } } }
stats_sinks: [{ name: statsd }]
static_resources:
  listeners:
  - address: &any { socket_address: { address: 0.0.0.0, port_value: 8080 } }
    filter_chains:
    - filters:
      - typed_config:
          "@type": ${types}.filters.network.http_connection_manager.v3.HttpConnectionManager
          accessLog: [{ typed_config: { path: /var/log/envoy } }]
          request_timeout: 1800s
          http_filters: [${filter("rbac.v3.RBAC")}, ${filter("router.v3.Router")}]
          route_config:
            virtual_hosts:
            - domains: [lnd.example.com, "lnd.example.com:8080"]
              routes: [{ route: { cluster: lnd } }, { route: { cluster: shop } }]
  - { address: *any, filter_chains: [{ filters: [{ typed_config: { cluster: shop } }] }] }
  clusters:
  - { name: shop, type: EDS, eds_cluster_config: { service_name: shop } }
  - name: lnd
    type: STRICT_DNS
    typed_extension_protocol_options: { envoy.extensions.upstreams.http.v3.HttpProtocolOptions: {} }
    transport_socket:
      typed_config:
        "@type": ${types}.transport_sockets.tls.v3.UpstreamTlsContext
        common_tls_context: { validation_context: { trusted_ca: { filename: /etc/lnd.crt } } }
    health_checks:
    - { interval: 1s, http_health_check: { path: /v1/state, receive: [{ text: 22737461746522 }] } }
    load_assignment:
      endpoints:
      - lb_endpoints:
        - endpoint:
            address: { socket_address: { address: lnd-headless, port_value: 8080 } }
            health_check_config: { port_value: 8080 }
`;

async function rewrite(source: string, idleScale = 1) {
  const nodes = [1, 2].map((n) => ({ host: "127.0.0.1", grpcPort: 10 + n, restPort: 20 + n }));
  const targets = { ...placeholderTargets, nodes, nodeCertificates: "/lab/nodes.pem", idleScale };
  return (await rewriteForLab(engine, { file: "f", text: source }, targets)).text;
}

const listValues = (copy: string, key: string) =>
  [...copy.matchAll(new RegExp(`"${key}":"?([^",{}]+)`, "g"))].map(([, value]) => value);

test("Envoy's copy has only the lab's addresses and files", async () => {
  const copy = await rewrite(text);
  assert.deepEqual(new Set(listValues(copy, "address")), new Set(["127.0.0.1"]));
  assert.deepEqual(listValues(copy, "port_value"), ["1", "21", "21", "22", "22"]);
  assert.deepEqual(listValues(copy, "filename"), ["/lab/nodes.pem"]);
  assert.doesNotMatch(copy, /admin|statsd|\/var\/log|EDS|RBAC/);
  assert.deepEqual(listAssumptions(engine, { file: "f", text }).accessRules, ["rbac"]);
});

test("Envoy's copy keeps extensions' names and long digits, and matches a host without its port", async () => {
  const copy = await rewrite(text);
  for (const part of ['v3.HttpProtocolOptions"', '"22737461746522"', '["lnd.example.com"]'])
    assert.ok(copy.includes(part), part);
});

test("the idle scenario shortens Envoy's timeouts, including the defaults", async () => {
  const listTimeouts = (copy: string) => listValues(copy, "\\w*timeout");
  assert.deepEqual(listTimeouts(await rewrite(text)), ["1800s"]);
  assert.deepEqual(listTimeouts(await rewrite(text, 600)), ["2s", "3s", "2s", "2s"]);
});

test("an Envoy that would reach outside the lab is not run", async () => {
  const find = async (source: string) =>
    (await findObstacle(engine, { file: "f", text: source }))?.split("`")[1];
  assert.equal(await find(text), undefined);
  assert.equal(await find(proxyFormats.envoy.generate(generateDefaults)), undefined);
  const otherAddress = "address: { socket_address: { address: 10.0.0.9, port_value: 80 } }";
  for (const [setting, from, to] of [
    ["dynamic_resources", "admin:", "dynamic_resources: {}\nadmin:"],
    ["Tap", "rbac.v3.RBAC", "tap.v3.Tap"],
    ["filename", "domains:", "body: { filename: /etc/passwd }\n              domains:"],
    ["socket_address", "config: { port_value: 8080", `config: { ${otherAddress}`],
    ["type: ORIGINAL_DST", "STRICT_DNS", "ORIGINAL_DST"],
  ] as const)
    assert.equal(await find(text.replace(from, to)), setting);
});

test("an Envoy whose copy would hide a mistake is not run", async () => {
  const find = async (source: string) => await findObstacle(engine, { file: "f", text: source });
  const endpoint = (port: number, checkPort: number) => `        - endpoint:
            address: { socket_address: { address: lnd-2, port_value: ${port} } }
            health_check_config: { port_value: ${checkPort} }\n`;
  assert.equal(await find(text + endpoint(8080, 8080)), undefined);
  assert.equal(await find(`# with_request_body\n${text}`), undefined);
  for (const [source, reason] of [
    [text.replace("config: { port_value: 8080", "config: { port_value: 9000"), /another program/],
    [text + endpoint(8080, 8008), /another program/],
    [text.replace("rbac.v3.RBAC", "ext_authz.v3.ExtAuthz, with_request_body: {}"), /the body/],
  ] as const)
    assert.match((await find(source)) ?? "", reason);
});

test("Envoy's copy checks the same API as the original", async () => {
  const listPorts = async (checkPort: number) => {
    const source = text
      .replace("headless, port_value: 8080", "headless, port_value: 11009")
      .replace("config: { port_value: 8080", `config: { port_value: ${checkPort}`);
    return listValues(await rewrite(source), "port_value").slice(1, 3);
  };
  assert.deepEqual(await listPorts(8080), ["11", "21"]);
  assert.deepEqual(await listPorts(11009), ["11", "11"]);
});

test("Lua counts as a program, unless it is in a comment", () => {
  assert.match(filter("lua.v3.Lua"), engine.runsPrograms ?? assert.fail());
  assert.doesNotMatch(`# ${filter("lua.v3.Lua")}`, engine.runsPrograms ?? assert.fail());
});
