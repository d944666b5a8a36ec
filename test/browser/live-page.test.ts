import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { describe, test } from "node:test";
import type { Page } from "playwright-core";
import { openPage } from "../harness/browser.ts";
import { Etcdctl } from "../harness/etcdctl.ts";
import { assertAccessible, inEveryLook } from "../harness/every-look.ts";
import { freePorts } from "../harness/lab-command.ts";
import { awaitLeaseExpiry, longTtl } from "../harness/lab-leases.ts";
import { clickAgain } from "../harness/lab-page.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { rest } from "../harness/lnd-peer.ts";
import { describeInLooks, type Look, laptop } from "../harness/looks.ts";
import { needs, parts } from "../harness/required-part.ts";

const options = { ...needs(parts.chromium), timeout: 600_000 };
const etcdctlOptions = { ...options, ...needs(parts.chromium, parts.etcdctl) };

interface PlaceOfNode {
  readonly restAddress: string;
  readonly macaroonPath: string;
}

interface Ready {
  readonly webUrl: string;
  readonly etcdEndpoints: readonly string[];
  readonly nodes: readonly PlaceOfNode[];
  readonly peers: readonly PlaceOfNode[];
}

/** Starts a playground, and opens its page once the first leader is serving. */
async function openLab(look: Look, ...flags: readonly string[]) {
  const up = leaderlab(["up", "--json", "--ttl", longTtl, ...freePorts, ...flags]);
  const ready = JSON.parse(await up.line(/"kind":"ready"/)) as Ready;
  const opened = await openPage(ready.webUrl, look);
  await looks(opened.page, "lnd-1", "leads");
  return {
    ...opened,
    up,
    ready,
    async [Symbol.asyncDispose]() {
      await opened[Symbol.asyncDispose]();
      await up[Symbol.asyncDispose]();
    },
  };
}

/** Waits until a node is drawn with the given `data-look`. */
const looks = (page: Page, node: string, look: string) =>
  page.locator(`[data-node="${node}"][data-look="${look}"]`).waitFor();

const accessTo = (node: PlaceOfNode | undefined) => ({
  at: { restPort: Number(node?.restAddress.split(":").at(-1)), rpcPort: 0 },
  macaroon: readFileSync(node?.macaroonPath ?? "").toString("hex"),
});

/** Makes the first peer pay 2,500 sat to one of the cluster's hold invoices. */
async function holdPayment(ready: Ready): Promise<void> {
  const [leader, alice] = [ready.nodes[0], ready.peers[0]].map(accessTo);
  assert.ok(leader !== undefined && alice !== undefined);
  const hash = createHash("sha256").update("held").digest("base64");
  const { macaroon } = leader;
  const held = { method: "POST", macaroon, body: { hash, value: "2500" } };
  const { payment_request } = JSON.parse((await rest(leader.at, "/v2/invoices/hodl", held)).body);
  const body = { payment_request, timeout_seconds: 60 };
  rest(alice.at, "/v2/router/send", { method: "POST", macaroon: alice.macaroon, body }).catch(
    () => {},
  );
}

const deed = (page: Page, name: string) => page.locator(`[data-deed="${name}"]`);

/** Selects the leader, which opens the panel and makes the links buttons. */
const openPanel = (page: Page) => page.locator('[data-node="lnd-1"]').click();

describeInLooks("service in a running cluster", (look) => {
  test("after the leader is killed and restarted, the page shows the length of the outage", async () => {
    await using lab = await openLab(look);
    const { page, errors } = lab;
    const title = page.locator("[data-part=title]");
    await title.getByText("Three lnd nodes share one wallet.").waitFor();
    const controls = page.locator(":is(a, button, select, summary, [tabindex='0']):visible");
    assert.equal(await controls.count(), 21);
    await page.getByRole("button", { name: "More", exact: true }).click();
    await page.locator("[data-part=save]").click();
    await page.keyboard.press("e");
    await page.keyboard.press("Escape");

    const offset = (name: string) =>
      deed(page, name).evaluate((button) => button.offsetTop - button.closest(".panel").offsetTop);
    await openPanel(page);
    const before = [await offset("kill lnd-1"), await offset("cut etcd")];
    await lab.up.line(/"kind":"invoiceAdded"/);
    await page.locator(".first-step", { hasText: "Kill lnd-1" }).click();
    await looks(page, "lnd-1", "dead");
    assert.equal(await offset("cut etcd"), before[1]);
    assert.doesNotMatch(lab.up.output, /etcdStopped/, "a key in a dialog must not reach the lab");
    await awaitLeaseExpiry(lab.up, lab.ready.webUrl);
    await looks(page, "lnd-2", "leads");
    await page.getByText("Downtime ended").waitFor();
    assert.equal(
      await title.textContent(),
      "You killed lnd-1, so its lease expired and lnd-2 took over.",
    );
    const [, duration = "?"] =
      /Downtime: (.+? s)\./.exec(await page.locator(".headline").innerText()) ?? [];
    for (const place of [".headline", ".cluster", ".strip svg"])
      assert.equal(await page.locator(`${place} [data-step]`).count(), 3, place);
    if (!look.isPhone)
      assert.ok((await page.locator(".strip svg").textContent())?.includes(duration), duration);
    assert.equal(
      await page.locator(".story li", { hasText: "killed" }).textContent(),
      "+0.0 slnd-1 was killed",
    );
    await assertAccessible(page, "the playground");
    assert.deepEqual([await offset("kill lnd-2"), await offset("cut etcd")], before);
    await page.getByText("All events").click();
    const failover = page.locator('[data-part=events] [data-kind="failover"]');
    assert.match((await failover.textContent()) ?? "", /lnd-1 → lnd-2: downtime: \d+\.\d+ s/);
    await deed(page, "start lnd-1").click();
    await looks(page, "lnd-1", "waits");
    assert.equal(await title.textContent(), "lnd-2 is the leader.");
    assert.deepEqual(await page.locator(":focus").allTextContents(), ["Break something"]);
    assert.deepEqual(errors, []);
  });

  test("service is measured while the page watches, and leaves no invoice in the wallet", async () => {
    await using lab = await openLab(look, "--nodes", "1", "--ttl", "60", "--direct-payments");
    const { page, ready, up } = lab;
    await up.line(/"kind":"invoiceAdded"/);
    await page.getByRole("button", { name: "Full timeline" }).click();
    await openPanel(page);
    await deed(page, "cut lnd-1:etcd").click();
    await looks(page, "lnd-1", "failing");
    await clickAgain(deed(page, "heal lnd-1:etcd"));
    await looks(page, "lnd-1", "leads");
    const { at, macaroon } = accessTo(ready.nodes[0]);
    assert.deepEqual(JSON.parse((await rest(at, "/v1/invoices", { macaroon })).body).invoices, []);
    // A payment is drawn even without channels. On a phone it appears only on the timeline.
    await openPanel(page);
    await holdPayment(ready);
    await (look.isPhone
      ? page.locator(".payment-mark")
      : page.getByText("pays 2,500 sat")
    ).waitFor();
  });
});

describe("the page of a running cluster in Chromium", options, () => {
  test("a lab without nodes draws its programs and leased keys, and partitions a program", async () => {
    await using up = leaderlab(["up", "--json", "--nodes", "0", ...freePorts]);
    const { webUrl } = JSON.parse(await up.line(/"kind":"ready"/)) as Ready;
    await using opened = await openPage(webUrl);
    const { page } = opened;
    await page.getByText("Take a lock with etcdctl").waitFor();
    const post = async (url: string, body: object) => {
      const headers = { "Content-Type": "application/json" };
      return (await fetch(url, { method: "POST", headers, body: JSON.stringify(body) })).json();
    };
    const program = (await post(`${webUrl}api/programs`, { name: "billing" })) as {
      endpoints: string[];
    };
    const etcd = `http://${program.endpoints[0]}/v3`;
    await post(`${etcd}/lease/grant`, { ID: "7", TTL: "600" });
    await post(`${etcd}/kv/put`, { key: btoa("jobs/nightly"), lease: "7" });
    await page.getByRole("img", { name: "Key jobs/nightly, 600 s lease" }).waitFor();
    await page.locator('[data-link="billing:etcd"] .scissors circle').first().click();
    await page.getByRole("heading", { name: "billing is partitioned from etcd." }).waitFor();
    await inEveryLook(page);
    await deed(page, "heal billing:etcd").click();
    await looks(page, "billing", "idle");
    assert.deepEqual(opened.errors, []);
  });

  test("a payment that the cluster holds is drawn, and survives a failover", async () => {
    await using lab = await openLab(
      laptop,
      "--nodes",
      "2",
      "--peers",
      "alice",
      "--channel",
      "lnd:alice=100000,50000",
    );
    const { page, errors, ready } = lab;
    await openPanel(page);
    await holdPayment(ready);
    const payment = page.locator("[data-payment]");
    await payment.waitFor();
    await page.getByText("2,500 sat are in flight from alice to lnd.").waitFor();
    await deed(page, "kill lnd-1").click();
    await looks(page, "lnd-1", "dead");
    await awaitLeaseExpiry(lab.up, ready.webUrl);
    await looks(page, "lnd-2", "leads");
    await page.getByText("Downtime ended").waitFor();
    assert.equal(await payment.count(), 1);
    assert.match(await page.locator(".database").innerText(), /lnd-2/);
    const channels = (await (await fetch(`${ready.webUrl}api/channels`)).json()) as {
      inFlight: number;
    }[];
    assert.deepEqual(
      channels.map(({ inFlight }) => inFlight),
      [2500],
    );
    await page.getByRole("button", { name: "Pay alice 10,000 sat" }).click();
    await page.getByText("−10,000 to alice: settled. lnd → alice").waitFor();
    assert.deepEqual(errors, []);
  });

  test("a link is cut and healed in the drawing; another fault is chosen, and undone from the list", async () => {
    await using lab = await openLab(laptop, "--ttl", "60", "--nodes", "2");
    const { page, errors } = lab;
    await openPanel(page);
    await page.locator('[data-link="lnd-2:etcd"]').click();
    const faults = page.locator("[data-part=faults] li");
    assert.match((await faults.textContent()) ?? "", /lnd-2 partitioned from etcd/);
    await clickAgain(page.locator('[data-link="lnd-2:etcd"]'));
    await faults.waitFor({ state: "detached" });

    await page.getByText("More faults").click();
    const form = page.locator("[data-part=break-form]");
    await form.getByLabel("What").selectOption("slow");
    await form.getByLabel("Where").selectOption("lnd-2:etcd");
    await form.getByLabel("ms").fill("500");
    await form.getByRole("button").click();
    const latency = page.locator('[data-part=faults] [data-kind="latency"]');
    assert.match(
      (await latency.textContent()) ?? "",
      /500 ms of latency added between lnd-2 and etcd/,
    );
    await latency.locator("button").click();
    await latency.waitFor({ state: "detached" });

    await deed(page, "cut etcd").click();
    await clickAgain(deed(page, "heal etcd"));
    await deed(page, "cut etcd").waitFor();
    assert.deepEqual(errors, []);
  });

  test("members of etcd are drawn: one is selected and killed, and a link between two is cut and healed", async () => {
    await using lab = await openLab(laptop, "--ttl", "60", "--etcd-members", "3");
    const { page, errors } = lab;
    await openPanel(page);
    await page.getByRole("button", { name: "Full timeline" }).click();
    const member = (name: string) => page.locator(`[data-member="${name}"]`);
    await page.locator(".headings").getByText("3 of 3 members are up: etcd has quorum").waitFor();
    const leader = await page.locator("[data-member][data-look=leads]").getAttribute("data-member");
    const [one = "", other = ""] = ["etcd-1", "etcd-2", "etcd-3"].filter((name) => name !== leader);

    const link = page.locator(`[data-link="${one}:${other}"]`);
    await link.locator(".scissors circle").first().click();
    const faults = page.locator("[data-part=faults] li");
    assert.match((await faults.textContent()) ?? "", /etcd-\d partitioned from etcd-\d/);
    await link.focus();
    await page.keyboard.press("Enter");
    await faults.waitFor({ state: "detached" });

    await member(one).click();
    await page.getByText("increases with each election").waitFor();
    await page.keyboard.press("c");
    await page.locator(`[data-member="${one}"][data-look=cut]`).waitFor();
    await page
      .locator(".headings")
      .getByText("2 of 3 members are connected: etcd has quorum")
      .waitFor();
    assert.match(await member(one).ariaSnapshot(), /button "etcd-\d.*partitioned/i);
    await page.keyboard.press("c");
    await page.locator(`[data-member="${one}"][data-look=follows]`).waitFor();
    await member(leader ?? "").click();
    await page.keyboard.press("k");
    await page.getByRole("button", { name: /etcd leader, term [3-9]/ }).waitFor();
    assert.deepEqual(errors, []);
  });

  test("time is paused and advanced; a node is frozen, and another is held in a state", async () => {
    await using lab = await openLab(laptop, "--nodes", "2");
    const { page, errors } = lab;
    await page.getByRole("button", { name: "More", exact: true }).click();
    await page.getByRole("button", { name: "Pause the clock" }).click();
    await page.getByRole("button", { name: "Details and events" }).click();
    await page.getByRole("button", { name: "+ 60 s" }).click();
    await page.getByText("All events").click();
    await page.locator('[data-part=events] [data-kind="timeAdvanced"]').waitFor();
    await page.getByRole("button", { name: "Resume", exact: true }).click();
    await page.locator('[data-speed="1"]').waitFor();
    await page.locator('[data-node="lnd-2"]').click();
    await deed(page, "pause lnd-2").click();
    await looks(page, "lnd-2", "frozen");
    await clickAgain(deed(page, "resume lnd-2"));
    await page.getByLabel("Hold lnd-2 in").selectOption("UNLOCKED");
    await page.locator('[data-part=events] [data-kind="knobsTurned"]').waitFor();
    assert.deepEqual(errors, []);
  });

  test("the page reports a stopped lab, and recovers when the lab is back", async () => {
    await using lab = await openLab(laptop);
    const { page, up } = lab;
    await up.kill("SIGINT");
    const alert = page.locator(".problem");
    assert.match((await alert.textContent()) ?? "", /npm start/);
    assert.equal(await page.locator("[data-deed], .steps").count(), 0);
    await inEveryLook(page, async () => {
      assert.equal(await page.locator("[data-part=title]").textContent(), "Can't reach the lab.");
    });
    const port = new URL(page.url()).port;
    await using again = leaderlab(["up", "--json", "--ttl", "60", ...freePorts, "--port", port]);
    await again.line(/"kind":"ready"/);
    await alert.waitFor({ state: "detached" });
    await looks(page, "lnd-1", "leads");
  });

  test("Space pauses a presentation, and does not kill the leader", async () => {
    await using lab = await openLab(laptop);
    const { page } = lab;
    await page.keyboard.type("p ");
    await page.locator("[data-part=past], [data-look=dead]").waitFor();
    assert.equal(await page.locator("[data-look=dead]").count(), 0);
  });

  test("a large cluster draws the node that the headline is about", async () => {
    await using lab = await openLab(laptop, "--nodes", "9");
    const { page } = lab;
    await page.keyboard.press("s");
    await page.getByRole("heading", { name: /You stopped lnd-1.*took over/ }).waitFor();
    assert.equal(await page.locator(".cluster [data-step]").count(), 3);
  });

  test("a screen that opens while the lab can't be reached connects later", async () => {
    await using lab = await openLab(laptop);
    const { page } = lab;
    await page.route("**/timeline?*", (route) => route.abort());
    await page.reload();
    await looks(page, "lnd-1", "leads");
    await page.getByRole("button", { name: "Full timeline" }).click();
    assert.match(await page.locator("[data-part=moment]").innerText(), /^\d:\d\d/);
  });

  test("the fault controls are reachable on a phone", async () => {
    await using lab = await openLab(laptop);
    const { page } = lab;
    await page.setViewportSize({ width: 390, height: 844 });
    await page.getByRole("button", { name: "Other faults" }).click();
    const sheet = page.locator(".menu-items");
    await sheet.locator('[data-deed="stop lnd-1"]').click();
    await sheet.waitFor({ state: "hidden" });
    await looks(page, "lnd-2", "leads");
    const width = await page.evaluate("document.documentElement.scrollWidth");
    assert.equal(width, 390, "nothing is wider than the phone");
  });
});

test(
  "a lab without nodes names the holder of etcdctl's lock, and narrates a failover",
  etcdctlOptions,
  async ({ signal }) => {
    await using up = leaderlab(["up", "--json", "--nodes", "0", ...freePorts]);
    const { webUrl, etcdEndpoints } = JSON.parse(await up.line(/"kind":"ready"/)) as Ready;
    await using opened = await openPage(webUrl);
    const { page } = opened;
    const title = (name: string) => page.getByRole("heading", { name }).waitFor();
    const time = (data: object) => page.request.post(`${webUrl}api/time`, { data });
    const etcdctl = new Etcdctl({ endpoint: etcdEndpoints[0] ?? "", signal });
    const nameIn = (key: string) => `client-${key.trim().slice(-4)}`;
    // Only the test moves the lab's clock, and the second client's lease outlasts every step.
    await time({ action: "pause" });
    await using first = etcdctl.start(["lock", "jobs", "--ttl=60"]);
    const holder = nameIn(await first.line(/^jobs\//));
    await title(`${holder} holds the lock “jobs”.`);
    await using second = etcdctl.start(["lock", "jobs", "--ttl=600"]);
    await page.getByText("is next in line.").waitFor();
    await first.kill("SIGKILL");
    // Stopping just short of the expiry lets the page recognize it, even if a poll spans the next step.
    await time({ action: "advance", ms: 59_900 });
    await title(`${holder} has stopped renewing its lease.`);
    await page.getByText("is due to take over in 0.10 s.").first().waitFor();
    await time({ action: "advance", ms: 1000 });
    const successor = nameIn(await second.line(/^jobs\//));
    await title(`${successor} holds the lock “jobs”.`);
    assert.match(
      await page.locator(".story").innerText(),
      new RegExp(`${holder}'s lease expired.*${successor} took over`, "s"),
    );
    await using _candidate = etcdctl.start(["elect", "cron", "blue"]);
    await title("blue leads “cron”.");
    await page.locator('[data-lane="blue"]').waitFor({ state: "attached" });
    assert.deepEqual(opened.errors, []);
  },
);
