import type { GuessValue, PosedQuestion } from "../../src/lessons/prompt.ts";
import { make } from "../elements.ts";
import type { PlayerStage } from "../stage.ts";
import { type Course, chapterTitles } from "./course.ts";
import { LessonPlay } from "./lesson-play.ts";
import { lessonStep } from "./lesson-steps.ts";
import { StepScreen } from "./step-screen.ts";

/** Which lesson to open. */
export interface LessonOptions {
  readonly name: string;
  /** Set when the reader has answered its question already: it then opens on the explanation. */
  readonly answered?: { readonly guess: GuessValue | undefined };
}

/** A lesson: guess, watch, repair. */
export class LessonScreen extends StepScreen<LessonPlay> {
  readonly name = "Lessons";
  readonly link: string;
  readonly #course: Course;
  readonly #options: LessonOptions;

  constructor(stage: PlayerStage, course: Course, options: LessonOptions) {
    super(stage);
    this.link = `lesson=${options.name}`;
    this.#course = course;
    this.#options = options;
  }

  get question(): PosedQuestion | undefined {
    const { play } = this;
    return play?.run && { prompt: play.prompt, run: play.run, text: play.lesson.text };
  }

  async open(left: AbortSignal): Promise<void> {
    const { name, answered } = this.#options;
    await this.#course.load(left);
    left.throwIfAborted();
    const lesson = this.#course.lessonNamed(name);
    const play = new LessonPlay(lesson, this.stage.player, this.#course);
    this.play = play;
    document.title = `${lesson.title} · leaderlab`;
    play.player.await(lesson.scenario);
    play.begin(await this.#course.firstRun(lesson));
    if (answered === undefined) return;
    play.setGuess(answered.guess);
    play.explain();
  }

  protected readonly step = lessonStep;

  protected header({ lesson, phase }: LessonPlay): Element {
    const place = `${chapterTitles[lesson.chapter]}, lesson ${this.#course.numberOf(lesson)}`;
    return make(
      "div",
      { class: "step-header" },
      make("a", { href: "#lessons" }, "← Lessons"),
      make("span", { class: "quiet" }, place, phase === "solved" && " ✓"),
      make("strong", { class: "lesson-title" }, lesson.title),
    );
  }
}
