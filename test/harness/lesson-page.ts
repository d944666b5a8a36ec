import { after, before } from "node:test";
import type { Locator, Page } from "playwright-core";
import { root } from "../tidy/source-files.ts";
import { type BrowserPage, openPage } from "./browser.ts";
import type { Look } from "./looks.ts";
import { type StaticServer, serveFolder } from "./static-server.ts";

/** The built site in one browser tab that the tests of a suite share. Call it in `describe`. */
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
    /** Goes to the part after `#`, without animations. It does not wait for the page's script. */
    async visit(hash: string): Promise<Page> {
      const { page } = opened;
      await page.setViewportSize(look.viewport);
      await page.emulateMedia({ reducedMotion: "reduce" });
      await page.goto(`${site.url}${hash}`, { waitUntil: "commit" });
      return page;
    },
  };
}

/** A button whose name contains these words. */
export function button(page: Page, name: string | RegExp): Locator {
  return page.getByRole("button", { name });
}

/** Waits until a heading with these words has the focus, which is what a screen reader announces. */
export async function announced(page: Page, words: string | RegExp): Promise<string> {
  const heading = page.locator("body:not([data-loading]) :is(h1, h2):focus", { hasText: words });
  return ((await heading.textContent()) ?? "").replaceAll(/\s+/g, " ");
}

/** Whether all of an element is visible without scrolling. */
export async function isOnScreen(element: Locator): Promise<boolean> {
  const box = await element.boundingBox();
  const { height = 0 } = element.page().viewportSize() ?? {};
  return box !== null && box.y >= 0 && box.y + box.height <= height;
}

/** Holds the requests for a file back until the returned function is called. */
export async function holdBack(page: Page, file: string): Promise<() => void> {
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(`**/${file}`, async (route) => {
    await released;
    await route.continue();
  });
  return release;
}
