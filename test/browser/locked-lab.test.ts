import assert from "node:assert/strict";
import { test } from "node:test";
import { openPage } from "../harness/browser.ts";
import { freePorts } from "../harness/lab-command.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { needs, parts } from "../harness/required-part.ts";

const options = { ...needs(parts.chromium), timeout: 600_000 };

test("the main button kills a leader that waits for its password", options, async () => {
  await using up = leaderlab(["up", "--json", "--locked", ...freePorts]);
  const { webUrl } = JSON.parse(await up.line(/"kind":"ready"/));
  await using opened = await openPage(webUrl);
  const { page, errors } = opened;
  await page.getByText("is elected, but locked.").first().waitFor();
  await page.locator(".first-step:not([aria-disabled=true])", { hasText: "Kill" }).click();
  await page.locator(".first-step", { hasText: "Start" }).waitFor();
  assert.deepEqual(errors, []);
});
