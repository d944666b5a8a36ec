import assert from "node:assert/strict";
import { test } from "node:test";
import { createFakeEnvironment } from "./fake-environment.ts";
import { applyRefusals, loadLndConfig } from "./load-lnd-config.ts";

const load = (flags: string) =>
  loadLndConfig(["--bitcoin.regtest", ...flags.split(" ")], createFakeEnvironment());

test("only a value that would change a payment is refused, and lnd's loader accepts it", () => {
  for (const [flag, refused, ...allowed] of [
    ["--channel-max-fee-exposure", "499999", "0", "500000", "5000000"],
    ["--dust-threshold", "1", "0", "500000"],
    ["--payments-expiration-grace-period", "30s", "0s"],
    ["--chan-disable-timeout", "19m59s", "20m", "1h"],
    ["--gossip.announcement-conf", "7", "6", "3"],
    ["--protocol.custom-init", "100", "101"],
    ["--protocol.custom-nodeann", "100", "101"],
    ["--protocol.custom-invoice", "100", "101"],
    ["--routerrpc.apriori.hopprob", "1.1", "0", "1"],
    ["--routerrpc.estimator=bimodal --routerrpc.bimodal.decaytime", "0s", "1s"],
  ] as const) {
    const loaded = load(`${flag}=${refused}`);
    assert.equal(loaded.outcome, "config", flag);
    const exit = applyRefusals(loaded);
    assert.ok(exit.outcome === "exit" && exit.exitCode === 1, flag);
    assert.ok(exit.stderr[0]?.startsWith(`${flag.split(" ").at(-1)} `), flag);
    for (const value of allowed)
      assert.equal(applyRefusals(load(`${flag}=${value}`)).outcome, "config", `${flag}=${value}`);
  }
});

test("the settings of the estimator that is not in use are not checked", () => {
  assert.equal(applyRefusals(load("--routerrpc.bimodal.scale=0")).outcome, "config");
});
