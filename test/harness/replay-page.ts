import type { Page } from "playwright-core";
import { leaderlab } from "./leaderlab.ts";

/** Starts `leaderlab replay` on a file, and resolves once its page is served. */
export async function serveReplay(path: string): Promise<AsyncDisposable & { url: string }> {
  const command = leaderlab(["replay", "--port", "0", path]);
  const [url = ""] = /http:\S+/.exec(await command.line(/events at/)) ?? [];
  return { url, [Symbol.asyncDispose]: () => command[Symbol.asyncDispose]() };
}

/** Returns the text of the diagram, once it shows lnd-1 with this look. */
export async function readDiagram(page: Page, look: string): Promise<string> {
  await page.locator(`[data-node="lnd-1"][data-look=${look}]`).waitFor();
  return (await page.locator(".mechanism-grid").innerText()).replaceAll(/\s+/g, " ");
}
