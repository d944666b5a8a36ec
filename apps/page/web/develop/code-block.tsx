/** Preformatted text that the keyboard can scroll. */
export function CodeBlock({ name, text }: { name: string; text: string }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: It scrolls.
    // biome-ignore lint/a11y/useSemanticElements: The text is preformatted.
    <pre tabIndex={0} role="region" aria-label={name}>
      {text}
    </pre>
  );
}
