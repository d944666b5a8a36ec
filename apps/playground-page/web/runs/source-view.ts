import { make, render } from "../dom/elements.ts";
import { isSavedPage } from "../screens/save.ts";
import { apiAddress, liveHash } from "./live-lab.ts";

/** Draws the navigation between run sources, marking the current one. */
export function drawSource(element: HTMLElement, name: string): void {
  if (isSavedPage) {
    render(element, name);
    return;
  }
  const sources = [
    ["Lessons", "#lessons"],
    ...(apiAddress === undefined ? [] : [["Live", liveHash]]),
    ["Simulation", "#seed=1"],
    ["Your cluster", "#cluster"],
  ] as const;
  render(
    element,
    ...sources.map(([caption, href]) =>
      make("a", { href, "aria-current": caption === name && "page" }, caption),
    ),
    sources.every(([caption]) => caption !== name) && make("span", {}, name),
  );
}
