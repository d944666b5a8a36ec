import assert from "node:assert/strict";
import { test } from "node:test";
import { generators } from "@leaderlab/check-formats";
import { withoutRunProxies } from "@leaderlab/check-lint";
import { generateDefaults } from "@leaderlab/check-proxies";
import { formatReports } from "@leaderlab/check-report";
import { checkFolder } from "../../testing/check-folder.ts";

const haproxy = generators.haproxy(generateDefaults);

test("every format says that a proxy was only read, and how to run it", async () => {
  const { reports, outcome } = await checkFolder({ "haproxy.cfg": haproxy });
  assert.equal(outcome, "holds");
  for (const format of ["table", "json", "sarif", "junit", "github", "markdown", "tap"] as const)
    assert.match(
      formatReports(reports, format).replaceAll("\\", ""),
      /Only read, not run: haproxy.cfg. To test it, omit --lint-only/,
      format,
    );
});

test("a proxy that check cannot start needs --url", async () => {
  const { text } = await checkFolder({ "envoy.yaml": generators.envoy(generateDefaults) });
  assert.match(text, /Only read, not run: envoy.yaml. To test it, start it and pass --url/);
});

test("a proxy in a ConfigMap is listed by its key, until a scenario has run it", async () => {
  const data = JSON.stringify({ "lb.cfg": haproxy });
  const manifest = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: lb}\ndata: ${data}\n`;
  const [report = assert.fail()] = (await checkFolder({ "lb.yaml": manifest })).reports;
  assert.deepEqual(report.unrunProxies, [{ name: "lb.cfg", needsUrl: false }]);
  const run = { scenario: "steady state", subject: "lb.cfg", holds: true };
  const scenarios = [{ ...run, demands: [], measures: [], lanes: [] }];
  assert.equal(withoutRunProxies([{ ...report, scenarios }])[0]?.unrunProxies, undefined);
});

test("a proxy in a Secret needs --url, because check never runs it", async () => {
  const data = JSON.stringify({ "lb.cfg": haproxy });
  const manifest = `apiVersion: v1\nkind: Secret\nmetadata: {name: lb}\nstringData: ${data}\n`;
  const { text } = await checkFolder({ "lb.yaml": manifest });
  assert.match(text, /Only read, not run: lb.cfg in a Secret. To test it, start it and pass --url/);
});

test("a proxy that was only read gets no annotation on GitHub", async () => {
  const { reports } = await checkFolder({ "haproxy.cfg": haproxy });
  assert.doesNotMatch(formatReports(reports, "github"), /^::.*Only read/m);
});
