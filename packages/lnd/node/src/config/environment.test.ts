import assert from "node:assert/strict";
import { userInfo } from "node:os";
import { test } from "node:test";
import { posixOnly } from "@leaderlab/files/testing";
import { parseLndConfig } from "./config.ts";
import { ConfigError } from "./config-error.ts";
import { appDir, systemEnvironment } from "./environment.ts";

const homeDir = "/home/ann";

test("lnd's folder is where each system keeps application data", () => {
  const folder = (platform: NodeJS.Platform, variables = {}) =>
    appDir("lnd", platform, { homeDir, variables });
  assert.equal(folder("linux"), `${homeDir}/.lnd`);
  assert.equal(folder("darwin"), `${homeDir}/Library/Application Support/Lnd`);
  assert.equal(folder("win32", { LOCALAPPDATA: "C:\\A" }), "C:\\A\\Lnd");
});

test("the home folder is the user's, whatever $HOME says", () => {
  const environment = systemEnvironment("lnd", { HOME: "/nowhere" });
  assert.equal(environment.homeDir, userInfo().homedir);
});

test("a configuration file without an end is refused, and not only left out", posixOnly, () => {
  const message = "open /dev/zero: too large: the limit is 1 MiB";
  assert.throws(() => systemEnvironment().readTextFile("/dev/zero"), new ConfigError(message));
  const argv = ["--configfile=/dev/zero", "--bitcoin.regtest"];
  const outcome = parseLndConfig(argv, systemEnvironment());
  assert.ok(outcome.outcome === "exit");
  assert.deepEqual([outcome.exitCode, outcome.stderr], [1, [`failed to load config: ${message}`]]);
});
