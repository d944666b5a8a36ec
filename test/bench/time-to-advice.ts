import { openPage } from "../harness/browser.ts";
import { serveFolder } from "../harness/static-server.ts";
import { root } from "../tidy/source-files.ts";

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
    await page.getByRole("button", { name: "Simulate this outage" }).click();
    const startMs = performance.now();
    // A locator would notice the advice up to half a second late.
    await page.waitForFunction(
      'document.querySelector(".incident-advice ins") !== null',
      undefined,
      { polling: 50, timeout: 300_000 },
    );
    times.push(performance.now() - startMs);
  }
  return times.sort((one, other) => one - other);
}
