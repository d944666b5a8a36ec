import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { createRouter } from "@leaderlab/rpc";
import { parseLndConfig } from "../config/config.ts";
import { startNode } from "../lifecycle/start-node.ts";
import { silentLog } from "../log/log.ts";
import { thisMachine } from "./this-machine.ts";

test("an unusable certificate is reported with its path, not as a port in use", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-tls-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const parsed = parseLndConfig([`--lnddir=${folder}`, "--rpclisten=127.0.0.1:0", "--norest"]);
  assert.ok(parsed.outcome === "config");
  const { config } = parsed;
  const openPorts = () =>
    thisMachine.openPorts(createRouter({ implementations: [], onFault: () => {} }), {
      config,
      clock: createVirtualClock(),
      random: createSeededRandom(1),
      log: silentLog,
    });
  for (const path of [config.tls.certPath, config.tls.keyPath]) writeFileSync(path, "junk");
  await assert.rejects(openPorts(), /unable to load .*tls\.cert and .*tls\.key: .*Delete both/);
  rmSync(config.tls.keyPath);
  mkdirSync(config.tls.keyPath);
  await assert.rejects(openPorts(), /tls\.key: is a directory/);
});

test("a file in place of one of lnd's directories is reported as lnd reports it", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-folders-"));
  t.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "data"), "");
  const parsed = parseLndConfig([`--lnddir=${folder}`, "--rpclisten=127.0.0.1:0", "--norest"]);
  assert.ok(parsed.outcome === "config");
  const options = { clock: createVirtualClock(), random: createSeededRandom(1), log: silentLog };
  await assert.rejects(startNode(parsed.config, { ...options, machine: thisMachine }), {
    message: /ValidateConfig: Failed to create lnd directory '.*': mkdir .*data: not a directory$/,
  });
});
