import assert from "node:assert/strict";
import { test } from "node:test";
import { resolveWithDefaults } from "../testing/resolve-with-defaults.ts";
import { readUnit } from "./read-unit.ts";
import { unitTimeMs } from "./unit-settings.ts";

const read = (text: string, dropIn?: string) =>
  readUnit(
    { file: "etc/lnd.service", text },
    { readFile: (path) => (path === "lnd.service.d/override.conf" ? dropIn : undefined) },
  );

test("times are systemd's", () => {
  const times = ["90", "5min 20s", "1.5h", "infinity", "500ms", "soon"].map(unitTimeMs);
  assert.deepEqual(times, [90_000, 320_000, 5_400_000, Number.POSITIVE_INFINITY, 500, undefined]);
});

test("a unit has systemd's defaults, and a drop-in changes it", async () => {
  const text =
    "[Service]\nType=notify\nExecStart=/usr/bin/lnd \\\n  --cluster.enable-leader-election\n";
  const { unit } = await resolveWithDefaults(read(text));
  const { startedWhen, startLimitMs, restart, burst } = unit?.supervision ?? {};
  assert.deepEqual(
    [startedWhen, startLimitMs, restart, burst?.starts],
    ["notified", 90_000, "no", 5],
  );
  assert.equal(unit?.election, "yes");
  const changed = await resolveWithDefaults(
    read(
      text,
      "[Service]\nTimeoutStartSec=0\nExecStart=\nExecStart=/usr/bin/lnd --bitcoin.mainnet\n",
    ),
  );
  assert.deepEqual(
    [changed.unit?.supervision.startLimitMs, changed.unit?.election],
    [Number.POSITIVE_INFINITY, "no"],
  );
});

test("commands that stop lnd are no checks", () => {
  const { containers } = read(
    "[Service]\nExecStart=/usr/bin/lnd\nExecStop=/usr/bin/lncli stop\nExecStartPost=-/usr/bin/lncli state\n",
  );
  assert.deepEqual(
    containers.map(({ name }) => name),
    ["ExecStartPost"],
  );
});
