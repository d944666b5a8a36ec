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
    const old = existing[index];
    if (old === undefined) parent.append(next);
    else if (!morph(old, next)) old.replaceWith(next);
  }
  for (const extra of existing.slice(desired.length)) extra.remove();
}

/** Updates `old` in place. Returns false if it must be replaced instead. */
function morph(old: Node, next: Node): boolean {
  if (old instanceof Text && next instanceof Text) {
    if (old.data !== next.data) old.data = next.data;
    return true;
  }
  if (!(old instanceof Element && next instanceof Element) || !isSameKind(old, next)) return false;
  for (const { name } of [...old.attributes]) {
    // Keep the `open` attribute of a <details> that the user expanded, and `data-copied`, which a
    // timer removes.
    const isOpened = name === "open" && old.nodeName === "DETAILS";
    const isKept = isOpened || name === "data-copied";
    if (!next.hasAttribute(name) && !isKept) old.removeAttribute(name);
  }
  for (const { name, value } of next.attributes) {
    if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  }
  const handlers = handlersByElement.get(next);
  if (handlers !== undefined) handlersByElement.set(old, handlers);
  const isFocused = old === document.activeElement;
  morphChildren(old, [...next.childNodes]);
  if (!isFocused) copyValue(old, next);
  return true;
}

function isSameKind(old: Element, next: Element): boolean {
  const types = (element: Element) => Object.keys(handlersByElement.get(element) ?? {}).join();
  return (
    old.nodeName === next.nodeName &&
    old.getAttribute("data-key") === next.getAttribute("data-key") &&
    types(old) === types(next)
  );
}

/** Resets a form field's value, which the user may have changed. */
function copyValue(old: Element, next: Element): void {
  const isField = (element: Element): element is HTMLInputElement =>
    element.matches("input, textarea, select");
  if (isField(old) && isField(next) && old.value !== next.value) old.value = next.value;
}
