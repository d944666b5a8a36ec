import assert from "node:assert/strict";
import { test } from "node:test";
import { startLab } from "@leaderlab/lab-core";
import { openPage } from "../harness/browser.ts";
import { callRest } from "../harness/lab-app.ts";
import { serveReplay } from "../harness/replay-page.ts";
import { needs, parts } from "../harness/required-part.ts";

/** Records a call that succeeds, one that a fault fails, and a stop. Returns the trace's file. */
async function record(): Promise<string> {
  await using lab = await startLab();
  await callRest(lab, "/v1/invoices", { memo: "<b>tea</b>" });
  await lab.fault({ kind: "lndError", method: "GetInfo", code: "UNAVAILABLE" });
  await callRest(lab, "/v1/getinfo");
  await lab.node("lnd").stop();
  const headers = { "Content-Type": "application/json" };
  const options = { method: "POST", headers, body: '{"name":"a test"}' };
  return Object(await (await fetch(`${lab.apiUrl}api/trace/save`, options)).json()).path;
}

test("a trace shows the calls and the faults on one timeline", needs(parts.chromium), async () => {
  await using served = await serveReplay(await record());
  await using opened = await openPage(served.url);
  const { page } = opened;
  const calls = page.locator("[data-part=calls]");
  await calls.getByText("lnd-1 exited").waitFor();
  assert.match(
    await calls.innerText(),
    /AddInvoice\(memo="<b>tea<\/b>"\).*made to fail GetInfo.*GetInfo\(\) → UNAVAILABLE.*lnd-1 stopping/s,
  );
  assert.equal(await page.locator('[data-lane="your app"]').count(), 1);
  await calls.getByText("AddInvoice").click();
  await page.locator("[data-part=past]").waitFor();
  assert.match(await calls.locator("pre").last().innerText(), /"payment_request": "lnbcrt/);
  // The cursor is at the call, when the node still served.
  assert.doesNotMatch(await page.locator("h1").innerText(), /isn't serving/);
  assert.deepEqual(opened.errors, []);
});
