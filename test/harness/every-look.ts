import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Page } from "playwright-core";
import { looks } from "./looks.ts";

const axePath = createRequire(import.meta.url).resolve("axe-core/axe.min.js");

/** Waits for the page to handle a resize and repaint. */
export async function drawn(page: Page): Promise<void> {
  await page.evaluate(
    "(async () => { for (const _ of [1, 2, 3]) await new Promise(requestAnimationFrame); })()",
  );
}

/** Fails if axe finds a violation in the page as it is. */
export async function assertAccessible(
  page: Page,
  message: string,
  rules: { readonly runOnly?: string[] } = {},
): Promise<void> {
  if (await page.evaluate("typeof axe === 'undefined'"))
    await page.evaluate(readFileSync(axePath, "utf8"));
  const found = await page.evaluate(async (options) => {
    const { axe } = globalThis as unknown as { readonly axe: typeof import("axe-core") };
    const { violations } = await axe.run({ ...options, resultTypes: ["violations"] });
    return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join()}`);
  }, rules);
  assert.deepEqual(found, [], message);
}

/**
 * Checks a loaded page at phone and laptop sizes, in dark and light mode. In each combination,
 * `check` must pass, axe must report no violations, and the page must not overflow horizontally.
 * Restores the original size and color scheme afterwards.
 */
export async function inEveryLook(
  page: Page,
  check: (look: string) => Promise<unknown> = async () => {},
): Promise<void> {
  const size = page.viewportSize();
  const isDark = await page.evaluate('matchMedia("(prefers-color-scheme: dark)").matches');
  for (const { name, viewport, colorScheme } of looks) {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme });
    await drawn(page);
    await check(name);
    assert.equal(await page.evaluate("document.documentElement.scrollWidth"), viewport.width, name);
    // Dark mode changes only colors, so it needs only the color rules.
    await assertAccessible(page, name, colorScheme === "dark" ? { runOnly: ["cat.color"] } : {});
  }
  if (size !== null) await page.setViewportSize(size);
  await page.emulateMedia({ colorScheme: isDark ? "dark" : "light" });
  await drawn(page);
}
