import assert from "node:assert/strict";
import { test } from "node:test";
import { createFakeEnvironment } from "./fake-environment.ts";
import { loadLndConfig } from "./load-lnd-config.ts";
import { resolveConfig } from "./resolve-config.ts";

test("a config without the optional settings gets what its flags would have given it", () => {
  const flags = ["--bitcoin.regtest", "--accept-keysend", "--bitcoin.defaultchanconfs=2"];
  const parsed = loadLndConfig(flags, createFakeEnvironment());
  assert.ok(parsed.outcome === "config");
  const { features, payments, channelSettings, externalAddresses, ...required } = parsed.config;
  assert.deepEqual(resolveConfig(required), parsed.config);
  assert.equal(resolveConfig(parsed.config), parsed.config);
});
