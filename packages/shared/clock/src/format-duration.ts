/**
 * Formats milliseconds as seconds with exactly `decimals` decimal places. Without `decimals`, the
 * value is not rounded.
 *
 * @example
 * formatSeconds(1250); // "1.25 s"
 * formatSeconds(2000, 1); // "2.0 s"
 */
export function formatSeconds(ms: number, decimals?: number): string {
  return `${decimals === undefined ? ms / 1000 : (ms / 1000).toFixed(decimals)} s`;
}

/**
 * Formats milliseconds as seconds with at most `maxDecimals` decimal places and no trailing zeros.
 *
 * @example
 * formatRoundedSeconds(2049, 1); // "2 s"
 */
export function formatRoundedSeconds(ms: number, maxDecimals: number): string {
  return `${Number((ms / 1000).toFixed(maxDecimals))} s`;
}
