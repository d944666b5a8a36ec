interface LabelProps {
  readonly x: number;
  readonly y: number;
  readonly text: string;
  readonly class?: string | undefined;
  /** Which part of the text is at `x`. Default: its start. */
  readonly at?: "start" | "middle" | "end";
}

/** A line of text in an SVG. */
export function Label({ text, at, ...props }: LabelProps) {
  return (
    <text {...props} text-anchor={at}>
      {text}
    </text>
  );
}
