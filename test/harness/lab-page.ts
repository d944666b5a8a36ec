import assert from "node:assert/strict";
import type { Locator } from "playwright-core";
import { openPage } from "./browser.ts";
import { freePorts } from "./lab-command.ts";
import { leaderlab } from "./leaderlab.ts";

/** Starts `up` on free ports, and opens one of its views, such as `#develop`. */
export async function openLabPage(view: string, ...flags: readonly string[]) {
  const up = leaderlab(["up", "--json", ...freePorts, ...flags]);
  const { webUrl } = JSON.parse(await up.line(/"kind":"ready"/)) as { readonly webUrl: string };
  const opened = await openPage(`${webUrl}${view}`);
  const { page } = opened;
  /** Calls the lab's API, as a terminal would. Default: POST if there is a body, or else GET. */
  // biome-ignore lint/suspicious/noExplicitAny: Each test knows the reply of its route.
  const api = async (path: string, body?: object, method = body ? "POST" : "GET"): Promise<any> => {
    const headers = { "Content-Type": "application/json" };
    const init = { method, ...(body && { headers, body: JSON.stringify(body) }) };
    const response = await fetch(`${webUrl}api/${path}`, init);
    const text = await response.text();
    assert.ok(response.ok, text);
    return JSON.parse(text);
  };
  return {
    ...opened,
    up,
    api,
    button: (name: string | RegExp) => page.getByRole("button", { name, exact: true }),
    see: (text: string | RegExp) =>
      page.getByText(text).filter({ visible: true }).first().waitFor(),
    async [Symbol.asyncDispose]() {
      await opened[Symbol.asyncDispose]();
      await up[Symbol.asyncDispose]();
    },
  };
}

export type LabPage = Awaited<ReturnType<typeof openLabPage>>;

/** Double-clicks a control, and runs `between` after the first click, however long that takes. */
export async function doubleClick(control: Locator, between: () => Promise<unknown>) {
  const { mouse } = control.page();
  await control.click();
  await between();
  await mouse.down({ clickCount: 2 });
  await mouse.up({ clickCount: 2 });
}

/** Clicks a control that the pointer may just have clicked, without that being a double click. */
export async function clickAgain(control: Locator): Promise<void> {
  await control.page().mouse.move(0, 0);
  await control.click();
}
