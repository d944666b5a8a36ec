import type { ShownParts } from "../../src/lessons/shown-parts.ts";

/**
 * Marks the drawn parts that a sentence names with `data-emphasis`, and the others with
 * `data-quiet`. Call it after every draw, because rendering removes both attributes.
 */
export function emphasize(shows: ShownParts = {}): void {
  const parts = [...document.querySelectorAll<HTMLElement | SVGElement>("[data-shows]")];
  const named = parts.filter(({ dataset }) => {
    const state = shows[dataset["shows"] ?? ""];
    return state !== undefined && dataset["state"]?.split(" ").includes(state);
  });
  for (const part of parts) {
    const isQuiet = named.length > 0 && !named.some((element) => part.contains(element));
    part.toggleAttribute("data-emphasis", named.includes(part));
    part.toggleAttribute("data-quiet", isQuiet);
  }
}
