import assert from "node:assert/strict";
import { test } from "node:test";
import { proxyEngines, proxyFormats } from "@leaderlab/check-proxies";
import { findOutsideAccess, placeholderTargets } from "@leaderlab/check-proxy-runner";

const engine = proxyEngines.traefik;

const dynamic = (middleware = "contentType: {}", balancer = "") => ({
  file: "dynamic.yaml",
  text: `http:
  routers:
    lnd: { entryPoints: [grpc], rule: "PathPrefix(\`/\`)", tls: { certResolver: theirs }, service: lnd, middlewares: [extra] }
    shop: { entryPoints: [grpc], rule: "PathPrefix(\`/shop\`)", service: shop }
  middlewares:
    extra: { ${middleware} }
  serversTransports:
    lnd: { rootCAs: [/theirs/ca], certificates: [{ certFile: /theirs/crt, keyFile: /theirs/key }] }
  services:
    lnd: { loadBalancer: { serversTransport: lnd, servers: [{ url: "https://theirs:10009" }], ${balancer} } }
    shop: { loadBalancer: { Servers: [{ URL: "http://theirs:80" }] } }
tls:
  certificates: [{ certFile: /theirs/crt, keyFile: /theirs/key }]
  options: { default: { clientAuth: { caFiles: [/theirs/ca] } } }
`,
});

const staticFile = (timeouts = "") => ({
  file: "traefik.yaml",
  text: `entryPoints:
  grpc: { address: "theirs:10009", transport: { respondingTimeouts: { ${timeouts} } } }
providers: { docker: { endpoint: theirs } }
accessLog: { filePath: /theirs/log }
certificatesResolvers: { theirs: { acme: {} } }
`,
});

const flags = {
  file: "compose.yaml",
  text: "services: { traefik: { command: [--entryPoints.grpc.transport.respondingTimeouts.readTimeout=0] } }",
};

test("Traefik's copy has none of the user's addresses, files or providers", () => {
  const login = "forwardAuth: { address: 'http://theirs', tls: { ca: /theirs/ca } }";
  const source = engine.combineFiles?.(dynamic(login), [staticFile()]) ?? assert.fail();
  const { fronts, finish, admissions = [] } = engine.forLab(source, placeholderTargets);
  for (const front of fronts) front.listen(1234);
  const copy = finish?.("") ?? "";
  assert.doesNotMatch(copy, /theirs/);
  assert.match(copy, /"address": "127.0.0.1:1234"/);
  assert.deepEqual(
    admissions.map(({ name }) => name),
    ["forwardAuth", "clientAuth"],
  );
});

test("Traefik is not run if the copy would not behave like the original", async () => {
  const find = (source: ReturnType<typeof dynamic>, ...others: (typeof source)[]) =>
    findOutsideAccess(engine, engine.combineFiles?.(source, others) ?? source);
  assert.equal(await find(dynamic("forwardAuth: { authResponseHeaders: [X-User] }")), undefined);
  for (const [reason, source, ...others] of [
    [/remove the macaroon/, dynamic("forwardAuth: { authResponseHeaders: [Macaroon] }")],
    [/remove the macaroon/, dynamic("forwardAuth: { authResponseHeadersRegex: ^Grpc- }")],
    [/is a plugin/, dynamic("plugin: { waf: {} }")],
    [/login is not defined/, dynamic("chain: { middlewares: [login] }")],
    [/is a template/, dynamic(`addPrefix: { prefix: '{{ env "A" }}' }`)],
    [/another program/, dynamic(undefined, "healthCheck: { path: //theirs/up }")],
    [/another program/, dynamic(undefined, "healthCheck: { path: /up, port: 9000 }")],
    [/different values/, dynamic(), staticFile("readTimeout: 0"), staticFile("readTimeout: 9s")],
  ] as const)
    assert.match((await find(source, ...others)) ?? "", reason);
});

test("Traefik's timeouts come from its static file, or else from its flags", () => {
  const read = (...others: (typeof flags)[]) =>
    proxyFormats.traefik.read(dynamic(), others).pools[0]?.idleLimits.map(({ ms }) => ms);
  assert.deepEqual(read(), [60_000]);
  assert.deepEqual(read(flags), []);
  assert.deepEqual(read(flags, staticFile()), [60_000]);
  assert.deepEqual(read(staticFile("readTimeout: 0s, writeTimeout: 30")), [30_000]);
});
