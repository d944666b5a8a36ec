import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import type { Page } from "playwright-core";
import { type BrowserPage, openPage } from "../harness/browser.ts";
import { copyWithButton } from "../harness/clipboard.ts";
import { assertAccessible, inEveryLook } from "../harness/every-look.ts";
import { clickAgain } from "../harness/lab-page.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { rest } from "../harness/lnd-peer.ts";
import { laptop, looks } from "../harness/looks.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const options = { ...needs(parts.chromium), timeout: 600_000 };
const freePorts = ["--port", "0", "--rest-port", "0", "--rpc-port", "0"];
/** With the default TTL, a node could lose its lease on a busy machine. */
const cluster = ["--etcd-port=0", "--ttl=10m"];
const phone = looks[1] ?? laptop;

interface Ready {
  readonly webUrl: string;
  readonly nodes: readonly {
    readonly grpcHost: string;
    readonly restAddress: string;
    readonly tlsCertPath: string;
    readonly macaroonPath: string;
  }[];
}

describe("the Develop view", options, () => {
  const folder = temporaryFolder();
  let up: ReturnType<typeof leaderlab>;
  let node: Ready["nodes"][number];
  let browser: BrowserPage;
  let page: Page;
  before(async () => {
    const network = ["--peers", "bob,carol", "--channel", "lnd:bob=1000000,200000"];
    up = leaderlab([
      "up",
      "--json",
      "--dir",
      join(folder.path, "my lab"),
      ...freePorts,
      "--bitcoind-port=0",
      ...network,
    ]);
    const ready = JSON.parse(await up.line(/"kind":"ready"/)) as Ready;
    node = ready.nodes[0] ?? assert.fail();
    browser = await openPage(ready.webUrl);
    page = browser.page;
  });
  after(async () => {
    await browser?.[Symbol.asyncDispose]();
    await up[Symbol.asyncDispose]();
    folder[Symbol.dispose]();
  });

  /** Calls the node as the app. */
  const app = async (path: string, body?: object) => {
    const at = { restPort: Number(node.restAddress.split(":").at(-1)), rpcPort: 0 };
    const macaroon = readFileSync(node.macaroonPath, "hex");
    const response = await rest(at, path, { macaroon, ...(body && { method: "POST", body }) });
    return JSON.parse(response.body.trim().split("\n").at(-1) ?? "");
  };
  const button = (name: string | RegExp) => page.getByRole("button", { name, exact: true });
  const see = (text: string | RegExp) => page.getByText(text).first().waitFor();
  const showDetails = async () => {
    if ((await button("Details").getAttribute("aria-expanded")) === "false") {
      await button("Details").click();
    }
    await page.getByRole("heading", { name: "Connect your app" }).waitFor();
  };
  const copy = (name: string) => copyWithButton(page, name);

  test("a lab with a folder opens on it, and the credentials that it copies are the node's", async () => {
    await see("Waiting for your app to connect.");
    await showDetails();
    const macaroon = readFileSync(node.macaroonPath);
    assert.equal(await copy("Copy macaroon as hex"), macaroon.toString("hex"));
    assert.equal(
      await copy("Copy certificate as base64"),
      readFileSync(node.tlsCertPath, "base64"),
    );
    const { host, searchParams } = new URL(await copy("Copy URI for lndconnect"));
    const { raw } = new X509Certificate(readFileSync(node.tlsCertPath));
    assert.deepEqual(
      [host, searchParams.get("cert"), searchParams.get("macaroon")],
      [node.grpcHost, raw.toString("base64url"), macaroon.toString("base64url")],
    );
    await button("Enlarge lndconnect QR code").click();
    assert.ok(((await page.locator("dialog .qr").boundingBox())?.width ?? 0) >= 400);
    await page.keyboard.press("Escape");
    await page.getByLabel("Your app runs").selectOption("docker");
    await see("LND_GRPC_HOST=host.docker.internal:");
    await see(/leaderlab up --dir '.*my lab' --listen 0\.0\.0\.0/);
    await inEveryLook(page, async (look) => {
      await showDetails();
      const link = page.getByRole("link", { name: "Open in wallet" });
      assert.equal(await link.isVisible(), look.startsWith("390"));
    });
  });

  test("a new page shows the app's node, and how to connect on request", async () => {
    const { identity_pubkey } = await app("/v1/getinfo");
    await page.reload();
    await see("Your app’s node. Ready.");
    assert.equal(await copy("Copy pubkey"), identity_pubkey);
    await showDetails();
  });

  test("Tab reaches every node and channel, Enter selects one, and Escape returns to it", async () => {
    const readFocus = () => page.evaluate<string>("document.activeElement.ariaLabel ?? ''");
    await button(/^Node lnd/).focus();
    const names: string[] = [];
    for (let count = 0; count < 3; count++) {
      await page.keyboard.press("Tab");
      names.push(await readFocus());
    }
    assert.match(
      names.join("\n"),
      /^Node bob: ready\nNode carol: ready\nChannel: lnd-1 has .* bob/,
    );
    await page.keyboard.press("Enter");
    await page.locator("h2:focus", { hasText: "lnd-1 – bob" }).waitFor();
    await page.keyboard.press("Escape");
    assert.equal(await readFocus(), names[2]);
  });

  test("a form focuses its first field, and Escape returns to the button that opened it", async () => {
    await button(/^Node lnd/).click();
    for (const [opener, field] of [
      ["Add a node", "Name"],
      ["Fund", "Amount, sat"],
    ] as const) {
      await button(opener).press("Enter");
      await button("Cancel").waitFor();
      assert.deepEqual(await page.locator("label:has(:focus)").allTextContents(), [field]);
      await page.keyboard.type("5");
      assert.equal(await page.locator(":focus").inputValue(), "5", "typing replaces the default");
      await page.keyboard.press("Escape");
      assert.deepEqual(await page.locator(":focus").allTextContents(), [opener]);
    }
  });

  test("a channel that the app opens is drawn as opening, active, inactive and force-closing", async () => {
    await button(/^Node carol/).click();
    await page.getByRole("heading", { name: "carol" }).waitFor();
    const pubkey = await copy("Copy pubkey");
    await app("/v1/peers", { addr: { pubkey, host: "127.0.0.1:9737" } });
    const node_pubkey = Buffer.from(pubkey, "hex").toString("base64");
    const channel = { node_pubkey, local_funding_amount: 777_000, private: true };
    assert.equal((await app("/v1/channels", channel)).message, undefined);
    await see(/^Opening, needs \d blocks?$/);
    await button(/^With lnd/).click();
    await clickAgain(page.locator(".inspector").getByRole("button", { name: /^Mine/ }));
    await button(/carol has 0 sat\. Active, private\.$/).waitFor();

    // On a phone, the node is funded, stopped and started, and the channel is force closed.
    await page.setViewportSize(phone.viewport);
    const { block_height: height } = await app("/v1/getinfo");
    await button("Mine 6 blocks").click();
    await see(`Block ${height + 6}`);
    await button(/^Node lnd/).click();
    await button("Fund").click();
    await page.getByLabel("Amount, sat", { exact: true }).fill("1.5");
    await button("Send").click();
    await see(/whole/);
    await page.getByLabel("Amount, sat", { exact: true }).fill("0");
    await button("Send").click();
    await see("Enter an amount above 0.");
    await page.getByLabel("Amount, sat", { exact: true }).fill("250,000");
    await page.getByLabel("Mine a block to confirm it").uncheck();
    await button("Send").click();
    await see("250,000 sat unconfirmed");
    assert.equal((await app("/v1/balance/blockchain")).unconfirmed_balance, "250000");
    await button("Stop").click();
    await button(/^Node lnd-1: stopped/).waitFor();
    await button(/carol has 0 sat\. Inactive/).waitFor();
    await button(/^With carol/).click();
    await button("Close").click();
    await see(
      "lnd-1 is stopped (start it), or force close it with the channel’s “Force close” button.",
    );
    await button("lnd-1").click();
    await button("Start").click();
    await button(/carol has 0 sat\. Active/).click();
    await page.getByRole("heading", { name: "lnd-1 – carol" }).waitFor();
    await button("Force close").click();
    await button(/carol has 0 sat\. Force-closing/).waitFor();
    assert.equal((await app("/v1/channels/pending")).waiting_close_channels.length, 1);
    // Chromium logs the response to the close that was refused.
    assert.deepEqual(
      browser.errors.filter((error) => !error.includes("409")),
      [],
    );
  });

  test("Live does not speak of etcd, because this lab has none", async () => {
    const readPage = () => page.locator("body").innerText();
    await page.setViewportSize(laptop.viewport);
    await page.getByRole("link", { name: "Live" }).click();
    await see("lnd-1 is serving.");
    assert.doesNotMatch(await readPage(), /etcd|its key|resigns/);
    await page.locator(".first-step", { hasText: "Kill lnd-1" }).click();
    await see("lnd-1 isn't serving.");
    assert.doesNotMatch(await readPage(), /etcd|queue|standby/);
  });

  test("when the lab stops, no node is ready, and the page says how to start it again", async () => {
    await page.getByRole("link", { name: "Develop" }).click();
    await button(/^Node bob: ready/).click();
    await up[Symbol.asyncDispose]();
    await see("The lab is offline.");
    await see(/^npx --no leaderlab up --dir '.*my lab'$/);
    assert.doesNotMatch(await page.locator(".develop").innerText(), /`|\bready\b|\bactive\b/i);
    assert.ok((await button("Stop").isDisabled()) && (await button("Add a node").isDisabled()));
    await inEveryLook(page);
  });
});

/** Has `payee` create an invoice, and pays it from lnd. */
async function payByClicking(
  page: Page,
  payer: string,
  payee: string,
  amount: string,
): Promise<void> {
  const dialog = page.getByRole("dialog");
  await page.getByRole("button", { name: "Create an invoice" }).click();
  await dialog.getByLabel("Payee").selectOption(payee);
  await dialog.getByLabel("Amount, sat").fill(amount);
  await dialog.getByRole("button", { name: "Create", exact: true }).click();
  const invoice = await dialog.getByText(/^lnbcrt/).innerText();
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Paste an invoice" }).click();
  await dialog.getByRole("textbox", { name: "Invoice" }).fill(invoice);
  await dialog.getByLabel("From").selectOption(payer);
  await dialog.getByRole("button", { name: "Pay", exact: true }).click();
  await dialog.getByText(`Paid ${amount} sat: ${payer} → ${payee}`).waitFor();
  await page.keyboard.press("Escape");
}

const screens = [
  { width: 390, height: 844, isStored: true },
  { width: 1366, height: 650, isStored: false },
  { width: 1440, height: 900, isStored: true },
];
for (const { isStored, ...viewport } of screens) {
  const title = `at ${viewport.width} px ${isStored ? "with" : "without"} --dir, clicks build a network of three nodes, pay through it and close a channel`;
  test(title, options, async () => {
    using folder = temporaryFolder();
    // Without a folder, the app's node is a cluster of three.
    const own = isStored ? "lnd-1" : "lnd";
    const kind = isStored
      ? ["--dir", folder.path, "--no-bitcoind"]
      : [...cluster, "--proxy-ports=0,0,0"];
    await using up = leaderlab(["up", "--json", ...freePorts, ...kind, "--peers", "alice"]);
    const { webUrl } = JSON.parse(await up.line(/"kind":"ready"/)) as Ready;
    await using browser = await openPage(`${webUrl}#develop`, { ...laptop, viewport });
    const { page } = browser;
    const button = (name: string | RegExp) => page.getByRole("button", { name, exact: true });
    const readPositions = () =>
      page.evaluate<string>(
        "[...document.querySelectorAll('.vertex .picture > g')].map((box) => box.getAttribute('transform')).join()",
      );
    await button("Add a node").click();
    await button("Add").click();
    await page.getByText("Added bob.").waitFor();
    await button(/^Node bob/).waitFor();
    const positions = await readPositions();
    assert.equal(positions.match(/translate/g)?.length, 3);
    if (!isStored)
      await page.locator(".graph", { hasText: /proxy.*standby.*standby.*leads/ }).waitFor();
    for (const [from, to] of [
      [own, "alice"],
      ["alice", "bob"],
    ] as const) {
      await button(new RegExp(`^Node ${from}: ready`)).click();
      await page.getByRole("heading", { name: from, exact: true }).waitFor();
      await button("Open channel").click();
      await page.getByLabel("To", { exact: true }).selectOption(to);
      if (from === own) await assertAccessible(page, "the form");
      await button("Open").click();
      await page.getByText(`Opened a channel from ${from} to ${to}.`).waitFor();
    }
    await payByClicking(page, own, "bob", "40,000");
    await button(/^Channel: alice has .* bob has 40,000 sat\. Active/).click();
    await page.getByRole("heading", { name: "alice – bob" }).waitFor();
    await button("Close").click();
    await button(/bob has 40,000 sat\. Closing/).waitFor();
    await assertAccessible(page, "the network");
    await clickAgain(page.locator(".inspector").getByRole("button", { name: /^Mine/ }));
    await button(/^Channel: alice has/).waitFor({ state: "detached" });
    assert.equal(await button(/^Node /).count(), 3);
    assert.equal(await button(/^Channel: lnd\S* has .* alice has 40,00\d sat/).count(), 1);
    assert.equal(await readPositions(), positions);
    await page.reload();
    await button(/^Node bob/).waitFor();
    assert.equal(await readPositions(), positions);
    assert.deepEqual(browser.errors, []);
  });
}

test("Let bob pay works on a channel in which bob has nothing yet", options, async () => {
  const network = ["--nodes", "1", "--peers", "bob", "--channel", "lnd:bob=1000000"];
  await using up = leaderlab(["up", "--json", ...cluster, ...freePorts, ...network]);
  const { webUrl } = JSON.parse(await up.line(/"kind":"ready"/)) as Ready;
  await using browser = await openPage(webUrl);
  const { page } = browser;
  await page.getByRole("button", { name: /Let bob pay 5,000 sat.*sending bob 15,000 sat/ }).click();
  await page
    .locator("[data-part=last-payment]")
    .getByText(/5,000 from bob: settled/)
    .waitFor();
  await page.getByRole("link", { name: "Develop" }).click();
  await page.getByRole("button", { name: /bob has 10,000 sat/ }).waitFor();
  await page.getByText("Waiting for your app to connect.").waitFor();
});
