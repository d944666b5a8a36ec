import { readFileSync, writeFileSync } from "node:fs";

/** The manual's page, which has only the figures that a user acts on. */
const page = new URL("../../docs/performance.md", import.meta.url);

/** Replaces the page's `##` section that has the same heading, if it has one. */
export function writeSection(section: string): void {
  const heading = section.slice(0, section.indexOf("\n") + 1);
  const sections = readFileSync(page, "utf8")
    .split(/^(?=## )/m)
    .map((text) => (text.startsWith(heading) ? section : text).trimEnd());
  writeFileSync(page, `${sections.join("\n\n")}\n`);
}
