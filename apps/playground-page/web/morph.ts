type Handlers = { readonly [type: string]: (event: Event) => void };

const handlersOf = new WeakMap<Element, Handlers>();

/** Gives an element its listeners; `morph` hands them over to the element that stays. */
export function setHandlers(element: Element, handlers: Handlers): void {
  handlersOf.set(element, handlers);
  for (const type of Object.keys(handlers)) element.addEventListener(type, handle);
}

function handle(event: Event): void {
  handlersOf.get(event.currentTarget as Element)?.[event.type]?.(event);
}

/**
 * Makes an element's content like the given one, and keeps every element that can stay: a click that has begun, the
 * focus and a text that is being written survive, however often the page is drawn.
 */
export function morphChildren(parent: Element, wanted: readonly Node[]): void {
  const present = [...parent.childNodes];
  for (const [index, next] of wanted.entries()) {
    const old = present[index];
    if (old === undefined) parent.append(next);
    else if (!morph(old, next)) old.replaceWith(next);
  }
  for (const extra of present.slice(wanted.length)) extra.remove();
}

/** Returns false when the old node must be replaced. */
function morph(old: Node, next: Node): boolean {
  if (old instanceof Text && next instanceof Text) {
    if (old.data !== next.data) old.data = next.data;
    return true;
  }
  if (!(old instanceof Element && next instanceof Element) || !isSameKind(old, next)) return false;
  for (const { name } of [...old.attributes]) {
    // What a person has opened stays open, and a confirmation removes itself.
    const isOpened = name === "open" && old.nodeName === "DETAILS";
    const isKept = isOpened || name === "data-copied";
    if (!next.hasAttribute(name) && !isKept) old.removeAttribute(name);
  }
  for (const { name, value } of next.attributes) {
    if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  }
  const handlers = handlersOf.get(next);
  if (handlers !== undefined) handlersOf.set(old, handlers);
  const isWritten = old === document.activeElement;
  morphChildren(old, [...next.childNodes]);
  if (!isWritten) copyValue(old, next);
  return true;
}

function isSameKind(old: Element, next: Element): boolean {
  const types = (element: Element) => Object.keys(handlersOf.get(element) ?? {}).join();
  return (
    old.nodeName === next.nodeName &&
    old.getAttribute("data-key") === next.getAttribute("data-key") &&
    types(old) === types(next)
  );
}

/** What a person may have changed in a field. */
function copyValue(old: Element, next: Element): void {
  const isField = (element: Element): element is HTMLInputElement =>
    element.matches("input, textarea, select");
  if (isField(old) && isField(next) && old.value !== next.value) old.value = next.value;
}
