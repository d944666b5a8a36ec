import assert from "node:assert/strict";
import { test } from "node:test";
import { calculateBounds } from "./calculate-bounds.ts";
import { exampleIncident } from "./incident-input.ts";

test("lnd's defaults have the bounds that `timing` prints", () => {
  const { noLeaderMs, splitBrainMs } = calculateBounds(exampleIncident) ?? assert.fail();
  assert.deepEqual([noLeaderMs, Math.round(splitBrainMs / 100)], [93_500, 672]);
});

test("a distant etcd lengthens the time without a leader", () => {
  const bounds = calculateBounds({ ...exampleIncident, latency: "50" });
  assert.ok(bounds !== undefined && bounds.noLeaderMs > 93_500 + 537 * 50);
});

test("split brain has no bound without a health check", () => {
  const bounds = calculateBounds({ ...exampleIncident, conf: "healthcheck.leader.attempts=0" });
  assert.equal(bounds?.splitBrainMs, Number.POSITIVE_INFINITY);
});

test("an lnd.conf that lnd rejects has no bounds, and neither has a single node", () => {
  assert.equal(calculateBounds({ ...exampleIncident, nodes: "1" }), undefined);
  assert.equal(calculateBounds({ ...exampleIncident, conf: "cluster.ttl=15" }), undefined);
});

test("the bounds follow the database and the takeover, and name both", () => {
  const postgres = calculateBounds({ ...exampleIncident, conf: "db.backend=postgres" });
  assert.equal(
    Math.round((postgres?.splitBrainMs ?? 0) / 100),
    601,
    "a pause is worse than a partition",
  );
  assert.match(postgres?.assumptions ?? "", /Postgres.* 3 s, as for a node without channels/);
  const slow = calculateBounds({ ...exampleIncident, takeover: "600.2" });
  assert.equal(slow?.noLeaderMs, 690_700);
  assert.match(slow?.assumptions ?? "", /in etcd, and a takeover of 600\.2 s\.$/);
});

test("the shortest takeover that a drill prints is accepted", () => {
  const bounds = calculateBounds({ ...exampleIncident, takeover: "0.1" });
  assert.match(bounds?.assumptions ?? "", /a takeover of 0\.1 s\.$/);
  assert.equal(calculateBounds({ ...exampleIncident, takeover: "" }), undefined);
});
