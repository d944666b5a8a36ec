import { part } from "../dom/elements.ts";

/** Toggles presentation mode, the layout for a projector. */
export function togglePresenting(): void {
  const isPresenting = document.body.classList.toggle("presenting");
  // Move focus, because the button that was pressed is now hidden.
  const heading = document.querySelector<HTMLElement>("[data-part=step-heading]");
  (heading ?? part(isPresenting ? "lanes" : "present")).focus();
}

/** Shows the fading shortcut hints again on any key press or pointer movement. */
export function showKeysOnInput(): void {
  const hints = part("present-keys");
  const restart = () => {
    if (!document.body.classList.contains("presenting")) return;
    for (const animation of hints.getAnimations()) animation.currentTime = 0;
  };
  for (const type of ["keydown", "pointermove"]) addEventListener(type, restart);
}
