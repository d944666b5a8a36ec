import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { openPage } from "../harness/browser.ts";
import { evaluateInFirefox } from "../harness/firefox.ts";
import { needs, parts } from "../harness/required-part.ts";
import { serveFolder } from "../harness/static-server.ts";
import { root } from "../tidy/source-files.ts";

const links = [
  "seed=1&do=20s.cut.lnd-1:etcd&at=70s",
  "fence=1&watchdog=1&handover=1&seed=7&do=20s.pause.lnd-1,100s.resume.lnd-1&at=50s",
  "members=3&peers=2&seed=3&do=12s.pay.lnd:carol:10000,20s.cut.etcd,30s.heal.etcd,40s.kill.lnd-1&at=45s",
];

/** Resolves with the diagram's text, followed by the lines of the file that Save offers. */
const readRun = `(async () => {
  const find = async (selector, text = "") => {
    for (;;) {
      const all = [...document.querySelectorAll("body:not([data-loading]) " + selector)];
      const found = all.find(({ textContent }) => textContent.startsWith(text));
      if (found) return found;
      await new Promise(requestAnimationFrame);
    }
  };
  await find("[data-look=keyless], [data-look=frozen], [data-look=dead]");
  const diagram = (await find(".mechanism-grid")).textContent;
  const file = new Promise((resolve) => (URL.createObjectURL = resolve));
  HTMLAnchorElement.prototype.click = () => {};
  (await find("button", "Save")).click();
  (await find("button", "The events")).click();
  return diagram + "\\n" + (await (await file).text());
})()`;

describe("Firefox", { ...needs(parts.chromium, parts.firefox), timeout: 600_000 }, () => {
  test("a shared link gives the same diagram and events as in Chromium", async () => {
    await using site = await serveFolder(`${root}/dist/site`);
    const urls = links.map((link) => `${site.url}#${link}`);
    const inFirefox = await evaluateInFirefox(urls, readRun);
    for (const [index, url] of urls.entries()) {
      await using opened = await openPage(url);
      const expected = String(await opened.page.evaluate(readRun));
      assert.match(expected, /"kind":"leaseExpired"/);
      assert.deepEqual(inFirefox[index]?.split("\n"), expected.split("\n"));
    }
  });
});
