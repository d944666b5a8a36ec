/** Preformatted text that the keyboard can scroll. */
export function CodeBlock({ name, text }: { name: string; text: string }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: It scrolls.
    <pre tabIndex={0} role="region" aria-label={name}>
      {text}
    </pre>
  );
}
