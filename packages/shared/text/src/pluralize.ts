/** Formats a count with its noun, such as `1 state` or `13 states`. */
export function pluralize(count: number, noun: string, plural?: string): string {
  return `${count} ${inflect(count, noun, plural)}`;
}

/** Returns the form of a noun that goes with a count. */
export function inflect(count: number, noun: string, plural = `${noun}s`): string {
  return count === 1 ? noun : plural;
}
