import { openPage } from "../harness/browser.ts";
import { serveFolder } from "../harness/static-server.ts";
import { root } from "../tidy/source-files.ts";

/** Resolves when the answers appear. A locator would notice it up to half a second late. */
const untilAdvice = `new Promise((resolve, reject) => {
  AbortSignal.timeout(300_000).onabort = () => reject(new Error("no advice within five minutes"));
  new MutationObserver(() => document.querySelector("[data-part=fix]") && resolve())
    .observe(document.body, { childList: true, subtree: true });
})`;

/**
 * Measures the time from submitting the example of "Your cluster" until its advice appears, in a
 * fresh browser for each visit. Returns milliseconds in ascending order.
 */
export async function measureTimeToAdvice(visits: number): Promise<readonly number[]> {
  await using site = await serveFolder(`${root}/dist/site`);
  const times: number[] = [];
  for (let visit = 0; visit < visits; visit++) {
    await using opened = await openPage(`${site.url}#cluster`);
    const { page } = opened;
    await page.getByRole("button", { name: "Simulate your cluster" }).click();
    const startMs = performance.now();
    await page.evaluate(untilAdvice);
    times.push(performance.now() - startMs);
  }
  return times.sort((one, other) => one - other);
}
