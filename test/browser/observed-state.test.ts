import assert from "node:assert/strict";
import { describe, test } from "node:test";
import type { Page } from "playwright-core";
import { type LabPage, openLabPage } from "../harness/lab-page.ts";
import { startRealPostgres } from "../harness/real-postgres.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const options = { ...needs(parts.chromium), timeout: 600_000 };

const part = (page: Page, name: string, hasText: string | RegExp) =>
  page.locator(`[data-shows="${name}"]`, { hasText }).waitFor();
const goTo = ({ page }: LabPage, view: string) =>
  page.getByRole("link", { name: view, exact: true }).click();

async function readDowntime(page: Page): Promise<number> {
  const text = await page.locator(".headline", { hasText: "Downtime" }).innerText();
  return Number(/Downtime: ([\d.]+) s/.exec(text)?.[1]);
}

describe("the page shows what the lab has observed", options, () => {
  test("a real Postgres that stops and starts", needs(parts.postgres), async () => {
    using folder = temporaryFolder();
    await using postgres = await startRealPostgres(folder.path);
    await using lab = await openLabPage("#live", "--ttl=10m", "--postgres", postgres.dsn);
    const { page } = lab;
    await part(page, "lnd-1.write", "can write");
    await postgres.stop();
    await part(page, "database", "not answering");
    await page.reload();
    await part(page, "lnd-1.write", "cut off");
    await lab.see(/^Postgres is not answering/);
    assert.equal(await page.locator(".first-step").getAttribute("aria-disabled"), "true");
    await goTo(lab, "Develop");
    await page.getByRole("heading", { name: "lnd-1 gets no answer from Postgres." }).waitFor();
    await postgres.start();
    await lab.button(/^Node lnd: ready/).waitFor();
    await goTo(lab, "Live");
    await part(page, "lnd-1.write", "can write");
  });

  test("the lab's own Postgres can be stopped, started and cut off", async () => {
    await using lab = await openLabPage("#live", "--ttl=10m", "--db=postgres");
    const { page, button } = lab;
    await button("Other faults").click();
    await button(/^Stop Postgres/).click();
    await part(page, "database", "not answering");
    await page.locator(".first-step", { hasText: "Start Postgres" }).click();
    await part(page, "lnd-1.write", "can write");
    await button("Other faults").click();
    await page.getByText("More faults").click();
    await page.getByLabel("What", { exact: true }).selectOption("cut");
    await page.getByLabel("Where").selectOption("lnd-1:postgres");
    await button("Break").click();
    await part(page, "lnd-1.write", "cut off");
  });

  test("downtime goes on across a reload and a visit to the course", async () => {
    await using lab = await openLabPage("#live", "--ttl=10m");
    const { page, up } = lab;
    await up.line(/"kind":"invoiceAdded"/);
    await lab.api("faults", { kind: "rpcError", method: "Txn", code: "UNAVAILABLE" });
    await lab.see(/Downtime: ([4-9]|\d\d)\.\d s so far/);
    const before = await readDowntime(page);
    await page.reload();
    await lab.see("Downtime");
    assert.ok((await readDowntime(page)) >= before);
    await goTo(lab, "Lessons");
    await page.goBack();
    assert.ok((await readDowntime(page)) >= before);
    await part(page, "lnd-1.write", "writes fail");
    await goTo(lab, "Develop");
    await lab.see("Invoices are failing on lnd-1.");
  });

  test("an outage that began before anything measured it is a lower bound", async () => {
    await using lab = await openLabPage("#lessons", "--ttl=10m");
    await lab.api("etcd/stop", {});
    await goTo(lab, "Live");
    await lab.see(/Downtime: at least [\d.]+ s so far/);
  });

  test("a node that clients cannot reach has no /v1/state", async () => {
    await using lab = await openLabPage("#live", "--ttl=10m");
    await lab.page.locator('[data-node="lnd-1"]').click();
    await lab.see('{"state":"SERVER_ACTIVE"}');
    await lab.api("faults", { kind: "blackhole", link: "client:lnd-1" });
    await lab.see("no response (times out)");
    await part(lab.page, "lnd-1.request", "partitioned");
    await goTo(lab, "Develop");
    await lab.see("A partition keeps your app from lnd-1.");
  });

  for (const view of ["#live", "#develop"]) {
    test(`${view} names a suspended lab, a paused clock and a held node`, async () => {
      await using lab = await openLabPage(view, "--ttl=10m");
      const { page, button, up } = lab;
      await lab.api("time", { action: "pause" });
      await lab.see("The lab’s clock is paused.");
      await button("Resume the clock").click();
      await button("Resume the clock").waitFor({ state: "detached" });
      await lab.api("nodes/lnd-2/knobs", { holdIn: "RPC_ACTIVE" }, "PATCH");
      await lab.api("nodes/lnd-1/stop", {});
      await lab.see("lnd-2 is held in RPC_ACTIVE.");
      assert.deepEqual((await lab.api("snapshot")).faults, await lab.api("faults"));
      await button("Release lnd-2").click();
      await up.line(/"kind":"failover"/);
      const heading = page.getByRole("heading", { name: "The lab is not answering." });
      process.kill(up.pid, "SIGSTOP");
      await heading.waitFor().finally(() => process.kill(up.pid, "SIGCONT"));
      await heading.waitFor({ state: "detached" });
    });
  }

  test("Develop shows a frozen node and a split brain", async () => {
    await using lab = await openLabPage("#develop");
    await lab.api("nodes/lnd-3/pause", {});
    await lab.page.locator(".graph").getByText("lnd-3: frozen").waitFor();
    await lab.api("faults", { kind: "blackhole", link: "lnd-1:etcd" });
    const name = "Split brain: lnd-1 and lnd-2 are both acting as leader.";
    await lab.page.getByRole("heading", { name }).waitFor();
    await lab.button(/^Node lnd: split brain/).waitFor();
  });
});
