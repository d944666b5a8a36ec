import { part } from "./elements.ts";

/** Switches to the layout for a projector, or back. */
export function togglePresenting(): void {
  const isPresenting = document.body.classList.toggle("presenting");
  // The button that was pressed is hidden now, and would lose the focus.
  const heading = document.querySelector<HTMLElement>("[data-part=step-heading]");
  (heading ?? part(isPresenting ? "lanes" : "present")).focus();
}

/** The line of keys fades by itself; a key or the mouse brings it back. */
export function showKeysOnInput(): void {
  const hints = part("present-keys");
  const restart = () => {
    if (!document.body.classList.contains("presenting")) return;
    for (const fading of hints.getAnimations()) fading.currentTime = 0;
  };
  for (const type of ["keydown", "pointermove"]) addEventListener(type, restart);
}
