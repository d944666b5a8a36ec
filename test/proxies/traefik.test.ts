// Runs real Traefik on files with one mistake each, and on the same files after `check`'s advice.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { checkFile } from "@leaderlab/check-core";
import { generators } from "@leaderlab/check-formats";
import { outcomeOf } from "@leaderlab/check-model";
import { generateDefaults } from "@leaderlab/check-proxies";
import { checkProxy } from "@leaderlab/check-proxy-runner";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const traefik = ({ middleware = "contentType: {}", transport = "", rest = "" } = {}) => `http:
  routers:
    grpc: { entryPoints: [grpc], rule: "Host(\`ln.example\`)", tls: {}, service: leaderlab-grpc, middlewares: [extra] }
    rest: { entryPoints: [rest], rule: "PathPrefix(\`/\`)", service: leaderlab-rest, middlewares: [extra] }
    dashboard: { entryPoints: [rest], rule: "PathPrefix(\`/dashboard\`)", service: api@internal, middlewares: [elsewhere] }
  middlewares:
    extra: { ${middleware} }
  serversTransports:
    lnd: { rootCAs: [/etc/traefik/lnd.crt], ${transport} }
  services:
    leaderlab-grpc: { loadBalancer: { serversTransport: lnd, servers: [{ url: "https://proxy:11009" }] } }
    leaderlab-rest: { loadBalancer: { serversTransport: lnd, servers: [{ url: "https://proxy:8090" }] } }
${rest}`;

/** Resolves with the requirements that are missed, and after a `|` with those that are only warnings. */
async function run(text: string, scenario: "steady" | "idle" = "steady") {
  const [verdict] = await checkProxy({
    clock: createRealClock(),
    random: createSystemRandom(),
    proxy: { kind: "config", engine: "traefik", source: { file: "dynamic.yaml", text } },
    subject: "traefik",
    nodes: 2,
    scenarios: [scenario],
  });
  const { demands = [], tolerated = [] } = verdict ?? assert.fail();
  const missed = [demands.filter(({ holds }) => !holds), tolerated];
  return missed.map((list) => list.map(({ id }) => id).join()).join("|");
}

const withTraefik = needs(parts.traefik);

test("the generated file passes, and fails if it terminates TLS", withTraefik, async () => {
  const text = generators.traefik(generateDefaults);
  assert.equal(await run(text), "|");
  assert.match(await run(text.replaceAll("{ passthrough: true }", "{}")), /^leader-responds/);
});

test("a login is turned off, and other routers need not work", withTraefik, async () => {
  assert.equal(await run(traefik({ middleware: "basicAuth: { usersFile: /etc/users }" })), "|");
});

test("gRPC fails without HTTP/2", withTraefik, async () => {
  assert.match(await run(traefik({ transport: "disableHTTP2: true" })), /^leader-responds/);
});

test("the default readTimeout cuts two-way streams, and 0 does not", withTraefik, async () => {
  assert.equal(await run(traefik(), "idle"), "|other-idle-streams");
  const rest = "entryPoints: { grpc: { transport: { respondingTimeouts: { readTimeout: 0 } } } }";
  assert.equal(await run(traefik({ rest }), "idle"), "|");
});

test("buffering fails in front of a single node too", withTraefik, async () => {
  using folder = temporaryFolder();
  const file = join(folder.path, "dynamic.yaml");
  const text = traefik({ middleware: "buffering: { maxRequestBodyBytes: 20000000 }" });
  writeFileSync(file, text.replace(/.*leaderlab-grpc.*\n/g, "").replaceAll("leaderlab-", "lnd-"));
  const report = await checkFile(file);
  assert.equal(outcomeOf(report), "broken");
  assert.match(JSON.stringify(report.findings), /nothing arrived on .*`buffering` middleware/);
});

test("what Traefik only logs and skips is refused with its reason", withTraefik, async () => {
  await assert.rejects(
    run(traefik({ middleware: "stripPrefixRegex: { regex: ['('] }" })),
    /refuses the lab's copy of dynamic.yaml \(router \w+@file: .*missing closing \)/,
  );
  await assert.rejects(run(traefik({ transport: "disableHTTP3: true" })), /field not found/);
});

test("a TOML file is run, and the report has Traefik's reason", withTraefik, async () => {
  using folder = temporaryFolder();
  const file = join(folder.path, "dynamic.toml");
  const router = '[http.routers.lnd]\nrule = "Hots(`a`)"\nservice = "lnd"\n';
  writeFileSync(
    file,
    `${router}[[http.services.lnd.loadBalancer.servers]]\nurl = "https://lnd:8080"\n`,
  );
  const report = await checkFile(file);
  assert.equal(outcomeOf(report), "could-not-run");
  assert.match(JSON.stringify(report), /unsupported function: Hots/);
});

const compose = (flag: string) => `services:
  traefik:
    image: traefik:v3.7
    command:
      - --providers.docker
      - --entrypoints.websecure.address=:443
      - ${flag}
  node:
    image: lightninglabs/lnd:v0.20.0-beta
    command: [--bitcoin.regtest, --bitcoin.node=neutrino, --restlisten=0.0.0.0:8080]
    restart: always
    labels:
      - traefik.http.routers.api.rule=Host(\`\${DOMAIN}\`) && PathPrefix(\`/node\`)
      - traefik.http.routers.api.tls.certresolver=acme
      - traefik.http.routers.api.middlewares=officeOnly,strip
      - traefik.http.middlewares.officeOnly.ipallowlist.sourcerange=10.0.0.0/8,192.168.0.0/16
      - traefik.http.middlewares.strip.stripprefix.prefixes=/node
      - traefik.http.services.api.loadbalancer.server.port=8080
      - traefik.http.services.api.loadbalancer.server.scheme=https
`;

test("labels are run with the flags of Traefik's container", withTraefik, async () => {
  using folder = temporaryFolder();
  const file = join(folder.path, "compose.yaml");
  for (const [flag, outcome] of [
    ["--serversTransport.insecureSkipVerify", "holds"],
    ["--accesslog", "broken"],
  ] as const) {
    writeFileSync(file, compose(flag));
    const report = await checkFile(file);
    assert.equal(outcomeOf(report), outcome, JSON.stringify([report.findings, report.notices]));
    assert.notEqual(report.scenarios.length, 0);
  }
});
