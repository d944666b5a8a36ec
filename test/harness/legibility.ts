import type { Page } from "playwright-core";

/** Runs in the page. It is text because the tests are compiled without the DOM's types. */
const script = `{
  const problems = new Set();
  const root = document.documentElement;
  if (root.scrollWidth > root.clientWidth) problems.add("the page scrolls sideways");
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const text = walker.currentNode.data.trim();
    const element = walker.currentNode.parentElement;
    const range = document.createRange();
    range.selectNodeContents(walker.currentNode);
    const box = range.getBoundingClientRect();
    const isShown = box.width > 0 && element.checkVisibility({ visibilityProperty: true });
    if (text === "" || !isShown || element.closest(".unseen")) continue;
    const size = parseFloat(getComputedStyle(element).fontSize) * (element.getScreenCTM?.().a ?? 1);
    if (size < 11.99) problems.add(size.toFixed(1) + " px: " + text);
    let isScrollable = false;
    for (let parent = element; parent !== root && !isScrollable; parent = parent.parentElement) {
      const { overflowX, textOverflow } = getComputedStyle(parent);
      isScrollable = overflowX === "auto" || overflowX === "scroll" || textOverflow === "ellipsis";
      if (isScrollable || overflowX === "visible") continue;
      const { left, right, top, bottom } = parent.getBoundingClientRect();
      // A text's box includes its leading, so a few pixels above or below hide nothing.
      const excess = Math.max(left - box.left, box.right - right, top - box.top - 3, box.bottom - bottom - 3);
      if (excess > 1) problems.add("clipped: " + text);
    }
    if (!isScrollable && (box.left < -1 || box.right > root.clientWidth + 1)) problems.add("off screen: " + text);
  }
  [...problems];
}`;

/** Lists the visible texts that are rendered smaller than 12 px, or that are cut off. */
export function findIllegibleText(page: Page): Promise<readonly string[]> {
  return page.evaluate(script);
}
