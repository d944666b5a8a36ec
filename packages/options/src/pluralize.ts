/** Formats a count with its noun, such as `1 fault` or `2 faults`. */
export function pluralize(count: number, noun: string, plural = `${noun}s`): string {
  return `${count} ${count === 1 ? noun : plural}`;
}
