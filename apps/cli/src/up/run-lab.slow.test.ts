import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { startAt } from "../testing/fake-terminal.ts";

const ports = ["port", "etcd-port", "rest-port", "rpc-port", "bitcoind-port"];

test("the banner shows the fence and the watchdog that a stored lab remembers", async (t) => {
  const dir = mkdtempSync(join(tmpdir(), "leaderlab-banner-"));
  t.after(() => rmSync(dir, { recursive: true, force: true }));
  for (const flags of [["--nodes=2", "--fence", "--watchdog", "--handover"], []]) {
    const argv = ["up", "--dir", dir, ...ports.map((name) => `--${name}=0`), ...flags];
    const up = startAt(argv, { clock: createRealClock() });
    await up.shows("lnd-2").finally(up.interrupt);
    up.exit();
    assert.match(up.terminal.stdout, /Fence +on/);
    assert.match(up.terminal.stdout, /Guard +watchdog with handover/);
  }
});
