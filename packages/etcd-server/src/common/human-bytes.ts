const units = ["B", "kB", "MB", "GB", "TB", "PB", "EB"];

/** A readable size, in powers of 1000: `2.1 GB`, `10 MB`, `512 B`. Mirrors: go-humanize Bytes, as in etcd's log. */
export function humanBytes(bytes: number): string {
  if (bytes < 10) return `${bytes} B`;
  const power = Math.floor(Math.log10(bytes) / 3);
  const value = Math.floor((bytes / 1000 ** power) * 10 + 0.5) / 10;
  return `${value < 10 ? value.toFixed(1) : roundToEven(value)} ${units[power] ?? "EB"}`;
}

/** Rounds a half like Go's `%.0f`: 10.5 is 10. */
function roundToEven(value: number): number {
  const rounded = Math.round(value);
  return rounded - value === 0.5 && rounded % 2 === 1 ? rounded - 1 : rounded;
}
