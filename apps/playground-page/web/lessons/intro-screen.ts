import { openingLesson } from "../../src/course/opening-lesson.ts";
import { sitePreview } from "../../src/course/share-pages.ts";
import { answerOpeningPrompt, openingPrompt } from "../../src/lessons/opening-prompt.ts";
import { type GuessValue, isCorrectGuess } from "../../src/lessons/prompt.ts";
import { make, part, render, setText } from "../dom/elements.ts";
import type { Screen } from "../screens/screen.ts";
import type { Course } from "./course.ts";
import type { LessonOptions } from "./lesson-screen.ts";
import { prefersReducedMotion } from "./question-session.ts";

/** How much time after "now" the static lanes in index.html cover. */
const visibleRangeMs = 60_000;
const fillMs = 3000;
const moveMs = 600;
const initialIntro = part("intro").cloneNode(true);

/**
 * The screen for a first visit. Its question is static HTML, and the recording that answers it
 * loads while the visitor reads.
 */
export class IntroScreen implements Screen {
  readonly name = "Lessons";
  readonly layout = "intro";
  readonly #course: Course;
  readonly #openLesson: (options: LessonOptions) => Promise<void>;
  #answerMs = 0;
  #guess: GuessValue | undefined;
  #fillAnimation: Animation | undefined;

  constructor(course: Course, openLesson: (options: LessonOptions) => Promise<void>) {
    this.#course = course;
    this.#openLesson = openLesson;
  }

  async open(abortSignal: AbortSignal): Promise<void> {
    abortSignal.addEventListener("abort", () => {
      this.#fillAnimation?.cancel();
      part("intro").replaceWith(initialIntro.cloneNode(true));
      for (const button of part("intro").querySelectorAll(".picked"))
        button.classList.remove("picked");
    });
    await this.#course.load(abortSignal);
    const run = await this.#course.firstRun(this.#course.lessonNamed(openingLesson));
    this.#answerMs = Number(answerOpeningPrompt(run).answer);
  }

  draw(): void {
    document.title = `${sitePreview.title} · leaderlab`;
  }

  /** Also receives button clicks, which boot.ts turns into key presses. */
  press(key: string): void {
    if (this.#fillAnimation === undefined) this.#answer(key);
    else if (key === "N" && this.#fillAnimation.playState === "finished") void this.#explain();
    else if (key === "N") this.#fillAnimation.finish();
  }

  #answer(key: string): void {
    this.#guess = openingPrompt.choices[Number(key) - 1];
    if (this.#guess === undefined && key !== "N") return;
    const isCorrect = isCorrectGuess(openingPrompt, this.#guess, this.#answerMs);
    const futureLanes = part("intro-future");
    futureLanes.style.setProperty("--overlap", `${(100 * this.#answerMs) / visibleRangeMs}%`);
    part("intro").classList.add("playing");
    const clipPath = ["inset(0 100% 0 0)", "inset(0)"];
    this.#fillAnimation = futureLanes.animate({ clipPath }, prefersReducedMotion() ? 0 : fillMs);
    this.#fillAnimation.onfinish = () => this.#reveal(isCorrect);
  }

  #reveal(isCorrect: boolean): void {
    const seconds = Number(this.#guess) / 1000;
    const verdict = isCorrect
      ? "You were right."
      : `You guessed ${seconds < 1 ? "under one" : seconds}.`;
    const answer = `For ${Math.round(this.#answerMs / 1000)} seconds.`;
    render(
      part("intro-heading"),
      make("span", { class: "wrong" }, answer),
      this.#guess !== undefined && ` ${verdict}`,
    );
    setText(
      "intro-text",
      "That is how long lnd-1 took to notice and shut down. All that time, both nodes claimed the same wallet.",
    );
    part("intro").classList.add("answered");
    part("intro-heading").focus();
  }

  /** Opens the lesson, and animates the two boxes to their positions in its diagram. */
  async #explain(): Promise<void> {
    const getBounds = (box: Element) => {
      const { x, y, width, height } = box.getBoundingClientRect();
      return { left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` };
    };
    const startBounds = [...document.querySelectorAll(".claimant")].map(getBounds);
    await this.#openLesson({ name: openingLesson, teaser: { guess: this.#guess } });
    if (prefersReducedMotion()) return;
    for (const [index, bounds] of startBounds.entries()) {
      const name = `lnd-${index + 1}`;
      const target =
        document.querySelector(`[data-name="${name}"]`) ??
        document.querySelector(`[data-node="${name}"]`);
      if (target === null) continue;
      const box = document.body.appendChild(make("div", { class: "claimant moving" }));
      const frames = [bounds, { ...getBounds(target), opacity: 0.2 }];
      box.animate(frames, { duration: moveMs, easing: "ease-in-out" }).onfinish = () =>
        box.remove();
    }
  }
}
