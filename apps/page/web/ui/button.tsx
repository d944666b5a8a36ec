import type { ButtonHTMLAttributes } from "preact";

export type ButtonProps = Omit<ButtonHTMLAttributes<HTMLButtonElement>, "role">;

/** A button that does not submit its form. */
export function Button(props: ButtonProps) {
  return <button type="button" {...props} />;
}

/** Returns the props that make a shape or a span act as a button for clicks, Enter and Space. */
export function asButton(onActivate: (event: Event) => void, isPressed?: boolean) {
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    event.stopPropagation();
    onActivate(event);
  };
  return {
    role: "button",
    tabindex: 0,
    "aria-pressed": isPressed,
    onClick: onActivate,
    onKeyDown,
  } as const;
}
