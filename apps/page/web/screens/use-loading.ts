import { useLayoutEffect, useState } from "preact/hooks";
import { usePage } from "./page-context.ts";

/**
 * Loads a screen's content, and again whenever `key` changes. A failure replaces the screen with its
 * message. The signal aborts when the screen closes, and its pending worker requests then never settle.
 */
export function useLoading<Value>(load: (signal: AbortSignal) => Promise<Value>, key?: unknown) {
  const { fail } = usePage();
  const [loaded, setLoaded] = useState<{ key: unknown; value: Value }>();
  useLayoutEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    load(signal).then(
      (value) => signal.aborted || setLoaded({ key, value }),
      (error: Error) => signal.aborted || fail(error),
    );
    return () => controller.abort();
  }, [key]);
  return { value: loaded?.value, isLoading: loaded === undefined || loaded.key !== key };
}
