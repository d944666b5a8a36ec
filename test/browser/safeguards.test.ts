import assert from "node:assert/strict";
import { test } from "node:test";
import { openPage } from "../harness/browser.ts";
import { assertAccessible } from "../harness/every-look.ts";
import { freePorts } from "../harness/lab-command.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { describeInLooks } from "../harness/looks.ts";
import { needs, parts } from "../harness/required-part.ts";

async function startLab(...flags: readonly string[]) {
  const up = leaderlab(["up", "--json", ...freePorts, ...flags]);
  const { webUrl } = JSON.parse(await up.line(/"kind":"ready"/)) as { webUrl: string };
  await up.line(/"state":"SERVER_ACTIVE"/);
  const post = (path: string) => fetch(new URL(`api/${path}`, webUrl), { method: "POST" });
  return Object.assign(up, { webUrl, post });
}

describeInLooks("the fence and the watchdog", (look) => {
  test("a switch replays a simulated split brain with the cure, and the link keeps it", async () => {
    await using lab = await startLab();
    await using opened = await openPage(`${lab.webUrl}#ttl=10s&do=10s.cut.lnd-1:etcd`, look);
    const { page } = opened;
    await page.getByRole("heading", { name: /^Split brain/ }).waitFor();
    await page.getByRole("switch", { name: "Fence" }).click();
    await page
      .getByText(/the fence (lets|locked)/i)
      .first()
      .waitFor();
    await page.getByText("overlap (fenced):").waitFor({ state: "attached" });
    await page.getByRole("switch", { name: "Watchdog" }).click();
    await page.locator("[data-part=more]", { hasText: "watchdog killed lnd-1" }).waitFor();
    await page.getByText(/^Split brain: .* \(fenced\) → none$/).waitFor();
    await page.reload();
    await page.locator("[data-part=more]", { hasText: "watchdog killed lnd-1" }).waitFor();
    assert.equal(await page.getByRole("switch", { checked: true }).count(), 2);
    await page.getByRole("switch", { name: "Handover" }).click();
    await page.getByText("The same faults with the handover").waitFor();
    await page.waitForURL(/handover=1/);
    await assertAccessible(page, "the switches");
    assert.deepEqual(opened.errors, []);
  });

  test("a new lease replays the faults, shows both downtimes, and survives another view", async () => {
    await using lab = await startLab();
    await using opened = await openPage(`${lab.webUrl}#ttl=6s&do=10s.kill.lnd-1`, look);
    const { page } = opened;
    await page.locator(".outage").waitFor();
    await page.getByLabel("Lease TTL").selectOption("180s");
    const comparison = await page.locator(".harm-figures").first().innerText();
    const now = /: \d+\.\d s → (\d min \d+ s)$/.exec(comparison)?.[1];
    assert.ok(now, comparison);
    await page
      .locator(".outage title", { hasText: `downtime: ${now}` })
      .waitFor({ state: "attached" });
    await page.getByText("Log of lnd-").click();
    await page.locator(".node-log", { hasText: "Starting leadership campaign" }).waitFor();
    await page.getByRole("link", { name: "Develop" }).click();
    await page.getByRole("link", { name: "Simulation" }).click();
    await page.locator("[data-look=dead]").waitFor();
    assert.equal(await page.getByLabel("Lease TTL").inputValue(), "180s");
  });

  test("a live lab names its fence, and Develop says that its address is one node's", async () => {
    await using lab = await startLab("--fence", "--peers=");
    await lab.post("nodes/lnd-1/pause");
    await lab.line(/"kind":"failover"/);
    await lab.post("nodes/lnd-1/resume");
    await using opened = await openPage(lab.webUrl, look);
    const { page } = opened;
    await page.getByRole("heading", { name: /fence/ }).waitFor();
    await page.getByRole("button", { name: /Fence on.*Watchdog off/ }).click();
    await page.getByText("--watchdog").waitFor();
    await assertAccessible(page, "the help");
    await page.goto(`${lab.webUrl}#develop`);
    await page.getByText(/lnd-1 only.*--proxy/).waitFor();
  });
});

test("a split brain under the watchdog comes with its caveat", needs(parts.chromium), async () => {
  await using lab = await startLab();
  await using opened = await openPage(
    `${lab.webUrl}#ttl=30s&do=10s.pause.lnd-1,60s.resume.lnd-1&at=40s`,
  );
  const { page } = opened;
  await page.locator(".outage").first().waitFor();
  await page.getByRole("switch", { name: "Watchdog" }).click();
  assert.match(await page.locator(".harm").innerText(), /→ 0\.\d+ s.*A paused virtual machine/s);
});

test("a shorter downtime is not drawn as a failure", needs(parts.chromium), async () => {
  await using lab = await startLab();
  await using opened = await openPage(`${lab.webUrl}#ttl=60s&do=10s.kill.lnd-1`);
  const { page } = opened;
  await page.locator(".outage").waitFor();
  const readAfterBar = async (ttl: string) => {
    await page.getByLabel("Lease TTL").selectOption(ttl);
    const row = page.locator(".harm-row + .harm-row", { hasText: `${Number.parseInt(ttl, 10)} s` });
    await row.waitFor();
    return page.evaluate(`{
      const style = getComputedStyle(document.querySelector(".harm-row + .harm-row"));
      ["--serve", "--bad"].find((name) => style.getPropertyValue(name) === style.getPropertyValue("--bar"));
    }`);
  };
  assert.equal(await readAfterBar("6s"), "--serve");
  assert.equal(await readAfterBar("90s"), "--bad");
});
