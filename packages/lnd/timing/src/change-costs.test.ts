import assert from "node:assert/strict";
import { test } from "node:test";
import {
  explainNeedlessFailovers,
  failedCheckChance,
  listCosts,
  listGains,
} from "./change-costs.ts";
import { leaderDefaults } from "./leader-defaults.ts";
import { defaultProbe, defaultTakeover, type LeaderCheck } from "./timing-settings.ts";

const defaults = { ...leaderDefaults, probe: defaultProbe, takeover: defaultTakeover };
const withCheck = (check: Partial<LeaderCheck>) => ({
  ...defaults,
  leaderCheck: { ...defaults.leaderCheck, ...check },
});

test("a more frequent, less patient or newly enabled check causes needless failovers", () => {
  const explain = (before: Partial<LeaderCheck>, after: Partial<LeaderCheck>) =>
    explainNeedlessFailovers(withCheck(before), withCheck(after)) ?? "none";
  assert.match(explain({}, { intervalMs: 10_000 }), /for 15 s .* 100 % of cases instead of 17 %/);
  assert.match(explain({ attempts: 3 }, {}), /100 % of cases instead of 67 %/);
  assert.match(explain({ attempts: 0 }, {}), /for 65 s .* 100 % of cases instead of 0 %/);
  assert.equal(explain({}, {}), "none");
  assert.equal(explain({}, { attempts: 3 }), "none");
  assert.equal(explain({}, { attempts: 0 }), "none");
});

test("a longer TTL costs downtime, and a shorter one split brain", () => {
  assert.deepEqual(listCosts(defaults, defaults), []);
  assert.match(
    listCosts(defaults, { ...defaults, ttlSeconds: 180 }).join("|"),
    /^the outage after a crash can last 18\d[\d.]* s instead of 9\d[\d.]* s$/,
  );
  assert.match(
    listCosts(defaults, { ...defaults, ttlSeconds: 60 }).join("|"),
    /^split brain during a partition can last 22\d.*\|an etcd outage of 21 s .* one of 34 s$/,
  );
});

test("only the worst cases that get shorter are gains", () => {
  assert.deepEqual(listGains(defaults, defaults), []);
  assert.deepEqual(listGains(defaults, { ...defaults, ttlSeconds: 60 }), [
    "the outage after a crash drops from 95.5 s to 65.5 s",
  ]);
});

test("a partition fails a check only if it outlasts the timeout, and always if it outlasts an interval too", () => {
  const chances = [0, 5000, 20_000, 65_000, 100_000].map((ms) => failedCheckChance(defaults, ms));
  assert.deepEqual(chances, [0, 0, 0.25, 1, 1]);
});

test("a more frequent check causes no needless failovers with the handover", () => {
  const guarded = { database: "postgres", watchdog: true, handover: true } as const;
  const faster = withCheck({ intervalMs: 10_000 });
  assert.match(listCosts(defaults, faster).join(), /needless failovers/);
  assert.deepEqual(listCosts({ ...defaults, ...guarded }, { ...faster, ...guarded }), []);
});
