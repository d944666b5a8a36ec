// How the rules' findings and a run of the same proxy add up.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { checkFolder } from "../../packages/check/core/src/testing/check-folder.ts";
import { needs, parts } from "../harness/required-part.ts";

describe("a proxy that is read and run", { concurrency: 2 }, () => {
  test("no-rest-tls in lnd.conf is not called an assumption", needs(parts.nginx), async () => {
    const files = {
      "lnd.conf": "[Application Options]\nrestlisten=172.18.0.5:8080\nno-rest-tls=true\n",
      "site.conf":
        "upstream lnd { server 172.18.0.5:8080; }\nserver { location / { proxy_pass http://lnd; proxy_buffering off; } }",
    };
    const { reports, outcome } = await checkFolder(files, { isLintOnly: false });
    assert.deepEqual([outcome, reports.flatMap(({ scenarios }) => scenarios).length], ["holds", 2]);
    assert.doesNotMatch(JSON.stringify(reports), /assumed that lnd has no-rest-tls/);
  });

  test(
    "a mistake in a ConfigMap gives one finding, also on a port for plain HTTP/2",
    needs(parts.haproxy),
    async () => {
      const config =
        "listen lnd\n  mode http\n  bind :10009 proto h2\n  timeout client 24h\n  timeout server 24h\n  server lnd lnd:10009 ssl verify none alpn h2\n";
      const data = JSON.stringify({ "haproxy.cfg": config });
      const files = {
        "lb.yaml": `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: ${data}\n`,
      };
      // An error has to be silenced for its file to be run.
      const { reports } = await checkFolder(files, { isLintOnly: false, ignore: ["PROXY008"] });
      const [{ scenarios, silenced = [] } = assert.fail()] = reports;
      assert.deepEqual([scenarios.length, silenced.map(({ rule }) => rule)], [2, ["PROXY008"]]);
    },
  );
});
