/**
 * The health check settings of a proxy that starts each check only after the previous one has
 * ended.
 */
export interface SerialChecks {
  /** The delay between the end of one check and the start of the next. */
  readonly intervalMs: number;
  /** The delay after a failed check. Defaults to `intervalMs`. */
  readonly fastIntervalMs?: number;
  /** The timeout of one check. */
  readonly timeoutMs: number;
  /** How many consecutive failures mark a server as down. */
  readonly failures: number;
}

/**
 * Returns the longest time that a proxy needs to take a hung server out of rotation. In the worst
 * case the server hangs right after a check, and every failing check times out.
 *
 * From: HAProxy's process_chk_conn (`src/check.c`) and Envoy's ActiveHealthCheckSession, which both
 * schedule the next check when the previous check finishes.
 */
export function takenOutMs({
  intervalMs,
  fastIntervalMs = intervalMs,
  timeoutMs,
  failures,
}: SerialChecks): number {
  return intervalMs + (failures - 1) * fastIntervalMs + failures * timeoutMs;
}
