import { basicsDowntimeSeconds, basicsPauseSeconds, basicsSteps } from "../../src/course/basics.ts";
import { basicsLesson, coreQuestions } from "../../src/course/curriculum.ts";
import { keyCap, make, part, render } from "../dom/elements.ts";
import type { Screen } from "../screens/screen.ts";
import { drawBasics } from "./basics-drawing.ts";
import { defineTerms } from "./define-terms.ts";
import type { LessonProgress } from "./lesson-progress.ts";
import { prefersReducedMotion } from "./question-session.ts";

/** The ending replaces the text of the last of these cards. */
const cardCount = basicsSteps.length - 1;
/** How much faster than real time the lease counts down. */
const speed = 2.5;
const firstQuestion = `#lesson=${coreQuestions[0].lesson}`;

/** Lesson 0, which builds the diagram one piece at a time. It needs no simulator. */
export class BasicsScreen implements Screen {
  readonly name = "Lessons";
  readonly layout = "basics";
  readonly #progress: LessonProgress;
  #step = 0;
  #focusedStep = -1;
  #stepStartMs = 0;
  #drawnSeconds = 0;

  constructor(progress: LessonProgress) {
    this.#progress = progress;
  }

  async open(): Promise<void> {
    document.title = `${basicsLesson.title} · leaderlab`;
  }

  tick(): void {
    if (this.#downSeconds !== this.#drawnSeconds) this.draw();
  }

  press(key: string): void {
    if (key === "N") this.#goTo(this.#step + 1);
  }

  draw(): void {
    this.#drawnSeconds = this.#downSeconds;
    const visibleCount = Math.min(cardCount, this.#step + 1);
    render(
      part("solo"),
      make(
        "header",
        { class: "basics-header" },
        make("a", { class: "home", href: "#lessons" }, "← Lessons"),
        make("h1", {}, basicsLesson.title),
        make("p", { class: "quiet" }, "Lesson 0. No background needed."),
        make("a", { href: firstQuestion }, "I know this: skip to lesson 1"),
      ),
      defineTerms(
        make(
          "ol",
          { class: "basics" },
          ...Array.from({ length: cardCount }, (_, index) =>
            index < visibleCount
              ? this.#drawCard(index, index === visibleCount - 1)
              : make("li", { class: "upcoming", "aria-hidden": "true" }),
          ),
        ),
      ),
    );
    if (this.#focusedStep !== this.#step) part("step-heading").focus();
    this.#focusedStep = this.#step;
  }

  /** The time since lnd-1 crashed, which runs up to the current step's end and stops there. */
  get #downSeconds(): number {
    if (this.#step < cardCount - 1) return 0;
    const [from, to] =
      this.#step < cardCount
        ? [0, basicsPauseSeconds]
        : [basicsPauseSeconds, basicsDowntimeSeconds];
    if (prefersReducedMotion()) return to;
    return Math.min(to, from + ((performance.now() - this.#stepStartMs) / 1000) * speed);
  }

  #goTo(step: number): void {
    if (step >= basicsSteps.length) {
      location.assign(firstQuestion);
      return;
    }
    if (step === cardCount) this.#progress.markFinished(basicsLesson.lesson);
    this.#step = step;
    this.#stepStartMs = performance.now();
    this.draw();
  }

  #drawCard(index: number, isCurrent: boolean): Element {
    const step = isCurrent ? this.#step : index;
    const { title = "", text = "", action = "" } = basicsSteps[step] ?? {};
    const goTo = (target: number) => ({ type: "button", onclick: () => this.#goTo(target) });
    return make(
      "li",
      { "aria-current": isCurrent && "step" },
      make(
        "div",
        { class: "step-count" },
        `Step ${index + 1} of ${cardCount}`,
        make("progress", { value: index + 1, max: cardCount, "aria-hidden": "true" }),
      ),
      drawBasics(step, this.#drawnSeconds),
      make("h2", { tabindex: -1, "data-part": isCurrent && "step-heading" }, title),
      make("p", {}, text),
      isCurrent &&
        make(
          "div",
          { class: "step-buttons" },
          make("button", { ...goTo(step + 1), class: "main" }, action, keyCap("N")),
          make("button", { ...goTo(step - 1), class: "plain", disabled: step === 0 }, "Back"),
        ),
    );
  }
}
