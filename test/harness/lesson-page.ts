import { after, before } from "node:test";
import type { Locator, Page } from "playwright-core";
import { root } from "../tidy/source-files.ts";
import { type BrowserPage, openPage } from "./browser.ts";
import type { Look } from "./looks.ts";
import { type StaticServer, serveFolder } from "./static-server.ts";

/**
 * Serves the built site and opens one browser tab for the whole suite. Call it inside `describe`.
 */
export function useLessonPage(look: Look) {
  let site: StaticServer;
  let opened: BrowserPage;
  before(async () => {
    site = await serveFolder(`${root}/dist/site`);
    opened = await openPage("about:blank", look);
  });
  after(async () => {
    await opened[Symbol.asyncDispose]();
    await site[Symbol.asyncDispose]();
  });
  return {
    get page(): Page {
      return opened.page;
    },
    get errors(): readonly string[] {
      return opened.errors;
    },
    /**
     * Navigates to a URL fragment with animations disabled. Does not wait for the page's script.
     */
    async visit(hash: string): Promise<Page> {
      const { page } = opened;
      await page.setViewportSize(look.viewport);
      await page.emulateMedia({ reducedMotion: "reduce" });
      await page.goto(`${site.url}${hash}`, { waitUntil: "commit" });
      return page;
    },
    /** Like `visit`, in a tab that remembers nothing but these values of localStorage. */
    async visitAfresh(hash: string, stored: Record<string, unknown> = {}): Promise<Page> {
      const { page } = opened;
      const body = '<link rel="icon" href="data:,">';
      const url = `${site.url}blank`;
      await page.route(url, (route) => route.fulfill({ contentType: "text/html", body }));
      await page.goto(url);
      await page.unroute(url);
      await page.evaluate(`{
        sessionStorage.clear();
        localStorage.clear();
        for (const [key, value] of Object.entries(${JSON.stringify(stored)}))
          localStorage.setItem(key, JSON.stringify(value));
      }`);
      return this.visit(hash);
    },
  };
}

/** Finds a button whose accessible name contains `name`. */
export function button(page: Page, name: string | RegExp): Locator {
  return page.getByRole("button", { name });
}

/**
 * Waits until a matching heading has focus, and returns the text that a screen reader announces.
 */
export async function announced(page: Page, words: string | RegExp): Promise<string> {
  const heading = page.locator("body:not([data-loading]) :is(h1, h2):focus", { hasText: words });
  return ((await heading.textContent()) ?? "").replaceAll(/\s+/g, " ");
}

/** Waits until playback waits at a moment, and returns what a screen reader hears there. */
export async function atMoment(page: Page, number: number): Promise<string> {
  const spoken = page.locator("[data-part=spoken-moment]", { hasText: `Moment ${number} of` });
  return (await spoken.textContent()) ?? "";
}

/** Skips the moments of a lesson whose playback is starting, and returns the verdict. */
export async function skipToAnswer(page: Page): Promise<string> {
  await atMoment(page, 1);
  await button(page, "Skip to the answer").click();
  return announced(page, /Right|It took|The answer/);
}

/** Whether all of an element is visible without scrolling. */
export async function isOnScreen(element: Locator): Promise<boolean> {
  const box = await element.boundingBox();
  const { height = 0 } = element.page().viewportSize() ?? {};
  return box !== null && box.y >= 0 && box.y + box.height <= height;
}

/**
 * Runs `action` while the page's animation clock stands still. Playback and brief confirmations
 * then wait for the test, however slow the machine is.
 */
export async function withFrozenClock(page: Page, action: () => Promise<void>): Promise<void> {
  await page.evaluate(`{
    const nowMs = performance.now();
    const request = (globalThis.requestRealFrame = requestAnimationFrame);
    globalThis.requestAnimationFrame = (callback) => request(() => callback(nowMs));
  }`);
  try {
    await action();
  } finally {
    await page.evaluate("void (globalThis.requestAnimationFrame = requestRealFrame)");
  }
}

/** Clicks a button that copies something, waits for its confirmation, and returns the clipboard. */
export async function copyWith(page: Page, name: string): Promise<string> {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await withFrozenClock(page, async () => {
    await button(page, name).click();
    await button(page, "Copied").waitFor();
  });
  return String(await page.evaluate("navigator.clipboard.readText()"));
}

/** Delays requests for a file until the returned function is called. */
export async function holdBack(page: Page, file: string): Promise<() => void> {
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route(`**/${file}`, async (route) => {
    await released;
    await route.continue();
  });
  return release;
}
