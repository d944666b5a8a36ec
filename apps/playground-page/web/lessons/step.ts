import type { PageChild } from "../dom/elements.ts";

/**
 * Where a question appears: beside the run, alone on a phone, or in a strip above the run in
 * presentation mode.
 */
export type StepLayout = "panel" | "phone" | "strip";

/** A button at the end of a step. */
export interface StepButton {
  readonly caption: string;
  /** A smaller second line of the main button. */
  readonly detail?: string;
  /** The click handler. Undefined disables the button. */
  readonly onClick: (() => void) | undefined;
  /** Shows a progress bar, from 0 to 1. */
  readonly progress?: number;
  /** The shortcut that the main button shows. Default: `N`, which always works. */
  readonly key?: string;
}

/** Turns a step's heading into the headline above the diagram. */
export interface Narration {
  /** Every sentence that the headline will show. It is as tall as the longest. */
  readonly sentences: readonly string[];
  /** Announced to screen readers when it changes, while the focus stays where it is. */
  readonly spoken: string;
  /** Shown below the heading. */
  readonly lead?: PageChild;
  /** Whether the diagram has moved on from what the heading describes. */
  readonly isStale?: boolean;
}

/** One step of a question or a lesson. */
export interface LessonStep {
  /** Receives focus when the step begins, so that screen readers announce it. */
  readonly heading: readonly PageChild[];
  readonly narration?: Narration;
  readonly body: readonly PageChild[];
  /** The primary button, whose shortcut is N. */
  readonly next: StepButton;
  /** The secondary button below it. */
  readonly other?: StepButton | undefined;
  /** Another secondary button, beside `other`. */
  readonly third?: StepButton | undefined;
}

/** Returns the layout for the current window. */
export function stepLayout(): StepLayout {
  if (innerWidth <= 860) return "phone";
  return document.body.classList.contains("presenting") ? "strip" : "panel";
}
