import assert from "node:assert/strict";
import { test } from "node:test";
import { playgroundScenario } from "../run-link.ts";
import { applyCustomSettings } from "./custom-settings.ts";

test("timings from a custom lnd.conf and a custom probe apply to any lesson", () => {
  const conf = [
    "[Application Options]",
    "; mine",
    "alias=shop",
    "[cluster]\r",
    "cluster.leader-session-ttl=30\r",
    "healthcheck.leader.interval = 20s",
  ].join("\n");
  const scenario = playgroundScenario();
  const changed = applyCustomSettings(scenario, { conf, probe: "lncli state" });
  assert.deepEqual(changed.lnd, {
    "*": ["--cluster.leader-session-ttl=30", "--healthcheck.leader.interval=20s"],
  });
  assert.equal(changed.readiness, "lncli state");
  assert.equal(applyCustomSettings(scenario, { conf: " ", probe: "" }), scenario);
});

test("an lnd.conf without timing settings, or with a malformed line, is rejected", () => {
  const use = (conf: string) => applyCustomSettings(playgroundScenario(), { conf, probe: "" });
  assert.throws(() => use("alias=shop"), /has no election timings/);
  assert.throws(() => use("alias=shop\nalias"), /Line 2 of your lnd\.conf/);
});
