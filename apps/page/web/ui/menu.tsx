import type { ComponentChildren } from "preact";
import { useRef, useState } from "preact/hooks";
import { Button } from "./button.tsx";
import { classes } from "./classes.ts";
import { useWindowEvent } from "./use-window-event.ts";

interface MenuProps {
  readonly caption: string;
  readonly class?: string | undefined;
  /** Renders the contents. `close` also returns the focus to the menu's button. */
  readonly children: (close: () => void) => ComponentChildren;
}

/** A button that drops down further controls. Escape closes it, as does going elsewhere. */
export function Menu({ caption, class: className, children }: MenuProps) {
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const close = () => {
    button.current?.focus();
    setOpen(false);
  };
  const closeIfOutside = ({ target }: Event) => {
    if (!button.current?.parentElement?.contains(target as Node)) setOpen(false);
  };
  useWindowEvent("pointerdown", closeIfOutside);
  useWindowEvent("focusin", closeIfOutside);
  useWindowEvent("keydown", ({ key }) => isOpen && key === "Escape" && close());
  return (
    <div class={classes("menu", className)}>
      <Button ref={button} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {caption}
      </Button>
      {isOpen && <div class="menu-items">{children(close)}</div>}
    </div>
  );
}
