import { morphChildren, setHandlers } from "./morph.ts";

const svgNames = new Set(
  "svg g rect circle line path text title defs pattern clipPath tspan polygon".split(" "),
);

/**
 * An element's attributes. Functions such as `onclick` become listeners, and false or undefined
 * values are omitted.
 */
export type Attributes = Readonly<
  Record<string, string | number | boolean | undefined | ((event: Event) => void)>
>;

/** A child of an element. Strings are inserted as text, never as HTML. */
export type PageChild = Node | string | undefined | false;

/** Creates an HTML or SVG element. */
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

/** Updates an element's children, reusing existing nodes where possible. */
export function render(parent: Element, ...children: readonly PageChild[]): void {
  const nodes = children.filter((child) => child !== undefined && child !== false);
  morphChildren(
    parent,
    nodes.map((node) => (typeof node === "string" ? new Text(node) : node)),
  );
}

/** Finds an element by its `data-part` attribute. Throws if there is none. */
export function part<E extends Element = HTMLElement>(name: string): E {
  const match = document.querySelector(`[data-part="${name}"]`);
  if (match === null) throw new Error(`the page has no part ${name}`);
  return match as E;
}

/** Sets the text of the element with this `data-part`. */
export function setText(name: string, text: string): void {
  const element = part(name);
  if (element.textContent !== text) element.textContent = text;
}

/** Draws a keyboard shortcut hint. */
export function keyCap(text: string): HTMLElement {
  return make("kbd", {}, text);
}
