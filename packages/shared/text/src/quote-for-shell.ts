/** Quotes a command-line argument for a POSIX shell, unless it is safe as it is. */
export function quoteForShell(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : singleQuote(word);
}

/** Always quotes. A program's name needs that, or a shell may take it for a keyword or an assignment. */
export function singleQuote(word: string): string {
  return `'${word.replaceAll("'", String.raw`'\''`)}'`;
}
