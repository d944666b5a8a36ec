import assert from "node:assert/strict";
import { test } from "node:test";
import { assertHas } from "../testing/assert-has.ts";
import { describeFlags } from "./describe-flags.ts";
import { createFakeEnvironment } from "./fake-environment.ts";
import { loadLndConfig } from "./load-lnd-config.ts";

function parseConfig(...flags: readonly string[]) {
  const result = loadLndConfig(["--bitcoin.regtest", ...flags], createFakeEnvironment());
  assert.ok(result.outcome === "config");
  return result.config;
}

test("flags have the values that Go prints, including defaults", () => {
  const config = parseConfig("--tlsextradomain=a", "--tlsextradomain=b");
  assertHas(describeFlags(config), {
    "cluster.id": config.cluster.id,
    "healthcheck.leader.interval": "1m0s",
    tlsextradomain: "[a b]",
  });
});

test("a secret is redacted unless it is empty", () => {
  assertHas(describeFlags(parseConfig("--db.etcd.pass=x")), {
    "db.etcd.pass": "[redacted]",
    "db.postgres.dsn": "",
  });
});

test("a copy of a configuration with another cluster.id keeps its flags", () => {
  const config = parseConfig("--alias=a");
  const copy = { ...config, cluster: { ...config.cluster, id: "other" } };
  assertHas(describeFlags(copy), { alias: "a", "cluster.id": "other" });
});
