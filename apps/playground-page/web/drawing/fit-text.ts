/** Shortens text to at most `maxCharacters`, because SVG text neither wraps nor clips. */
export function fitText(text: string, maxCharacters: number): string {
  const limit = Math.max(1, Math.floor(maxCharacters));
  return text.length <= limit ? text : `${text.slice(0, limit - 1)}…`;
}
