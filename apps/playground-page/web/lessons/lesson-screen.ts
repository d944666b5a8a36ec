import { corePath, resolveLessonName, topics } from "../../src/course/curriculum.ts";
import type { GuessValue, QuestionWithRun } from "../../src/lessons/prompt.ts";
import { ClientCast } from "../../src/scene/client-cast.ts";
import { make } from "../dom/elements.ts";
import type { PlayerView } from "../screens/player-view.ts";
import type { Course } from "./course.ts";
import { LessonSession } from "./lesson-session.ts";
import { lessonStep } from "./lesson-steps.ts";
import { StepScreen } from "./step-screen.ts";

/** Which lesson to open. */
export interface LessonOptions {
  readonly name: string;
  /**
   * Set if the reader has already answered the question. The lesson then opens at the explanation.
   */
  readonly answered?: { readonly guess: GuessValue | undefined };
}

/** The screen for a lesson, in which the reader guesses, watches and then fixes the problem. */
export class LessonScreen extends StepScreen<LessonSession> {
  readonly name = "Lessons";
  readonly link: string;
  readonly #course: Course;
  readonly #options: LessonOptions;

  constructor(view: PlayerView, course: Course, options: LessonOptions) {
    super(view);
    this.link = `lesson=${resolveLessonName(options.name)}`;
    this.#course = course;
    this.#options = options;
  }

  get question(): QuestionWithRun | undefined {
    const { session } = this;
    return session?.run && { prompt: session.prompt, run: session.run, text: session.lesson.text };
  }

  async open(abortSignal: AbortSignal): Promise<void> {
    const { name, answered } = this.#options;
    await this.#course.load(abortSignal);
    abortSignal.throwIfAborted();
    const lesson = this.#course.lessonNamed(name);
    const session = new LessonSession(lesson, this.view.player, this.#course);
    this.session = session;
    document.title = `${lesson.title} · leaderlab`;
    const { scenario } = lesson;
    session.player.showPlaceholder(scenario.startsNodes ? scenario : { ...scenario, nodes: 0 });
    if (!scenario.startsNodes) session.player.setCast(new ClientCast([], []));
    session.begin(await this.#course.firstRun(lesson));
    if (answered === undefined) return;
    session.setGuess(answered.guess);
    session.explain();
  }

  protected readonly step = lessonStep;

  protected header({ lesson, phase }: LessonSession): Element {
    const siblings = this.#course.lessonsOn(lesson.topic);
    const breadcrumb = corePath.includes(lesson.lesson)
      ? `Core path, question ${corePath.indexOf(lesson.lesson)} of ${corePath.length - 1}`
      : `${topics[lesson.topic].title}, ${siblings.indexOf(lesson) + 1} of ${siblings.length}`;
    return make(
      "div",
      { class: "step-header" },
      make("a", { href: "#lessons" }, "← Lessons"),
      make("span", { class: "quiet" }, breadcrumb, phase === "solved" && " ✓"),
      make("strong", { class: "lesson-title" }, lesson.title),
    );
  }
}
