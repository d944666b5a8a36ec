import { type Browser, chromium, type Page } from "playwright-core";
import { type Look, laptop } from "./looks.ts";
import { parts } from "./required-part.ts";
import { temporaryFolder } from "./temporary-folder.ts";

/** Launch options for the system Chromium, with background networking disabled. */
export const launchOptions = {
  executablePath: `/usr/bin/${parts.chromium.program}`,
  args: [
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
  ],
};

/** A page in headless Chromium and the errors that it reported. */
export interface BrowserPage extends AsyncDisposable {
  readonly page: Page;
  /** Uncaught exceptions and `console.error` messages. */
  readonly errors: readonly string[];
}

/** Runs `check` in a wide font, which Linux falls back to, and then in the page's own. */
export async function inEveryFont(
  page: Page,
  check: (font: string) => Promise<void>,
): Promise<void> {
  await page.evaluate(
    `document.documentElement.style.setProperty("--sans", "DejaVu Sans, Verdana")`,
  );
  await check("a wide font");
  await page.evaluate(`document.documentElement.style.removeProperty("--sans")`);
  await check("the default font");
}

/** Opens a URL in a new browser. */
export async function openPage(url: string, look: Look = laptop): Promise<BrowserPage> {
  const folder = temporaryFolder();
  const browser: Browser = await chromium.launch({
    ...launchOptions,
    env: { ...process.env, HOME: folder.path },
  });
  const page = await browser.newPage({
    viewport: look.viewport,
    colorScheme: look.colorScheme,
    hasTouch: look.isPhone,
  });
  // Simulations run in the page, and a busy machine can stretch them past the default of 30 s.
  page.setDefaultTimeout(90_000);
  const errors: string[] = [];
  page.on("pageerror", (error) => errors.push(String(error)));
  page.on("console", (message) => {
    if (message.type() === "error") errors.push(message.text());
  });
  await page.goto(url);
  return {
    page,
    errors,
    [Symbol.asyncDispose]: async () => {
      await browser.close();
      folder[Symbol.dispose]();
    },
  };
}
