/**
 * Returns a signal that never aborts. It is not shared, because Node warns about signals with many
 * listeners.
 */
export function neverAborts(): AbortSignal {
  return new AbortController().signal;
}
