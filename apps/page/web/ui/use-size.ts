import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useWindowEvent } from "./use-window-event.ts";

/** A size in CSS pixels. */
export interface Size {
  readonly width: number;
  readonly height: number;
}

/** Follows the size of the window. */
export function useWindowSize(): Size {
  const read = () => ({ width: innerWidth, height: innerHeight });
  const [size, setSize] = useState(read);
  useWindowEvent("resize", () => setSize(read));
  return size;
}

/** Follows the size of the element that gets the ref. The size is undefined until it is laid out. */
export function useElementSize<Target extends Element>() {
  const ref = useRef<Target>(null);
  const [size, setSize] = useState<Size>();
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;
    const measure = () => {
      const { clientWidth: width, clientHeight: height } = element;
      if (width > 0) setSize({ width, height });
    };
    // Rendering may resize the element again, which is an error inside an observer's callback.
    const observer = new ResizeObserver(() => requestAnimationFrame(measure));
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, []);
  return [ref, size] as const;
}
