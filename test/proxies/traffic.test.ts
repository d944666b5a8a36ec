// Gives the real proxies one mistake each, which only an app's traffic shows.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { checkFile, proxyContract } from "@leaderlab/check-core";
import { generators } from "@leaderlab/check-formats";
import { outcomeOf } from "@leaderlab/check-model";
import { generateDefaults, type ProxyEngineName } from "@leaderlab/check-proxies";
import { checkProxy } from "@leaderlab/check-proxy-runner";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const haproxy = (line: string) => `defaults
  mode http
  timeout connect 5s
  timeout client 24h
  timeout server 24h
  timeout check 3s
listen rest
  bind :8080 ssl crt /etc/ssl/lnd.pem
  balance first
  option httpchk GET /v1/state
  http-check expect string SERVER_ACTIVE
  ${line}
  default-server ssl verify none inter 2s fall 2 rise 1 on-marked-down shutdown-sessions
  server node1 10.0.0.1:8080 check
  server node2 10.0.0.2:8080 check
`;

/** Terminates TLS for gRPC. In HTTP mode, HAProxy resets a broken call with REFUSED_STREAM. */
const haproxyForGrpc = (mode: string) =>
  haproxy(`mode ${mode}`)
    .replaceAll(":8080 check", ":10009 alpn h2 check check-ssl check-alpn http/1.1 port 8080")
    .replace("lnd.pem", "lnd.pem alpn h2");

const caddy = (line: string) => `:8080 {
  reverse_proxy https://10.0.0.1:8080 https://10.0.0.2:8080 {
    lb_policy first
    health_uri /v1/state
    health_body SERVER_ACTIVE
    health_interval 2s
    health_timeout 3s
    transport http {
      tls_insecure_skip_verify
      versions 1.1
      ${line}
    }
  }
}
`;

const nginx = (from: string | RegExp, to: string) =>
  generators.nginx(generateDefaults).replace(from, to);

const underPrefix = `http-request deny unless { path_beg /ln/ }
  http-request replace-path ^/ln(/.*) \\1`;
const ownMacaroon = "Grpc-Metadata-macaroon 0201036c6e64";

const checksWithMacaroon = haproxy("").replace(
  /option httpchk.*\n.*/,
  `option httpchk\n  http-check send meth GET uri /v1/getinfo hdr ${ownMacaroon}\n  http-check expect string alias`,
);

type Engine = ProxyEngineName & keyof typeof parts;

/** Each row has the IDs of the requirements that fail, then `|`, then those that are tolerated. */
const rows: readonly (readonly [Engine, text: string, string, scenario?: "idle"])[] = [
  ["haproxy", haproxy(""), "|"],
  ["haproxy", checksWithMacaroon, "|"],
  ["haproxy", haproxy("retry-on all-retryable-errors"), "writes-once|"],
  [
    "haproxy",
    haproxy("retry-on all-retryable-errors\n  http-request disable-l7-retry if METH_POST"),
    "|",
  ],
  ["haproxy", haproxy("http-request del-header Grpc-Metadata- -m beg"), "passes-macaroon|"],
  ["haproxy", haproxy(`http-request add-header ${ownMacaroon}`), "passes-macaroon|"],
  ["haproxy", haproxy("http-request deny if METH_DELETE"), "|deletes"],
  ["haproxy", haproxy("http-request deny unless { path_beg /v1/ }"), "|subservers"],
  ["haproxy", haproxy(underPrefix), "|"],
  ["haproxy", haproxyForGrpc("http"), "writes-once|"],
  ["haproxy", haproxyForGrpc("tcp"), "|"],
  ["nginx", nginx(/proxy_set_header (Upgrade|Connection).*/g, ""), "|web-sockets"],
  ["nginx", nginx("client_max_body_size 0;", ""), "|two-way-streams"],
  ["nginx", nginx("proxy_buffering off;", "$& client_max_body_size 64k;"), "|large-requests"],
  ["nginx", nginx("proxy_buffering off;", ""), "streams-start|"],
  ["nginx", nginx("client_body_timeout 24h;", ""), "|other-idle-streams", "idle"],
  ["caddy", caddy("response_header_timeout 30s"), "|other-idle-streams", "idle"],
];

for (const [index, [engine, text, expected, scenario = "steady"]] of rows.entries()) {
  test(`${engine}, row ${index + 1}: ${expected}`, needs(parts[engine]), async () => {
    const [verdict] = await checkProxy({
      clock: createRealClock(),
      random: createSystemRandom(),
      proxy: { kind: "config", engine, source: { file: engine, text } },
      subject: engine,
      nodes: 2,
      scenarios: [scenario],
    });
    const { demands = [], tolerated = [] } = verdict ?? assert.fail();
    const missed = [demands.filter(({ holds }) => !holds), tolerated];
    const ids = missed.map((list) => list.map(({ id }) => id).join()).join("|");
    assert.equal(ids, expected, JSON.stringify(missed));
  });
}

function check(file: string, text: string) {
  const folder = temporaryFolder();
  writeFileSync(join(folder.path, file), text);
  return checkFile(join(folder.path, file)).finally(() => folder[Symbol.dispose]());
}

test("a failure in the steady state ends the check", needs(parts.haproxy), async () => {
  const report = await check("haproxy.cfg", haproxy(`http-request add-header ${ownMacaroon}`));
  assert.deepEqual(
    report.scenarios.map(({ scenario }) => scenario),
    ["steady state"],
  );
  assert.deepEqual(
    report.findings.map(({ rule }) => rule),
    ["PROXY009"],
  );
  assert.match(report.notices.at(-1)?.message ?? "", /^the other scenarios, because/);
});

test(
  "proxyContract does not pass a condition that check leaves unjudged",
  needs(parts.haproxy),
  async () => {
    const text = haproxy(".if defined(PANIC)\n  option allbackups\n  .endif");
    const [steady] = proxyContract({ scenarios: ["steady"] }).cases;
    await assert.rejects(
      async () => steady?.run({ config: { file: "haproxy.cfg", text } }),
      /\.if .* not evaluated/,
    );
  },
);

test(
  "streams that stay on a frozen leader fail both check and proxyContract",
  needs(parts.caddy),
  async () => {
    const config = { file: "Caddyfile", text: caddy("") };
    const report = await check(config.file, config.text);
    assert.equal(outcomeOf(report), "broken");
    const failed = report.scenarios.filter(({ holds }) => !holds).map(({ scenario }) => scenario);
    assert.deepEqual(failed, ["SIGSTOP of the leader, then SIGCONT"]);
    const [freeze] = proxyContract({ scenarios: ["freeze"] }).cases;
    await assert.rejects(async () => freeze?.run({ config }), /PROXY003: Caddy does not close/);
  },
);
