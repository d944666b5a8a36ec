import { make } from "../dom/elements.ts";

/** Draws the links between the live lab's two views. */
export function drawViewSwitch(current: "develop" | "live"): Element {
  const link = (view: typeof current, caption: string) =>
    make("a", { href: `#${view}`, "aria-current": view === current && "page" }, caption);
  return make(
    "nav",
    { class: "segmented view-switch", "aria-label": "Views of the lab" },
    link("develop", "Develop"),
    link("live", "Break things"),
  );
}
