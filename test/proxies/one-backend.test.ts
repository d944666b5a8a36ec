import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { proxyContract } from "../../packages/check/core/src/contracts/proxy-contract.ts";
import { checkFile } from "../../packages/check/core/src/pipeline/project/check-paths.ts";
import { readSettings } from "../../packages/check/lint/src/analysis/check-settings.ts";
import { outcomeOf } from "../../packages/check/model/src/results/check-report.ts";
import { formatReports } from "../../packages/check/report/src/format-reports.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

async function check(file: string, text: string, isLintOnly = false) {
  const report = await checkFile({ file, text }, readSettings("checkFile", { isLintOnly }));
  const demands = report.scenarios.flatMap((scenario) => scenario.demands);
  return {
    ...report,
    outcome: outcomeOf(report),
    errors: report.findings.filter(({ severity }) => severity === "error"),
    notes: report.notices.map(({ message }) => message).join("\n"),
    written: demands.flatMap(({ id, holds, protocol }) =>
      id === "writes" && holds ? protocol : [],
    ),
  };
}

const haproxy = (options: string) =>
  `listen lnd\n  bind :8080\n  timeout tunnel 24h\n  server lnd lnd:8080 ${options}\n`;

/** These tests mostly wait, so they run concurrently. */
describe("a proxy with one backend", { concurrency: 2 }, () => {
  const files = { nginx: "conf", haproxy: "cfg", caddy: "Caddyfile" } as const;
  for (const name of ["nginx", "haproxy", "caddy"] as const) {
    test(`${name} runs as it is deployed on a shared host`, needs(parts[name]), async () => {
      const file = `shared-host.${files[name]}`;
      const text = readFileSync(new URL(`configurations/${file}`, import.meta.url), "utf8");
      const { errors, problems, written, notes, scenarios } = await check(file, text);
      assert.deepEqual([errors, problems, written], [[], [], ["grpc", "rest"]]);
      assert.equal(scenarios.length, 2);
      assert.match(notes, /failovers do not apply/);
      assert.match(notes, /who may connect, and how often: .* turned off/);
    });
  }

  test(
    "plain HTTP gets a node without REST TLS, and no file is written",
    needs(parts.nginx),
    async () => {
      using folder = temporaryFolder();
      const cache = join(folder.path, "cache");
      const { outcome, written, notes } = await check(
        "nginx.conf",
        `proxy_cache_path ${cache} keys_zone=a:1m;\nserver {\nlocation /lnd/ { proxy_pass http://127.0.0.1:8080/; proxy_buffering off; }\n}`,
      );
      assert.deepEqual([outcome, written, existsSync(cache)], ["could-not-run", ["rest"], false]);
      assert.match(notes, /assumed that lnd has no-rest-tls/);
    },
  );

  test("the PROXY protocol is a failure, with its cause", needs(parts.haproxy), async () => {
    const { errors } = await check(
      "haproxy.cfg",
      haproxy("ssl verify none send-proxy\n  mode http"),
    );
    assert.deepEqual(
      errors.map(({ rule }) => rule),
      ["PROXY007"],
    );
    assert.match(errors[0]?.message ?? "", /begin with a header of the PROXY protocol/);
  });

  test(
    "a prefix that reaches lnd is a failure, and a token is inconclusive",
    needs(parts.nginx),
    async () => {
      const site = (rule: string) =>
        `server {\n${rule}\nlocation /lnd/ { proxy_pass https://lnd:8080; }\n}`;
      const { errors } = await check("nginx.conf", site(""));
      assert.match(errors[0]?.message ?? "", /lnd answers 404 to the path/);
      const guarded = await check("nginx.conf", site('if ($http_token != "a") { return 401; }'));
      assert.deepEqual([guarded.outcome, guarded.errors], ["could-not-run", []]);
      assert.match(guarded.problems.join(), /GetInfo over REST gets HTTP status 401, and/);
    },
  );

  test("nginx runs a stream with its installed module", needs(parts.nginx), async () => {
    const text = "stream {\nserver { listen 9000; proxy_pass 10.0.0.2:10009; }\n}";
    const { problems, written } = await check("nginx.conf", text);
    assert.deepEqual([problems, written], [[], ["grpc"]]);
  });

  test("a backend that is only guessed to be lnd causes no error", needs(parts.nginx), async () => {
    const text = "server {\nlocation /lnd/ { proxy_pass https://10.0.0.2:8443; }\n}";
    const { outcome, errors, problems } = await check("nginx.conf", text);
    assert.deepEqual([outcome, errors], ["could-not-run", []]);
    assert.match(problems.join(), /10\.0\.0\.2:8443 is only guessed to be lnd/);
  });

  test(
    "a site that never mentions lnd runs after the advised change",
    needs(parts.nginx),
    async () => {
      const text = "server {\nlocation / { proxy_pass https://127.0.0.1:7001; }\n}";
      const report = await check("api.example.org", text);
      assert.equal(report.isUnrelated, true);
      assert.match(formatReports([report], "table"), /add the line `# lnd`/);
      assert.deepEqual((await check("api.example.org", `# lnd\n${text}`)).written, ["rest"]);
    },
  );

  test(
    "a ConfigMap's proxy is run, and its findings point into the manifest",
    needs(parts.haproxy),
    async () => {
      const config = haproxy("ssl verify none send-proxy\n  mode http");
      const text = `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata:\n  haproxy.cfg: |\n${config.replace(/^/gm, "    ")}`;
      const { errors } = await check("proxy.yaml", text);
      assert.deepEqual(
        errors.map(({ rule, position }) => `${rule} ${position?.file}:${position?.line}`),
        ["PROXY007 proxy.yaml:6"],
      );
      assert.deepEqual((await check("proxy.yaml", text, true)).scenarios, []);
    },
  );

  const site = (rules: string) =>
    `map $http_upgrade $hop { default upgrade; '' close; }
server {
  listen 80;
  ${rules}
  location / {
    proxy_pass https://wallet:8080; # lnd
    proxy_http_version 1.1;
    proxy_set_header Upgrade $http_upgrade;
    proxy_set_header Connection $hop;
    proxy_buffering off;
    proxy_read_timeout 24h;
  }
}`;

  test("a closed State route is no finding", needs(parts.nginx), async () => {
    const { findings, outcome } = await check("a.conf", site("location /v1/state { return 403; }"));
    assert.deepEqual([findings, outcome], [[], "holds"]);
  });

  test("a buffer is an error only if it holds a stream back", needs(parts.nginx), async () => {
    const buffered = site("").replace("proxy_buffering off;", "");
    const { errors } = await check("a.conf", buffered.replace("listen 80", "listen 443 ssl"));
    assert.match(
      errors.map(({ rule, advice }) => rule + advice).join(),
      /^PROXY004.*buffering off/,
    );
    // Without TLS, nginx passes each chunk of an HTTP/1.1 response on at once.
    assert.equal((await check("a.conf", buffered)).outcome, "holds");
  });

  test(
    "a buffer fails although a burst of messages would fill it",
    needs(parts.nginx),
    async () => {
      const location = (path: string, rule = "") =>
        `location ${path} { proxy_pass https://lnd:8080; proxy_http_version 1.0; ${rule} }`;
      const text = `server {\n${location("/v1/state", "proxy_buffering off;")}\n${location("/")}\n}`;
      const { errors } = await check("a.conf", text);
      assert.match(errors[0]?.message ?? "", /nothing arrived on GET \/v1\/invoices\/subscribe/);
    },
  );

  test("a proxy whose lab failed is not said to need its file", needs(parts.nginx), async () => {
    const real = createRealClock();
    let skippedMs = 0;
    // The clock jumps every 2 s, which looks like a stall. Each verdict uses up the time for repeats.
    const clock = {
      ...real,
      now: () => skippedMs + real.now() + 1200 * Math.floor(real.now() / 2000),
    };
    const onScenario = () => {
      skippedMs += 200_000;
    };
    const text = "server { location / { proxy_pass https://lnd:8080; proxy_http_version 1.0; } }";
    const settings = { ...readSettings("checkFile", { clock }), onScenario };
    const { scenarios, problems } = await checkFile({ file: "a.conf", text }, settings);
    assert.deepEqual([scenarios, problems.length], [[], 1], problems.join("\n"));
    assert.match(problems.join(), /the lab itself failed in 2 of 2/);
  });

  test("closed streams are not blamed on buffering", needs(parts.nginx), async () => {
    const { findings } = await check("a.conf", site("location ~ /subscribe { return 403; }"));
    assert.deepEqual([...new Set(findings.map(({ rule }) => rule))], ["PROXY010"]);
  });

  test("a run does not clear another ConfigMap with the same key", needs(parts.nginx), async () => {
    const map = (name: string, rules: string) =>
      `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\ndata:\n  a.conf: |\n${site(rules).replace(/^/gm, "    ")}\n`;
    const maps = [map("run", ""), map("read", "no_such_directive on;")];
    const { outcome, written, problems } = await check("maps.yaml", maps.join("---\n"));
    assert.deepEqual([outcome, written], ["could-not-run", ["rest"]]);
    assert.match(problems.join(), /a.conf was not run: .*no_such_directive/);
  });

  test("proxyContract fails on an error that only a rule finds", needs(parts.nginx), async () => {
    const [steady] = proxyContract({ scenarios: ["steady"] }).cases;
    const run = async (comment: string) => {
      const rule = `${comment}\nproxy_next_upstream http_500 non_idempotent;`;
      const upstream = "upstream lnd { server wallet:8080; keepalive 2; }\n";
      const text = upstream + site(rule).replace("wallet:8080", "lnd");
      await steady?.run({ config: { file: "a.conf", text } });
    };
    await assert.rejects(run(""), /PROXY008/);
    await run("# leaderlab-ignore PROXY008: accepted");
  });

  test(
    "a Compose config's proxy is run with its dollar signs unescaped",
    needs(parts.nginx),
    async () => {
      const text = `services:
  nginx: { image: nginx, configs: [{ source: site, target: /etc/nginx/conf.d/default.conf }] }
configs:
  site:
    content: |
      server {
        listen 80;
        location / { proxy_set_header Host $$host; proxy_pass https://lnd:8080; }
      }
`;
      assert.deepEqual((await check("compose.yaml", text)).written, ["rest"]);
    },
  );
});
