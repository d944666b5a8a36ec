/**
 * `npm run pictures` takes the screenshots in docs/pictures, and compresses them because the npm
 * package includes them. It needs Chromium, and dist/site from `npm run build`.
 */
import assert from "node:assert/strict";
import { mkdirSync, readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { openPage } from "../test/harness/browser.ts";
import { serveFolder } from "../test/harness/static-server.ts";
import { compressPng } from "./pictures/compress-png.ts";
import { photographDevelop, photographPlayground } from "./pictures/live-labs.ts";

const folder = fileURLToPath(new URL("../docs/pictures/", import.meta.url));
const site = fileURLToPath(new URL("../dist/site", import.meta.url));

mkdirSync(folder, { recursive: true });
await using server = await serveFolder(site);
await using opened = await openPage(`${server.url}#seed=1&do=66s.cut.lnd-1:etcd&at=130s`);
const { page } = opened;
await page.locator("[data-look=keyless]").waitFor();
await page.screenshot({ path: `${folder}player.png` });
await photographDiagram(page.url(), `${folder}split-brain.png`);
await page.goto(
  `${server.url}#peers=2&seed=1&do=10s.pay.bob:lnd:5000,35s.pay.lnd:carol:10000&at=42500ms`,
);
await page.locator("[data-payment]").waitFor();
await page.screenshot({ path: `${folder}money.png` });
await page.goto(`${server.url}#cluster&probe=lncli state | grep -q ACTIVE`);
await page.locator("[data-part=worst-run]").waitFor({ timeout: 300_000 });
await page.screenshot({ path: `${folder}your-cluster.png` });
await photographPlayground(`${folder}playground.png`);
await photographDevelop(`${folder}develop.png`);
for (const name of readdirSync(folder)) if (name.endsWith(".png")) compressPng(folder + name);

/** Takes only the diagram, in its narrow layout, so that its text stays readable on a phone. */
async function photographDiagram(url: string, path: string): Promise<void> {
  const viewport = { width: 480, height: 900 };
  const narrow = await page.context().browser()?.newPage({ viewport, deviceScaleFactor: 2 });
  assert.ok(narrow);
  await narrow.goto(url);
  await narrow.locator("[data-look=keyless]").waitFor();
  const box = await narrow.locator(".cluster").boundingBox();
  assert.ok(box);
  const clip = { x: 0, y: box.y - 4, width: viewport.width, height: box.height + 8 };
  await narrow.screenshot({ path, clip, animations: "disabled" });
  await narrow.close();
}
