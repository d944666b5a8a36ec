/** Shortens text to at most `maxCharacters`, because SVG text neither wraps nor clips. */
export function fitText(text: string, maxCharacters: number): string {
  const limit = Math.max(1, Math.floor(maxCharacters));
  return text.length <= limit ? text : `${text.slice(0, limit - 1)}…`;
}

/** Returns the first of several wordings that has at most `maxCharacters`. */
export function findFitting(texts: readonly string[], maxCharacters: number): string | undefined {
  return texts.find(({ length }) => length <= maxCharacters);
}
