import { corePath, lessonHash, resolveLessonName, topics } from "../../src/course/curriculum.ts";
import { answerOpeningPrompt, openingPrompt } from "../../src/lessons/opening-prompt.ts";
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
  /** Opens the lesson at its verdict. */
  readonly showsAnswer?: boolean;
  /**
   * Set if the reader comes from the landing page, which has asked its own question. Playback
   * then starts at once. The guess is not scored, because that page gives no facts to reason from.
   */
  readonly teaser?: { readonly guess: GuessValue | undefined };
}

/** The screen for a lesson, in which the reader guesses, watches and then fixes the problem. */
export class LessonScreen extends StepScreen<LessonSession> {
  readonly name = "Lessons";
  readonly link: string;
  readonly #course: Course;
  readonly #options: LessonOptions;

  constructor(view: PlayerView, course: Course, options: LessonOptions) {
    super(view);
    this.link = lessonHash(resolveLessonName(options.name));
    this.#course = course;
    this.#options = options;
  }

  get question(): QuestionWithRun | undefined {
    const { session } = this;
    return session?.run && { prompt: session.prompt, run: session.run, text: session.lesson.text };
  }

  async open(abortSignal: AbortSignal): Promise<void> {
    const { name, showsAnswer, teaser } = this.#options;
    await this.#course.load(abortSignal);
    abortSignal.throwIfAborted();
    const lesson = this.#course.lessonNamed(name);
    const session = new LessonSession(
      lesson,
      this.view.player,
      this.#course,
      teaser && openingPrompt,
    );
    this.session = session;
    document.title = `${lesson.title} · leaderlab`;
    const { scenario } = lesson;
    session.player.showPlaceholder(scenario.startsNodes ? scenario : { ...scenario, nodes: 0 });
    if (!scenario.startsNodes) session.player.setCast(new ClientCast([], []));
    const run = await this.#course.firstRun(lesson);
    session.begin(teaser ? answerOpeningPrompt(run) : run);
    // A link to a result must not use up the reader's one guess at a question of the core path.
    session.isScored = !teaser && !(showsAnswer && corePath.includes(lesson.lesson));
    if (teaser !== undefined) session.watch(teaser.guess);
    if (showsAnswer) session.explain();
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
      make("h2", { class: "lesson-title" }, lesson.title),
    );
  }
}
