/** The timeout of an advised command in seconds, if the probe's own timeout leaves room for it. */
const defaultSeconds = 4;

/**
 * Returns the `timeout` wrapper for a probe that may take `limitMs`. It expires before the probe
 * does, or together with it if the probe has at most a second.
 */
export function buildTimeout(limitMs = Number.POSITIVE_INFINITY): string {
  const limit = limitMs / 1000;
  return `timeout ${limit <= 1 ? limit : Math.min(defaultSeconds, Math.ceil(limit) - 1)}`;
}

/** Shortens a command's own `timeout` wrapper if it outlasts the probe. */
export function capTimeout(command: string, limitMs: number | undefined): string {
  if (limitMs === undefined) return command;
  return command.replace(/(?<=^|[\s/])timeout ([\d.]+)s?(?= )/, (wrapper, seconds) =>
    Number(seconds) * 1000 > limitMs ? buildTimeout(limitMs) : wrapper,
  );
}
