const units = ["B", "kB", "MB", "GB", "TB", "PB", "EB"];

/**
 * Formats a size in powers of 1000, such as `2.1 GB` or `512 B`. Mirrors: go-humanize Bytes, which
 * etcd's log uses.
 */
export function humanBytes(bytes: number): string {
  if (bytes < 10) return `${bytes} B`;
  const power = Math.floor(Math.log10(bytes) / 3);
  const value = Math.floor((bytes / 1000 ** power) * 10 + 0.5) / 10;
  return `${value < 10 ? value.toFixed(1) : roundToEven(value)} ${units[power] ?? "EB"}`;
}

/** Rounds half to even, like Go's `%.0f`: 10.5 becomes 10. */
function roundToEven(value: number): number {
  const rounded = Math.round(value);
  return rounded - value === 0.5 && rounded % 2 === 1 ? rounded - 1 : rounded;
}
