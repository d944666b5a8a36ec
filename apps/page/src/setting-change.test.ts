import assert from "node:assert/strict";
import { test } from "node:test";
import { readLink, writeLink } from "./run-link.ts";
import { changeSettings, describeChange } from "./setting-change.ts";

const guarded = { ttl: "45s", fence: true, watchdog: true, handover: true };

test("the handover is on only with the watchdog and the fence", () => {
  assert.deepEqual(changeSettings({ ttl: "45s" }, { handover: true }), guarded);
  for (const change of [{ fence: false }, { watchdog: false }, { ttl: "6s" }])
    assert.equal(changeSettings(guarded, change).handover, false);
  const link = "fence=1&watchdog=1&handover=1&seed=1";
  assert.equal(writeLink(readLink(link).spec), link);
  assert.deepEqual(readLink("handover=1").problems, ["handover=1 needs watchdog=1 and fence=1"]);
});

test("a comparison names every setting that changed", () => {
  assert.match(
    describeChange({ ttl: "45s" }, guarded).title,
    /with the handover, watchdog and fence$/,
  );
  const { title, labels } = describeChange(guarded, changeSettings(guarded, { ttl: "6s" }));
  assert.match(title, /a shorter lease, and without the handover and watchdog$/);
  assert.deepEqual(labels, ["45 s lease", "6 s lease"]);
});
