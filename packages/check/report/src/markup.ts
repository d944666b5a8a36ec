import { visibleLines, visibleText } from "@leaderlab/text";

const entities: { readonly [character: string]: string } = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "'": "&#39;",
};

/** HTML or SVG that is safe to put into a page. */
export interface Markup {
  readonly html: string;
}

type Part = string | number | Markup | readonly Markup[];

/** A template tag for HTML. It escapes every inserted string, and inserts other `Markup` unchanged. */
export function html(literals: TemplateStringsArray, ...parts: readonly Part[]): Markup {
  const texts = literals.map((text, index) => text + renderPart(parts[index] ?? ""));
  return { html: texts.join("") };
}

/** Escapes multi-line text, keeping its line breaks. */
export function lines(text: string): Markup {
  return { html: visibleLines(text).map(escaped).join("\n") };
}

function renderPart(part: Part): string {
  if (typeof part === "string") return escaped(visibleText(part));
  if (typeof part === "number") return String(part);
  return "html" in part ? part.html : part.map((item) => item.html).join("");
}

/** Escapes text for an HTML or XML element or quoted attribute. */
export function escaped(text: string): string {
  return text.replace(/[&<>"']/g, (character) => entities[character] ?? character);
}
