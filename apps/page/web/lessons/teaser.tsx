import { useEffect, useRef, useState } from "preact/hooks";
import type { GuessValue } from "../../src/lessons/prompt.ts";
import { prefersReducedMotion } from "../ui/frames.ts";

type Bounds = Record<"left" | "top" | "width" | "height", string>;

/**
 * What a reader brings from the landing page, which has asked its own question. The guess is not
 * scored, because that page gives no facts to reason from.
 */
export interface Teaser {
  readonly guess: GuessValue | undefined;
  /** Where lnd-1 and lnd-2 were on that page. */
  readonly boxes: readonly Bounds[];
}

export function getBounds(element: Element): Bounds {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` };
}

/** A box of the landing page on its way to its node in the lesson's diagram. */
export function MovingBox({ from, node }: { from: Bounds; node: string }) {
  const [hasArrived, setArrived] = useState(prefersReducedMotion);
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const target = document.querySelector(`[data-node="${node}"]`);
    const frames = [from, { ...(target && getBounds(target)), opacity: 0.2 }];
    const animation = box.current?.animate(frames, {
      duration: 600,
      easing: "ease-in-out",
      fill: "forwards",
    });
    animation?.addEventListener("finish", () => setArrived(true));
  }, [from, node]);
  return !hasArrived && <div ref={box} class="claimant moving" style={from} />;
}
