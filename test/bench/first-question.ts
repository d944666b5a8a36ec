import { openPage } from "../harness/browser.ts";
import { serveFolder } from "../harness/static-server.ts";
import { root } from "../tidy/source-files.ts";

const visits = 5;

/** Resolves with the time at which Chromium painted the element that has an `elementtiming` attribute. */
const paintOfQuestion = `new Promise((resolve) => {
  new PerformanceObserver((list) => resolve(list.getEntries()[0].renderTime)).observe({ type: "element", buffered: true });
})`;

/**
 * Measures the time from navigation until the first question is painted, in a fresh browser for
 * each visit. Returns milliseconds in ascending order.
 */
export async function measureFirstQuestion(slowdown: number): Promise<readonly number[]> {
  await using site = await serveFolder(`${root}/dist/site`);
  const times: number[] = [];
  for (let visit = 0; visit < visits; visit++) {
    await using opened = await openPage("about:blank");
    const { page } = opened;
    const devTools = await page.context().newCDPSession(page);
    await devTools.send("Emulation.setCPUThrottlingRate", { rate: slowdown });
    await page.goto(site.url);
    const painted = await page.waitForFunction(paintOfQuestion);
    times.push(Math.round(Number(await painted.jsonValue())));
  }
  return times.sort((one, other) => one - other);
}
