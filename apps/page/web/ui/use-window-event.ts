import { useLayoutEffect } from "preact/hooks";
import { useLatest } from "./use-latest.ts";

/** Listens to an event on the window while the component is mounted. */
export function useWindowEvent<Type extends keyof WindowEventMap>(
  type: Type,
  listener: (event: WindowEventMap[Type]) => void,
  { capture = false } = {},
): void {
  const latest = useLatest(listener);
  useLayoutEffect(() => {
    const handle = (event: WindowEventMap[Type]) => latest.current(event);
    addEventListener(type, handle, capture);
    return () => removeEventListener(type, handle, capture);
  }, [type, capture, latest]);
}
