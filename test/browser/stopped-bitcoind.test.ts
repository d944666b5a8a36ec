import assert from "node:assert/strict";
import { test } from "node:test";
import { startLab } from "@leaderlab/lab-core";
import { openPage } from "../harness/browser.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const options = { ...needs(parts.chromium), timeout: 120_000 };

test(
  "the page shows a stopped bitcoind, refuses a payment that would hang, and starts it",
  options,
  async () => {
    using folder = temporaryFolder();
    await using lab = await startLab({ dir: folder.path });
    await lab.node("bitcoind").stop();
    await using browser = await openPage(lab.env["LEADERLAB_API"] ?? "");
    const { page } = browser;
    const button = (name: RegExp) => page.getByRole("button", { name });
    await page.getByRole("heading", { name: "bitcoind is stopped." }).waitFor();
    await button(/^Node lnd-1: no bitcoind/).waitFor();
    assert.doesNotMatch(await page.innerText("main"), /Ready/);

    await button(/^Send a payment/).click();
    await page.getByText("Cannot pay: bitcoind is stopped").waitFor();
    await button(/^Receive a payment/).click();
    await page.getByText(/^Paid .*alice → lnd-1/).waitFor();

    await button(/^Start bitcoind/).click();
    await button(/^Node lnd-1: ready/).waitFor();
    await button(/^Send a payment/).click();
    await page.getByText(/^Paid .*lnd-1 → alice/).waitFor();

    await page.getByRole("link", { name: "Live" }).click();
    await lab.node("bitcoind").stop();
    await page.getByText("Your node cannot pay or use its coins.", { exact: true }).waitFor();
  },
);
