import type { PageChild } from "../elements.ts";

/** Where a question is shown: beside the run, alone on a phone, or above the run on a projector. */
export type StepLayout = "panel" | "phone" | "strip";

/** A button at the end of a step. */
export interface StepButton {
  readonly words: string;
  /** Undefined: it cannot be pressed yet. */
  readonly act: (() => void) | undefined;
  /** Shows a bar that is filled this far, from 0 to 1. */
  readonly progress?: number;
}

/** One step of a question or a lesson. */
export interface LessonStep {
  /** Takes the focus when the step begins, so that a screen reader announces it. */
  readonly heading: readonly PageChild[];
  readonly body: readonly PageChild[];
  /** The large button; N presses it. */
  readonly next: StepButton;
  /** The quiet line below it. */
  readonly other?: StepButton;
}

/** The layout for the window as it is now. */
export function stepLayout(): StepLayout {
  if (innerWidth <= 860) return "phone";
  return document.body.classList.contains("presenting") ? "strip" : "panel";
}
