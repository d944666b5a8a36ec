import { spawn } from "node:child_process";
import { once } from "node:events";
import { test as base, expect } from "@playwright/test";
import { startLab } from "leaderlab";

const test = base.extend({
  lab: async ({}, use) => {
    const lab = await startLab({ nodes: 2 });
    await use(lab);
    await lab.stop();
  },
  // Start your app here, with the lab's variables. This one prints its URL when it is ready.
  baseURL: async ({ lab }, use) => {
    const env = { ...process.env, ...lab.env };
    const app = spawn("node", ["shop.mjs"], { env, stdio: ["ignore", "pipe", "inherit"] });
    const [url] = await once(app.stdout, "data");
    await use(String(url).trim());
    app.kill();
  },
});

test("an order can be paid after a failover", async ({ page, lab }) => {
  await page.goto("/");
  const invoice = await page.getByRole("code").innerText();

  await lab.node("lnd").kill();
  await lab.waitForLeader();
  await lab.counterparty.pay(invoice, { wait: true });

  await page.reload();
  await expect(page.getByRole("heading")).toHaveText("SETTLED");
});
