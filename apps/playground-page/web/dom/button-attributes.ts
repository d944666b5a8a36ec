import type { Attributes } from "./elements.ts";

/** Returns attributes that make an element act as a button for clicks, Enter and Space. */
export function buttonAttributes(onActivate: (event: Event) => void): Attributes {
  return {
    role: "button",
    tabindex: 0,
    onclick: onActivate,
    onkeydown: (event) => {
      const { key } = event as KeyboardEvent;
      if (key !== "Enter" && key !== " ") return;
      event.preventDefault();
      event.stopPropagation();
      onActivate(event);
    },
  };
}
