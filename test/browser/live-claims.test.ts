import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import type { TimelineEvent } from "@leaderlab/cluster-core";
import { clickAgain, type LabPage, openLabPage } from "../harness/lab-page.ts";
import { needs, parts } from "../harness/required-part.ts";

const options = { ...needs(parts.chromium), timeout: 600_000 };

const readHeadline = ({ page }: LabPage) => page.locator("[data-part=headline]").innerText();

/** Returns the times of the lab's events of one kind. */
async function listTimes({ api }: LabPage, kind: string): Promise<readonly number[]> {
  const events: readonly TimelineEvent[] = (await api("timeline?format=state")).events;
  return events.filter((event) => event.kind === kind).map(({ atMs }) => atMs);
}

describe("what Live says about etcd's members", options, () => {
  let lab: LabPage;
  const members = ["etcd-1", "etcd-2", "etcd-3"];
  const mainButton = () => lab.page.locator(".first-step");
  before(async () => {
    lab = await openLabPage("#live", "--etcd-members=3", "--ttl=10m");
    await lab.see("etcd has quorum");
  });
  after(() => lab?.[Symbol.asyncDispose]());

  test("once the details are closed, K is for the leader again", async () => {
    await lab.page.locator('[data-member="etcd-3"]').click();
    await lab.button("Close details").click();
    await lab.button("Close details").waitFor({ state: "detached" });
    assert.equal(await mainButton().textContent(), "Kill lnd-1 K");
  });

  test("etcd is up when its members were started one by one", async () => {
    await lab.api("etcd/stop", {});
    await lab.see("All members are down");
    for (const name of members) await lab.api(`nodes/${name}/start`, {});
    await lab.see("3 of 3 members are up");
    assert.doesNotMatch(await readHeadline(lab), /etcd is down/);
    assert.equal((await lab.api("snapshot")).isEtcdRunning, true);
  });

  test("etcd can be started when its members were killed one by one", async () => {
    await lab.api("etcd/start", {});
    for (const name of members) await lab.api(`nodes/${name}/kill`, {});
    await lab.see("All members are down");
    assert.match(await mainButton().innerText(), /^Start etcd\s+E$/);
    await clickAgain(mainButton());
    await lab.see("3 of 3 members are up");
  });
});

describe("what Live says about a failover", options, () => {
  test("on a fast clock, dry runs keep pace with the lab, and the speed is named", async () => {
    await using lab = await openLabPage("#live", "--ttl=30s");
    await lab.api("time", { action: "speed", speed: 10 });
    for (let count = 0; count < 5; count++) await lab.up.nextLine(/"kind":"invoiceAdded"/);
    const times = (await listTimes(lab, "invoiceAdded")).slice(-4);
    const gaps = times.slice(1).map((atMs, index) => atMs - (times[index] ?? 0));
    assert.ok(Math.min(...gaps) < 5000, `dry runs are ${gaps} ms apart`);
    await lab.see("The lab’s clock runs 10 times as fast.");
    await lab.button("Back to real time").click();
    await lab.button("Back to real time").waitFor({ state: "detached" });
  });

  test("the downtime ends when a standby takes over from a frozen leader", async () => {
    await using lab = await openLabPage("#live", "--ttl=10m");
    await lab.up.line(/"kind":"invoiceAdded"/);
    await lab.api("nodes/lnd-1/pause", {});
    await lab.up.line(/"kind":"invoiceFailed"/);
    // The next dry run now hangs on lnd-1, and would for 3 s.
    const [{ lease }] = (await lab.api("snapshot")).queue;
    await lab.api(`etcd/leases/${lease}`, undefined, "DELETE");
    const failover = JSON.parse(await lab.up.line(/"kind":"failover"/));
    await lab.up.line(/"kind":"invoiceAdded","target":"lnd-2"/);
    const lagMs = Math.max(...(await listTimes(lab, "invoiceFailed"))) - failover.atMs;
    assert.ok(lagMs < 100, `a dry run hung on lnd-1 for ${lagMs} ms after the takeover`);
  });

  test("a passing lock is no fault, and a kill from the terminal is not the user's", async () => {
    await using lab = await openLabPage("#live", "--nodes=2", "--ttl=3s");
    await lab.see("Kill the leader");
    await lab.page.evaluate(`{
      globalThis.headlines = new Set();
      const element = document.querySelector("[data-part=headline]");
      const observer = new MutationObserver(() => headlines.add(element.textContent));
      observer.observe(element, { subtree: true, childList: true, characterData: true });
    }`);
    await lab.page.keyboard.press("k");
    await lab.see("You killed lnd-1");
    await lab.see("lnd-2 took over");
    await lab.api("nodes/lnd-1/start", {});
    await lab.api("nodes/lnd-2/stop", {});
    await lab.see("lnd-1 took over");
    await lab.api("nodes/lnd-2/start", {});
    await lab.api("nodes/lnd-1/kill", {});
    await lab.page.locator("[data-part=title]", { hasText: /killed.*lnd-2 took over/ }).waitFor();
    const seen = String(await lab.page.evaluate("[...headlines].join('|')"));
    assert.doesNotMatch(`${await readHeadline(lab)} ${/locked/.exec(seen)}`, /You killed|locked/);
  });
});
