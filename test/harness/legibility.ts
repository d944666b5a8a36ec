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
    // A narrow table keeps its headings only for screen readers.
    if (element.closest("thead")?.offsetHeight <= 1) continue;
    const { a = 1, b = 0 } = element.getScreenCTM?.() ?? {};
    const size = parseFloat(getComputedStyle(element).fontSize) * Math.hypot(a, b);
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

/** Texts in different layers, such as a dialog and the page behind it, may overlap. */
const layoutScript = `{
  const problems = new Set();
  const lines = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const text = walker.currentNode.data.trim();
    const element = walker.currentNode.parentElement;
    if (text === "" || element.closest(".unseen") || !element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
    // The bounding box of slanted text is mostly empty.
    if (element.getScreenCTM?.().b) continue;
    const clips = [];
    let layer = element;
    for (; layer !== document.body; layer = layer.parentElement) {
      const { overflow, position } = getComputedStyle(layer);
      if (overflow !== "visible") clips.push(layer.getBoundingClientRect());
      if (position === "fixed" || position === "sticky" || layer.matches("dialog, .menu-items, [role=tooltip]")) break;
    }
    const range = document.createRange();
    for (const name of element.closest(".cluster") ? walker.currentNode.data.matchAll(/(lnd|etcd)-\\d+/g) : []) {
      range.setStart(walker.currentNode, name.index);
      range.setEnd(walker.currentNode, name.index + name[0].length);
      if (new Set([...range.getClientRects()].map(({ top }) => top)).size > 1) problems.add('"' + text + '" breaks ' + name[0] + " across lines");
    }
    range.selectNodeContents(walker.currentNode);
    for (const { left, right, top, bottom, height } of range.getClientRects()) {
      // The top and the bottom of a line's box are empty.
      const boxes = [{ left, right, top: top + height / 5, bottom: bottom - height / 5 }, ...clips];
      const edge = (pick, side) => pick(...boxes.map((box) => box[side]));
      lines.push({ node: walker.currentNode, text, layer, left: edge(Math.max, "left"), right: edge(Math.min, "right"), top: edge(Math.max, "top"), bottom: edge(Math.min, "bottom") });
    }
  }
  for (const [index, a] of lines.entries())
    for (const b of lines.slice(index + 1)) {
      const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
      const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
      if (a.node !== b.node && a.layer === b.layer && width > 1.5 && height > 1) problems.add('"' + b.text + '" covers "' + a.text + '"');
    }

  const boxes = [...document.querySelectorAll(".mechanism :is(.node-box, .key-box, .service-box, .channel), .timeline")];
  for (const [index, first] of boxes.entries())
    for (const second of boxes.slice(index + 1)) {
      const [a, b] = [first, second].map((box) => box.getBoundingClientRect());
      const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
      const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
      if (width > 2 && height > 2) problems.add(second.className + " covers " + first.className);
    }

  const { scrollX, scrollY } = window;
  for (const form of document.forms) {
    const button = [...form.elements].find(({ type }) => type === "submit");
    if (!button?.checkVisibility() || button.matches(":disabled")) continue;
    // A form that has the focus was just opened, and must not need scrolling.
    if (!form.contains(document.activeElement)) button.scrollIntoView({ block: "center" });
    const { x, y, width, height } = button.getBoundingClientRect();
    const isShown = [2, height - 2].every((dy) => button.contains(document.elementFromPoint(x + width / 2, y + dy)));
    if (!isShown) problems.add("hidden button: " + button.textContent);
  }
  scrollTo(scrollX, scrollY);

  const readFigures = (selector) => [...document.querySelectorAll(selector)].flatMap(({ textContent }) =>
    textContent.toLowerCase().replaceAll("\\u00a0", " ").match(/(downtime|split brain): \\d[\\d.]* (min \\d+ )?s(?! so far)/g) ?? []);
  const drawnFigures = readFigures("svg :is(text, title)");
  for (const figure of readFigures("[data-part=headline], .story, .strip-note, .strip-steps")) {
    const rivals = drawnFigures.filter((each) => each.split(":")[0] === figure.split(":")[0]);
    if (rivals.length > 0 && !rivals.includes(figure)) problems.add('"' + figure + '" is drawn as "' + rivals.join() + '"');
  }
  [...problems];
}`;

/**
 * Lists the texts and boxes that cover each other, the names that the drawing breaks across lines,
 * the forms that hide their button, and the durations that differ between text and timeline.
 */
export function findLayoutProblems(page: Page): Promise<readonly string[]> {
  return page.evaluate(layoutScript);
}

/** Lists the visible texts that are rendered smaller than 12 px, or that are cut off. */
export function findIllegibleText(page: Page): Promise<readonly string[]> {
  return page.evaluate(script);
}
