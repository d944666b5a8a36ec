import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

/** The manual's page, which has only the figures that a user acts on. */
const manualPage = fileURLToPath(new URL("../../docs/performance.md", import.meta.url));

/** The page with all other figures. */
export const resultsPage = fileURLToPath(new URL("results.md", import.meta.url));

const readSections = (page: string) => readFileSync(page, "utf8").split(/^(?=## )/m);

/** Replaces the `##` section with the same heading on either page. A new section goes to results.md. */
export function writeSection(section: string): void {
  const heading = section.slice(0, section.indexOf("\n") + 1);
  const hasHeading = (text: string) => text.startsWith(heading);
  const page = readSections(manualPage).some(hasHeading) ? manualPage : resultsPage;
  const sections = readSections(page);
  const found = sections.findIndex(hasHeading);
  sections[found < 0 ? sections.length : found] = section;
  writeFileSync(page, `${sections.map((one) => one.trimEnd()).join("\n\n")}\n`);
}
