import type { Page } from "playwright-core";

/** Runs in the page, and describes every marked part of the drawing. */
const readParts = `[...document.querySelectorAll("[data-shows]")].map((element) => {
  const box = element.getBoundingClientRect();
  const [x, y] = [box.left + box.width / 2, box.top + box.height / 2];
  let isVisible =
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
    box.width + box.height > 2 &&
    x >= 0 && x <= innerWidth && y >= 0 && y <= innerHeight;
  for (let parent = element.parentElement; parent !== document.body; parent = parent.parentElement) {
    const { left, right, top, bottom } = parent.getBoundingClientRect();
    const isOutside = x < left || x > right || y < top || y > bottom;
    const { overflow, display } = getComputedStyle(parent);
    if (isOutside && overflow !== "visible" && display !== "contents") isVisible = false;
  }
  const { shows, state = "", emphasis } = element.dataset;
  return { name: shows, states: state.split(" "), isVisible, isEmphasized: emphasis !== undefined };
})`;

interface DrawnPart {
  readonly name: string;
  readonly states: readonly string[];
  readonly isVisible: boolean;
  readonly isEmphasized: boolean;
}

/**
 * Compares the drawing with what a moment names, and returns the differences. Each named part must
 * be in its state, visible without scrolling, and emphasized. No other part may be emphasized.
 */
export async function compareShownParts(
  page: Page,
  shows: Readonly<Record<string, string>>,
): Promise<readonly string[]> {
  const parts = (await page.evaluate(readParts)) as readonly DrawnPart[];
  const missing = Object.entries(shows).flatMap(([name, state]) => {
    const drawn = parts.filter((part) => part.name === name);
    const matching = drawn.filter(({ states }) => states.includes(state));
    if (drawn.length === 0) return `${name} is not drawn`;
    if (matching.length === 0)
      return `${name} is ${drawn.flatMap(({ states }) => states).join(", ")}, not ${state}`;
    if (!matching.some(({ isVisible }) => isVisible)) return `${name} is hidden or scrolled away`;
    return matching.every(({ isEmphasized }) => isEmphasized) ? [] : `${name} is not emphasized`;
  });
  const extra = parts.filter(({ name, isEmphasized }) => isEmphasized && !(name in shows));
  return [...missing, ...extra.map(({ name }) => `${name} is emphasized, but not named`)];
}
