import type { TermContext } from "../../src/course/glossary.ts";
import { keyCap, make, type PageChild } from "../dom/elements.ts";
import { defineTerms } from "./define-terms.ts";
import type { LessonPhase } from "./question-session.ts";
import { type LessonStep, type StepButton, stepLayout } from "./step.ts";

/** Options for `drawStep`. */
export interface StepViewOptions {
  readonly phase: LessonPhase;
  readonly termContext: TermContext;
  /** The diagram for phones, which scrolls with the text. */
  readonly diagram: PageChild;
}

/** A step's elements. */
export interface StepView {
  /** The text and the buttons. */
  readonly form: Element;
  /** What goes above the diagram on a wide screen. Empty unless the step has a narration. */
  readonly headline: readonly PageChild[];
}

/** Draws a step for the current layout. */
export function drawStep(step: LessonStep, options: StepViewOptions): StepView {
  const { phase, termContext, diagram } = options;
  const { body, next, narration } = step;
  const layout = stepLayout();
  const isOnStage = narration !== undefined && layout !== "phone";
  const isButtonOnStage = isOnStage && layout === "panel";
  const heading = drawHeading(step, phase, isOnStage || layout === "phone" ? "h1" : "h2");
  // Make it focusable, so that it can be scrolled with the keyboard.
  const text = make("div", { class: "step-text", tabindex: 0 }, ...body);
  for (const root of [heading, text]) preventBreaksInTerms(defineTerms(root, termContext));
  if (!isOnStage) text.prepend(heading);
  // The choices of a task matter more than the diagram of the run that is to be fixed.
  if (diagram && (phase === "repair" || phase === "solved")) text.append(diagram);
  else if (diagram) heading.after(diagram);
  const onsubmit = (event: Event) => {
    event.preventDefault();
    next.onClick?.();
  };
  const buttons = make(
    "div",
    { class: "step-buttons" },
    !isButtonOnStage && drawMainButton(next),
    drawPlainButton(step.other, next.onClick === undefined),
    drawPlainButton(step.third, false),
  );
  return {
    form: make("form", { id: "step", class: "step", "data-key": phase, onsubmit }, text, buttons),
    headline: isOnStage ? [heading, isButtonOnStage && drawMainButton(next)] : [],
  };
}

function drawHeading(
  { heading, narration }: LessonStep,
  phase: LessonPhase,
  tag: "h1" | "h2",
): Element {
  const title = make(tag, { tabindex: -1, "data-part": "step-heading" }, ...heading);
  if (narration === undefined) return title;
  const { sentences, spoken, lead, isStale } = narration;
  return make(
    "div",
    // The key gives each phase a new heading, which screen readers announce when it gets focus.
    { class: isStale ? "narration stale" : "narration", "data-key": phase },
    make("div", {}, title, lead),
    make("p", { class: "unseen", "aria-live": "polite", "data-part": "spoken-moment" }, spoken),
    // Invisible copies reserve the height of the longest sentence, so the diagram stays in place.
    ...sentences.map((sentence) => make("span", { "data-reserve": sentence })),
  );
}

function drawMainButton({ caption, detail, onClick, progress, key = "N" }: StepButton): Element {
  return make(
    "button",
    { class: "main", form: "step", "data-part": "next-step", disabled: onClick === undefined },
    make("span", {}, caption, detail && make("small", {}, ` ${detail}`)),
    onClick && keyCap(key),
    progress !== undefined && make("progress", { value: progress, "aria-hidden": "true" }),
  );
}

/** Draws a secondary button, which takes over the shortcut while the main button is disabled. */
function drawPlainButton(button: StepButton | undefined, hasShortcut: boolean): PageChild {
  if (button === undefined) return undefined;
  const { caption, onClick } = button;
  return make(
    "button",
    { type: "button", class: "plain", disabled: onClick === undefined, onclick: onClick },
    caption,
    hasShortcut && onClick && keyCap("N"),
  );
}

/** Prevents line breaks inside terms such as "lnd-2" and "90 s". */
function preventBreaksInTerms(text: Element): void {
  const parents = text.querySelectorAll("h1, :is(h1, h2) strong, p:not(.unseen)");
  for (const parent of [text, ...parents]) {
    for (const node of [...parent.childNodes].filter((child) => child instanceof Text)) {
      const segments = node.data.split(/(\b[a-z]+-(?:\d+|[a-z]\b)|[\d.]+ s\b)/);
      node.replaceWith(
        ...segments.map((segment, index) =>
          index % 2 === 0 ? segment : make("span", { class: "term" }, segment),
        ),
      );
    }
  }
}
