import assert from "node:assert/strict";
import { test } from "node:test";
import { haproxy, haproxyPools, readHaproxy } from "@leaderlab/check-proxies";
import { judgeFile } from "../../analysis/judge-file.ts";
import { listReportedRules } from "../../testing/reported-rules.ts";

const servers = (options: string) => `
    server lnd-1 10.0.0.1:8080 ${options}
    server lnd-2 10.0.0.2:8080 ${options}`;
const good = "check check-ssl verify none inter 1s fall 2 on-marked-down shutdown-sessions";

test("HAProxy's bare httpchk sends OPTIONS and checks only the status", async () => {
  const found = await listReportedRules(
    haproxy,
    `backend lnd\n    option httpchk${servers(good)}\n`,
  );
  assert.deepEqual(found, ["PROXY001 line 2", "PROXY005 line 2"]);
});

test("a check of the body, sessions that are cut and long timeouts give no findings", async () => {
  const text = `defaults
    mode tcp
    timeout client 30s
    timeout server 30s
    timeout tunnel 24h
    option httpchk GET /v1/state
    http-check expect string '"state":"SERVER_ACTIVE"'
    default-server ${good} port 8080
backend lnd_grpc${servers("")}
`;
  assert.deepEqual(await listReportedRules(haproxy, text), []);
});

test("a server that tracks the health of another node cannot be used", () => {
  const configErrors = (tracked: string) => {
    const text = `backend rest${servers(good)}
backend grpc
    server a 10.0.0.1:10009 track rest/lnd-1
    server b 10.0.0.2:10009 track rest/${tracked}
`;
    const [, grpc] = haproxyPools(readHaproxy({ file: "haproxy.cfg", text }), []);
    return grpc?.servers.flatMap(({ refusal }) => refusal?.message ?? []);
  };
  assert.deepEqual(configErrors("lnd-2"), []);
  assert.deepEqual(configErrors("lnd-1"), [
    "server b tracks the health of 10.0.0.1, so it gets traffic while that node leads, and none while 10.0.0.2 does",
  ]);
});

test("defaults apply to a backend, and `from` names others than the last", async () => {
  const text = `defaults slow
    timeout server 50s
    mode http
defaults long
    timeout server 24h
    mode http
backend lnd_rest from slow
    option httpchk GET /v1/state
    http-check expect rstring SERVER_ACTIVE${servers(`ssl ${good}`)}
backend lnd_other
    option httpchk GET /v1/state
    http-check expect rstring SERVER_ACTIVE${servers(`ssl ${good}`)}
`;
  assert.deepEqual(await listReportedRules(haproxy, text), ["PROXY004 line 2"]);
});

test("a pattern is tried on lnd's answer in each state", async () => {
  const checked = async (expect: string) =>
    await listReportedRules(
      haproxy,
      `backend lnd\n    option httpchk GET /v1/state\n    http-check expect ${expect}${servers(good)}\n`,
    );
  assert.deepEqual(await checked("string ACTIVE"), ["PROBE012 line 3"]);
  assert.deepEqual(await checked(`string '"State":"SERVER_ACTIVE"'`), ["PROBE001 line 3"]);
  assert.deepEqual(await checked("! string WAITING_TO_START"), ["PROBE012 line 3"]);
  assert.deepEqual(await checked('rstring "state.*SERVER_ACTIVE"'), []);
  assert.deepEqual(await checked("rstring state"), ["PROXY001 line 3"]);
});

test("late checks, kept sessions and a trailing slash are found at their positions", async () => {
  const text = `listen lnd
    bind :8080
    option httpchk GET /v1/state/
    http-check expect rstring SERVER_ACTIVE${servers("check check-ssl verify none inter 30s fall 3")}
`;
  const found = ["PROXY002 line 5", "PROXY003 line 5", "PROXY006 line 3"];
  assert.deepEqual(await listReportedRules(haproxy, text), found);
});

test("conditions are not evaluated, and a missing closing quote is reported with its position", async () => {
  const { notices } = await judgeFile(
    { file: "h.cfg", text: "backend lnd\n  .if defined(A)\n  server a b:8080 check\n  .endif\n" },
    { contract: "serving", kind: "haproxy" },
  );
  assert.match(notices.map(({ message }) => message).join("; "), /\.if is not evaluated/);
  const broken = { file: "h.cfg", text: 'backend lnd\n  acl a "b\n' };
  assert.throws(() => haproxy.read(broken), /not closed on its line/);
});

test("a server that follows another one has its check, but ends its connections by itself", async () => {
  const text = (check: string, cut: string) => `defaults
    mode tcp
    timeout tunnel 24h
backend lnd_rest
    ${check}${servers(good)}
backend lnd_grpc
    server lnd-1 10.0.0.1:10009 track lnd_rest/lnd-1 ${cut}
    server lnd-2 10.0.0.2:10009 track lnd_rest/lnd-2 ${cut}
`;
  const found = async (check: string, cut = "on-marked-down shutdown-sessions") =>
    await listReportedRules(haproxy, text(check, cut));
  const body = "option httpchk GET /v1/state\n    http-check expect string SERVER_ACTIVE";
  assert.deepEqual(await found(body), []);
  assert.deepEqual(await found(body, ""), ["PROXY003 line 10"]);
  assert.deepEqual(await found("mode tcp"), ["PROXY001 line 4", "PROXY001 line 4"]);
});

test("a request of tcp-check may be sent in several parts, and a regular expression keeps its backslashes", async () => {
  const text = `backend lnd
    option tcp-check
    tcp-check connect port 8080 ssl
    tcp-check send GET\\ /v1/state\\ HTTP/1.0\\r\\n
    tcp-check send \\r\\n
    tcp-check expect rstring \\"state\\":\\s*\\"SERVER_ACTIVE${servers(good)}
`;
  assert.deepEqual(await listReportedRules(haproxy, text), []);
});

test("a configuration is recognised by sections with an address or the name of their defaults", () => {
  for (const head of ["backend lnd from long", "listen lnd 10.0.0.9:10009", "backend lnd # all"]) {
    const text = `${head}${servers("check")}\n`;
    assert.ok(haproxy.recognises({ file: "proxy.txt", text }), head);
  }
});

test("an option that only one server lacks is reported on that server's line", async () => {
  const options = `ssl ${good} port 8080`;
  const found = (first: string, second: string) =>
    listReportedRules(
      haproxy,
      `listen lnd
    bind :443 ssl
    option httpchk GET /v1/state
    http-check expect string SERVER_ACTIVE
    server lnd-1 10.0.0.1:10009 ${first}
    server lnd-2 10.0.0.2:10009 ${second}
`,
    );
  assert.deepEqual(await found(options, options), []);
  for (const [option, rule] of [
    ["check-ssl ", "PROXY007"],
    ["ssl ", "PROXY007"],
    ["verify none ", "PROXY007"],
    ["on-marked-down shutdown-sessions ", "PROXY003"],
  ] as const) {
    const lacking = options.replace(option, "");
    assert.deepEqual(await found(options, lacking), [`${rule} line 6`], option);
    assert.deepEqual(await found(lacking, options), [`${rule} line 5`], option);
  }
  assert.deepEqual(await found(options, `ssl ${good}`), ["PROXY007 line 6"]);
});
