import { Button, type ButtonProps } from "../ui/button.tsx";

/** A wide button with what it does on the left, and a few words about the effect on the right. */
export function Offer({
  caption,
  effect,
  shortcut,
  ...props
}: ButtonProps & { caption: string; effect: string; shortcut?: string }) {
  return (
    <Button class="offer" {...props}>
      <strong>{caption}</strong>
      <span class="quiet">{effect}</span>
      {shortcut && <kbd>{shortcut}</kbd>}
    </Button>
  );
}
