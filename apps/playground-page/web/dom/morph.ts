type Handlers = { readonly [type: string]: (event: Event) => void };

const handlersByElement = new WeakMap<Element, Handlers>();

/** Sets an element's listeners. `morph` transfers them to the element that it keeps. */
export function setHandlers(element: Element, handlers: Handlers): void {
  handlersByElement.set(element, handlers);
  for (const type of Object.keys(handlers)) element.addEventListener(type, handle);
}

function handle(event: Event): void {
  handlersByElement.get(event.currentTarget as Element)?.[event.type]?.(event);
}

/**
 * Updates an element's children to match `desired`, reusing existing nodes. That preserves focus,
 * typed text and a click in progress across redraws.
 */
export function morphChildren(parent: Element, desired: readonly Node[]): void {
  const existing = [...parent.childNodes];
  for (const [index, next] of desired.entries()) {
    const current = existing[index];
    if (current === undefined) parent.append(next);
    else if (!morph(current, next)) current.replaceWith(next);
  }
  for (const extra of existing.slice(desired.length)) extra.remove();
}

/** Updates `current` in place. Returns false if it must be replaced instead. */
function morph(current: Node, next: Node): boolean {
  if (current instanceof Text && next instanceof Text) {
    if (current.data !== next.data) current.data = next.data;
    return true;
  }
  if (!(current instanceof Element && next instanceof Element) || !isSameKind(current, next))
    return false;
  for (const { name } of [...current.attributes]) {
    // Keep the `open` attribute of a <details> that the user expanded, and `data-copied`, which a
    // timer removes.
    const isExpandedDetails = name === "open" && current.nodeName === "DETAILS";
    const shouldKeep = isExpandedDetails || name === "data-copied";
    if (!next.hasAttribute(name) && !shouldKeep) current.removeAttribute(name);
  }
  for (const { name, value } of next.attributes) {
    if (current.getAttribute(name) !== value) current.setAttribute(name, value);
  }
  const handlers = handlersByElement.get(next);
  if (handlers !== undefined) handlersByElement.set(current, handlers);
  const isFocused = current === document.activeElement;
  morphChildren(current, [...next.childNodes]);
  if (!isFocused) copyValue(current, next);
  return true;
}

function isSameKind(current: Element, next: Element): boolean {
  const types = (element: Element) => Object.keys(handlersByElement.get(element) ?? {}).join();
  return (
    current.nodeName === next.nodeName &&
    current.getAttribute("data-key") === next.getAttribute("data-key") &&
    types(current) === types(next)
  );
}

/** Resets a form field's value, which the user may have changed. */
function copyValue(current: Element, next: Element): void {
  const isField = (element: Element): element is HTMLInputElement =>
    element.matches("input, textarea, select");
  if (isField(current) && isField(next) && current.value !== next.value) current.value = next.value;
}
