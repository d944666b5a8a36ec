// Measures how soon a first visit shows its question. Needs Chromium and `npm run site`:
//   node --import tsx --conditions=source test/bench/first-question.ts
import { fileURLToPath } from "node:url";
import { openPage } from "../harness/browser.ts";
import { serveFolder } from "../harness/static-server.ts";
import { root } from "../tidy/source-files.ts";

const visits = 5;
const targets = [
  { slowdown: 1, limitMs: 1000 },
  { slowdown: 6, limitMs: 3000 },
];

/** Resolves with the time at which Chromium painted the element that has an `elementtiming` attribute. */
const paintOfQuestion = `new Promise((resolve) => {
  new PerformanceObserver((list) => resolve(list.getEntries()[0].renderTime)).observe({ type: "element", buffered: true });
})`;

/** Milliseconds from the start of a first visit until its question is painted, in a fresh browser each time; sorted. */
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

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  for (const { slowdown, limitMs } of targets) {
    const times = await measureFirstQuestion(slowdown);
    console.log(`processor slowed ${slowdown}×: ${times.join(", ")} ms (target: ${limitMs} ms)`);
  }
}
