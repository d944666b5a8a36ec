/** Writes the reference pages in docs/ from the code's tables. Part of `npm run gen`. */
import { writeFileSync } from "node:fs";
import { renderCommands } from "./reference/commands-page.ts";
import { renderHttpApi } from "./reference/http-api-page.ts";
import { renderScenarioFormat } from "./reference/scenario-page.ts";
import { renderUsualFixes } from "./reference/usual-fixes-page.ts";

/** Each generated page, with the function that returns its text. */
export const referencePages = {
  "docs/reference/commands.md": renderCommands,
  "docs/reference/http-api.md": renderHttpApi,
  "docs/reference/scenario-format.md": renderScenarioFormat,
  "docs/reference/usual-fixes.md": renderUsualFixes,
};

if (import.meta.main) {
  for (const [page, render] of Object.entries(referencePages)) {
    writeFileSync(new URL(`../${page}`, import.meta.url), render());
  }
}
