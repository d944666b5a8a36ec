import { type ComponentChildren, createContext } from "preact";
import { useContext } from "preact/hooks";
import type { LessonPhase } from "./question-session.ts";

/**
 * Where a question appears: beside the run, alone on a phone, or in a strip above the run in
 * presentation mode.
 */
export type StepLayout = "panel" | "phone" | "strip";

/** What a step needs to know about the screen around it. */
interface StepSurroundings {
  readonly layout: StepLayout;
  readonly phase: LessonPhase;
  /** The place above the diagram for a step's narration. A phone has none. */
  readonly narrationSlot: HTMLElement | null;
  /** The diagram, which a phone shows inside the step's text. */
  readonly diagram?: ComponentChildren;
}

export const StepContext = createContext<StepSurroundings>({
  layout: "panel",
  phase: "guess",
  narrationSlot: null,
});

export const useStepLayout = () => useContext(StepContext).layout;
