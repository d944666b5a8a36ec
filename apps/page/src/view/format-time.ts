/** Formats a duration for display: `0.24 s`, `59.0 s`, `3 min 5 s`, `2 h 10 min`. */
export function formatDuration(ms: number): string {
  const seconds = Math.max(0, ms) / 1000;
  if (seconds < 1) return `${seconds.toFixed(2)} s`;
  if (seconds < 120) return `${seconds.toFixed(1)} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 120) return `${minutes} min ${Math.floor(seconds % 60)} s`;
  return `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

/** Formats the length of a period. One that has not ended reads `12.0 s so far`. */
export function formatPeriod(
  { fromMs, toMs }: { readonly fromMs: number; readonly toMs?: number | undefined },
  presentMs: number,
): string {
  const hasEnded = toMs !== undefined && toMs <= presentMs;
  return hasEnded ? formatDuration(toMs - fromMs) : `${formatDuration(presentMs - fromMs)} so far`;
}

/**
 * Formats a time relative to `anchorMs` (`+59.0 s`, `+2 h 10 min`), or to the start of the run
 * (`1:15`, `2:10:00`).
 */
export function formatTime(atMs: number, anchorMs: number | undefined): string {
  if (anchorMs === undefined) {
    const seconds = Math.max(0, Math.floor(atMs / 1000));
    const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
    const [minuteText, secondText] = [minutes, seconds % 60].map((n) => String(n).padStart(2, "0"));
    return hours > 0 ? `${hours}:${minuteText}:${secondText}` : `${minutes}:${secondText}`;
  }
  const seconds = (atMs - anchorMs) / 1000;
  const sign = seconds < 0 ? "−" : "+";
  const size = Math.abs(seconds);
  return `${sign}${size >= 1000 ? formatDuration(size * 1000) : `${size.toFixed(1)} s`}`;
}

/** Formats a tick label on the ruler. The unit depends on `stepMs`, so all ticks share it. */
export function formatTick(offsetMs: number, stepMs: number): string {
  const [unitMs, unit] =
    stepMs >= 3_600_000 ? [3_600_000, "h"] : stepMs >= 60_000 ? [60_000, "min"] : [1000, "s"];
  const count = Math.round(offsetMs / unitMs);
  return `${count < 0 ? "−" : count > 0 ? "+" : ""}${Math.abs(count)} ${unit}`;
}
