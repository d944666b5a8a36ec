import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { Button } from "../ui/button.tsx";
import { classes } from "../ui/classes.ts";
import { useWindowEvent } from "../ui/use-window-event.ts";
import { HeadlineBar, type HeadlineBarProps } from "./headline-bar.tsx";
import { usePage } from "./page-context.ts";

interface StageProps extends HeadlineBarProps {
  /** Shown beside the headline. */
  readonly aside?: ComponentChildren;
  /** Whether it shows the last known state of a lab that has stopped responding. */
  readonly isOffline?: boolean;
}

/** The main area of a run: its headline, then its diagram and timeline. It can be presented. */
export function Stage({ aside, isOffline, children, ...headline }: StageProps) {
  const { isPresenting, togglePresenting } = usePage();
  const wasPresenting = useRef(isPresenting);
  useLayoutEffect(() => {
    if (wasPresenting.current === isPresenting) return;
    wasPresenting.current = isPresenting;
    // The button that was pressed is now hidden.
    const find = (selector: string) => document.querySelector<HTMLElement>(selector);
    const successor = isPresenting ? ".lanes, .strip" : ".menu > button";
    (find("[data-part=step-heading]") ?? find(successor))?.focus();
  }, [isPresenting]);
  return (
    <main class={classes("stage", isOffline && "offline")}>
      <HeadlineBar {...headline}>
        {aside}
        {isPresenting && (
          <Button data-part="leave" onClick={togglePresenting}>
            Leave <kbd>Esc</kbd>
          </Button>
        )}
      </HeadlineBar>
      {children}
      {isPresenting && <KeyHints />}
    </main>
  );
}

/** The shortcuts for a presenter. They fade, and return on any key press or pointer movement. */
function KeyHints() {
  const hints = useRef<HTMLParagraphElement>(null);
  const show = () => {
    for (const animation of hints.current?.getAnimations() ?? []) animation.currentTime = 0;
  };
  useWindowEvent("keydown", show, { capture: true });
  useWindowEvent("pointermove", show);
  return (
    <p ref={hints} data-part="present-keys">
      <span class="for-questions">
        <kbd>1</kbd> <kbd>2</kbd> <kbd>3</kbd> choose
      </span>
      <span class="for-questions">
        <kbd>N</kbd> next step
      </span>
      <span>
        <kbd>Space</kbd> play
      </span>
      <span>
        <kbd>←</kbd> <kbd>→</kbd> back, forward
      </span>
    </p>
  );
}
