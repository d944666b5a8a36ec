import type { Page } from "playwright-core";
import { clickAgain } from "./lab-page.ts";
import { withFrozenClock } from "./lesson-page.ts";

/** Clicks a copy button, waits for its confirmation, and returns the clipboard's text. */
export async function copyWithButton(page: Page, name: string): Promise<string> {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  const button = page.getByRole("button", { name, exact: true });
  const confirmation = page.getByRole("button", { name: `Copied: ${name}`, exact: true });
  await withFrozenClock(page, async () => {
    await clickAgain(button.or(confirmation));
    await confirmation.waitFor();
  });
  return page.evaluate<string>("navigator.clipboard.readText()");
}
