import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "../../analysis/judge-file.ts";

const haproxy = (server: string, more = "") =>
  `defaults\n  mode tcp\n${more}backend lnd\n  option httpchk GET /v1/state\n  default-server check ${server}\n  server a 10.0.0.1:10009\n  server b 10.0.0.2:10009\n`;

const envoy = (check: string) => `static_resources:
  clusters:
  - name: lnd
    health_checks: [{${check}, http_health_check: {path: /v1/state}}]
    load_assignment:
      endpoints:
      - lb_endpoints:
        - endpoint: {address: {socket_address: {address: lnd-1, port_value: 8080}}}
        - endpoint: {address: {socket_address: {address: lnd-2, port_value: 8080}}}
`;

const caddy = (lines: string) =>
  `:443 {\n  reverse_proxy lnd-1:8080 lnd-2:8080 {\n    health_uri /v1/state\n    ${lines}\n  }\n}\n`;

/**
 * How long a server that hangs stays in use, in seconds.
 *
 * - HAProxy, src/check.c: the next check is due `inter` (`fastinter` after a failure) after the end of the last one,
 * which ends at `timeout check`, or at `inter` without it. - Envoy, health_checker_base_impl.cc: the interval's timer
 * starts when a check has ended. - Caddy, reverseproxy/healthchecks.go: a ticker starts checks whether or not the last
 * one has ended.
 */
const rows: readonly (readonly [
  kind: "haproxy" | "envoy" | "caddy",
  text: string,
  seconds: string,
])[] = [
  ["haproxy", haproxy("inter 20s fall 3"), "120 s"],
  ["haproxy", haproxy("inter 30s fall 2", "  timeout check 5s\n"), "70 s"],
  ["haproxy", haproxy("inter 60s fastinter 1s fall 3", "  timeout check 1s\n"), "65 s"],
  ["envoy", envoy("interval: 20s, timeout: 5s, unhealthy_threshold: 3"), "75 s"],
  ["caddy", caddy("health_interval 30s\n    health_timeout 5s\n    health_fails 2"), "65 s"],
];

test("a server that hangs is taken out as late as each proxy's source says", async () => {
  for (const [kind, text, seconds] of rows) {
    const { findings } = await judgeFile({ file: "x", text }, { contract: "serving", kind });
    const late = findings.find(({ rule }) => rule === "PROXY002");
    assert.match(late?.message ?? "", new RegExp(`removed after ${seconds} `), text);
  }
});
