import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "../../analysis/judge-file.ts";
import { envoyWithRoute } from "../../testing/advice/proxy-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

const haproxy = (lines: string) => ({
  variant: "HAProxy",
  file: "haproxy.cfg",
  text: `backend lnd\n  mode http\n  ${lines}\n  server lnd 10.0.0.1:8080 ssl verify none\n`,
});
const retriesAll = "retry-on all-retryable-errors";
const limit = "http-request disable-l7-retry if METH_POST";

testAdvice("PROXY008", [
  {
    ...haproxy(retriesAll),
    follow: { says: ["conn-failure"], edit: [[retriesAll, "retry-on conn-failure"]] },
  },
  {
    ...haproxy(retriesAll),
    variant: "HAProxy, for GET",
    follow: { says: [limit], edit: [[retriesAll, `${retriesAll}\n  ${limit}`]] },
  },
  {
    ...envoyWithRoute("retry_policy: {retry_on: 'connect-failure,5xx'}"),
    follow: { says: ["connect-failure"], edit: [[",5xx", ""]] },
  },
]);

test("a retry that cannot repeat a write is not reported", async () => {
  for (const source of [
    haproxy(`${retriesAll}\n  retries 0`),
    haproxy(`${retriesAll}\n  mode tcp`),
    haproxy(`${retriesAll}\n  http-request deny unless METH_GET`),
    haproxy("retry-on conn-failure 503"),
    envoyWithRoute("retry_policy: {retry_on: 5xx, num_retries: 0}"),
    envoyWithRoute("retry_policy: {retry_on: reset-before-request}"),
    envoyWithRoute(
      "retry_policy: {retry_on: 5xx, retriable_request_headers: [{name: ':method', exact_match: GET}]}",
    ),
  ]) {
    const { findings, judged } = await judgeFile(source, { contract: "serving" });
    assert.ok(judged > 0 && !findings.some(({ rule }) => rule === "PROXY008"), source.text);
  }
});
