import assert from "node:assert/strict";
import { test } from "node:test";
import { proxyEngines, proxyFormats } from "@leaderlab/check-proxies";
import { findObstacle, placeholderTargets } from "@leaderlab/check-proxy-runner";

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

const edit = (source: ReturnType<typeof dynamic>, from: string, to: string) => ({
  ...source,
  text: source.text.replace(from, to),
});
const onRestPort = (source: ReturnType<typeof dynamic>) => edit(source, ":10009", ":8080");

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
    findObstacle(engine, engine.combineFiles?.(source, others) ?? source);
  assert.equal(await find(dynamic("forwardAuth: { authResponseHeaders: [X-User] }")), undefined);
  for (const [reason, source, ...others] of [
    [/remove the macaroon/, dynamic("forwardAuth: { authResponseHeaders: [Macaroon] }")],
    [/remove the macaroon/, dynamic("forwardAuth: { authResponseHeadersRegex: ^Grpc- }")],
    [/is a plugin/, dynamic("plugin: { waf: {} }")],
    [/login is not defined/, dynamic("chain: { middlewares: [login] }")],
    [/is a template/, dynamic(`addPrefix: { prefix: '{{ env "A" }}' }`)],
    [/another program/, dynamic(undefined, "healthCheck: { path: //theirs/up }")],
    [/another program/, dynamic(undefined, "healthCheck: { path: /up, port: 9000 }")],
    [/another program/, dynamic(undefined, "healthCheck: { path: /up, port: 1000 }")],
    [/another program/, onRestPort(dynamic(undefined, "healthCheck: { path: /up, port: 8008 }"))],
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

test("the health checks of Traefik's other services lose their port", () => {
  const source = edit(dynamic(), "Servers:", "healthCheck: { path: /, port: 9000 }, Servers:");
  assert.doesNotMatch(engine.forLab(source, placeholderTargets).finish?.("") ?? "9000", /9000/);
});

test("a router leads to lnd if it mirrors requests there", () => {
  const mirror =
    "  services:\n    both: { mirroring: { service: shop, mirrors: [{ name: lnd }] } }";
  const source = edit(edit(dynamic(), "  services:", mirror), "service: lnd,", "service: both,");
  const [front] = engine.forLab(source, placeholderTargets).fronts;
  assert.ok(front?.pools.some(({ subject }) => subject === "http service lnd"));
});

test("a file with a service of the same name is for another Traefik", () => {
  const combine = (service: string) => {
    const text = `http:\n  routers: { more: { rule: a, service: lnd } }\n  services: { ${service}: {} }`;
    return engine.combineFiles?.(dynamic(), [{ file: "more.yaml", text }]).text ?? "";
  };
  assert.match(combine("blog"), /"more"/);
  assert.doesNotMatch(combine("lnd"), /"more"/);
});

test("insecureSkipVerify is found in any of Traefik's files", () => {
  const skips = (source: typeof flags, text = "") =>
    proxyFormats.traefik.read(source, [{ file: "a.yaml", text }]).pools[0]?.skipsVerification;
  const withoutTransport = edit(dynamic(), "serversTransport: lnd, ", "");
  const withOther = edit(dynamic(), "serversTransport: lnd", "serversTransport: open");
  const insecure = "{ insecureSkipVerify: true }";
  assert.equal(skips(dynamic(), `serversTransport: ${insecure}`), false);
  assert.equal(skips(withoutTransport), false);
  assert.equal(skips(withoutTransport, `serversTransport: ${insecure}`), true);
  assert.equal(skips(withOther, `http: { serversTransports: { open: ${insecure} } }`), true);
});
