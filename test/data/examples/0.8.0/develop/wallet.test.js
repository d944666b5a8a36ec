import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { startLab } from "leaderlab";
import * as app from "./adapter.mjs";

test("a withdrawal survives each fault at each point", async (t) => {
  const lab = await startLab({ nodes: 2 });
  const dir = mkdtempSync(join(tmpdir(), "wallet-"));
  let isStopped = false;
  async function stop() {
    isStopped = true;
    await Promise.all([app.kill(), lab.stop()]);
    rmSync(dir, { recursive: true, force: true });
  }
  t.after(stop);
  for (const [signal, code] of Object.entries({ SIGHUP: 129, SIGINT: 130, SIGTERM: 143 }))
    process.on(signal, () => stop().then(() => process.exit(code)));
  await app.start(lab, dir);
  const user = await app.createUser();
  await lab.counterparty.pay(await user.deposit(100_000));
  while ((await user.balance()) === 0) await setTimeout(50);

  await lab.sweep({
    async run() {
      const { invoice } = await lab.counterparty.createInvoice({ satoshis: 500 });
      await user.withdraw(invoice);
    },
    check: async ({ gainedMsat }) =>
      assert.equal(await user.balance(), 100_000 + gainedMsat / 1000),
    crash: app.kill,
    restart: () => app.kill().then(() => (isStopped ? undefined : app.start(lab, dir))),
    stall: "3s",
    reboot: true,
  });
});
