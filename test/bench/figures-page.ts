import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

/** The path of docs/performance.md. Each benchmark writes one `##` section of that page. */
export const figuresPage = fileURLToPath(new URL("../../docs/performance.md", import.meta.url));

/** Replaces the section with the same `##` heading, or appends `section` if there is none. */
export function writeSection(section: string): void {
  const sections = readFileSync(figuresPage, "utf8").split(/^(?=## )/m);
  const heading = section.slice(0, section.indexOf("\n") + 1);
  const found = sections.findIndex((one) => one.startsWith(heading));
  sections[found < 0 ? sections.length : found] = section;
  writeFileSync(figuresPage, `${sections.map((one) => one.trimEnd()).join("\n\n")}\n`);
}
