import { morphChildren, setHandlers } from "./morph.ts";

const svgNames = new Set(
  "svg g rect circle line path text title defs pattern clipPath tspan polygon".split(" "),
);

/** Attributes of an element; `onclick` and the like are listeners, false and undefined leave one out. */
export type Attributes = Readonly<
  Record<string, string | number | boolean | undefined | ((event: Event) => void)>
>;

/** A part of a page: text stays text, whatever it contains. */
export type PageChild = Node | string | undefined | false;

/** Makes an element of HTML or SVG. */
export function make<E extends Element = HTMLElement>(
  name: string,
  attributes: Attributes = {},
  ...children: readonly PageChild[]
): E {
  const element = svgNames.has(name)
    ? document.createElementNS("http://www.w3.org/2000/svg", name)
    : document.createElement(name);
  const handlers: Record<string, (event: Event) => void> = {};
  for (const [key, value] of Object.entries(attributes)) {
    if (typeof value === "function") handlers[key.slice(2)] = value;
    else if (value !== undefined && value !== false) {
      element.setAttribute(key, value === true ? "" : String(value));
    }
  }
  setHandlers(element, handlers);
  element.append(...children.filter((child) => child !== undefined && child !== false));
  return element as unknown as E;
}

/** Draws an element's content again. */
export function fill(parent: Element, ...children: readonly PageChild[]): void {
  const nodes = children.filter((child) => child !== undefined && child !== false);
  morphChildren(
    parent,
    nodes.map((node) => (typeof node === "string" ? new Text(node) : node)),
  );
}

/** An element of the page by its `data-part`. */
export function part<E extends Element = HTMLElement>(name: string): E {
  const found = document.querySelector(`[data-part="${name}"]`);
  if (found === null) throw new Error(`the page has no part ${name}`);
  return found as E;
}

/** Writes a text into a part of the page. */
export function setText(name: string, text: string): void {
  const element = part(name);
  if (element.textContent !== text) element.textContent = text;
}

/** A key as it is shown on a button. */
export function keyCap(text: string): HTMLElement {
  return make("kbd", {}, text);
}
