/** The usual time within which two clicks are a double click. */
const doubleClickMs = 500;
/** How far a finger or an unsteady pointer moves between the clicks of a double click, in pixels. */
const doubleClickDistance = 8;

const controls = "button, [role=button], a, summary";
/** The controls that step or zoom, and so are meant to be pressed in quick succession. */
const repeatable = "[data-part=previous], [data-part=next], [data-part^=zoom], .guess-field button";
/** The views that change a running lab. */
const labViews = ".develop, .playground";

/**
 * Makes one gesture act once, on every control of the page. An action often puts another control
 * under the pointer or the focus, so this drops:
 * - the second click of a double click,
 * - the repeats of a held Enter or Space,
 * - a click on a control whose `data-deed`, which names its action, changed after the press.
 */
export function guardGestures(): void {
  let lastClick: MouseEvent | undefined;
  let pressed: { control: Element | null; deed: string | null | undefined; isTouch: boolean };
  const onPointerDown = (event: PointerEvent) => {
    const control = findControl(event);
    pressed = { control, deed: getDeed(control), isTouch: event.pointerType === "touch" };
  };
  const onPointerMove = (event: PointerEvent) => {
    if (!follows(event, lastClick)) lastClick = undefined;
  };
  const onClick = (event: MouseEvent) => {
    // A click that the keyboard or a script has caused has no count.
    if (event.detail === 0) return;
    const control = findControl(event);
    // Not every browser counts taps, and a system may be set to count only very fast clicks.
    const isTimed = pressed?.isTouch || document.querySelector(labViews) !== null;
    const isSecond = event.detail > 1 || (isTimed && follows(event, lastClick));
    lastClick = event;
    if (control === null) return;
    const hasChanged = control === pressed?.control && getDeed(control) !== pressed.deed;
    if (isSecond || hasChanged) drop(event);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (!event.repeat) return;
    const submits = event.key === "Enter" && event.target instanceof HTMLInputElement;
    const presses = ["Enter", " "].includes(event.key) && findControl(event) !== null;
    if (submits || presses) drop(event);
  };
  addEventListener("pointerdown", onPointerDown, true);
  addEventListener("pointermove", onPointerMove, true);
  addEventListener("click", onClick, true);
  addEventListener("keydown", onKeyDown, true);
  // Nobody types between the clicks of a double click.
  addEventListener("input", () => (lastClick = undefined), true);
}

function findControl({ target }: Event): Element | null {
  const control = target instanceof Element ? target.closest(controls) : null;
  return control?.matches(repeatable) ? null : control;
}

const getDeed = (control: Element | null) => control?.getAttribute("data-deed");

/** Whether an event is close enough to a click, in time and place, to be part of a double click. */
function follows(event: MouseEvent, click: MouseEvent | undefined): boolean {
  if (click === undefined || event.timeStamp - click.timeStamp > doubleClickMs) return false;
  const distance = Math.hypot(event.clientX - click.clientX, event.clientY - click.clientY);
  return distance <= doubleClickDistance;
}

function drop(event: Event): void {
  event.preventDefault();
  event.stopImmediatePropagation();
}
