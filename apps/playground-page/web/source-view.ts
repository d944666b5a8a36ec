import { fill, make } from "./elements.ts";
import { apiAddress } from "./live-lab.ts";
import { isSavedPage } from "./save.ts";

/** Where the shown run comes from, with links to the other sources. */
export function drawSource(element: HTMLElement, name: string): void {
  if (isSavedPage) {
    fill(element, name);
    return;
  }
  const sources = [
    ...(apiAddress === undefined ? [] : [["Live", "#live"]]),
    ["Simulation", "#seed=1"],
    ["Your cluster", "#cluster"],
  ] as const;
  fill(
    element,
    ...sources.map(([words, href]) =>
      make("a", { href, "aria-current": words === name && "page" }, words),
    ),
    sources.every(([words]) => words !== name) && name !== "Lessons" && make("span", {}, name),
  );
}
