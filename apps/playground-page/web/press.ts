import type { Attributes } from "./elements.ts";

/** Attributes of a part of a drawing that acts like a button: a click, Enter and Space press it. */
export function pressed(act: () => void): Attributes {
  return {
    role: "button",
    tabindex: 0,
    onclick: act,
    onkeydown: (event) => {
      const { key } = event as KeyboardEvent;
      if (key !== "Enter" && key !== " ") return;
      event.preventDefault();
      event.stopPropagation();
      act();
    },
  };
}
