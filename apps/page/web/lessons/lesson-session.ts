import { type CustomSettings, readTimings } from "../../src/lessons/custom-settings.ts";
import type { Lesson } from "../../src/lessons/lesson.ts";
import {
  type Choices,
  compareWithSolution,
  currentChoice,
} from "../../src/lessons/lesson-choices.ts";
import { openingPrompt } from "../../src/lessons/opening-prompt.ts";
import { type GuessValue, getPrompt } from "../../src/lessons/prompt.ts";
import type { Course, LessonRun } from "./course.ts";
import { type LessonPhase, QuestionSession } from "./question-session.ts";

/**
 * How long a rerun takes to play. It is faster than the first run, because the reader may need
 * several attempts.
 */
const rerunMs = 3000;

/** Where the reader is in a lesson. The browser's history entry keeps it for a reload. */
export interface LessonPosition {
  readonly lesson: string;
  /** Whether the question was that of the landing page. */
  readonly isOpening: boolean;
  readonly isScored: boolean;
  readonly phase: LessonPhase;
  readonly guess: GuessValue | undefined;
  /** The settings of the latest rerun, if there was one. */
  readonly attempt: { readonly chosen: Choices; readonly custom: CustomSettings } | undefined;
}

/** A lesson in progress: its question, followed by its task. */
export class LessonSession extends QuestionSession {
  readonly lesson: Lesson;
  readonly course: Course;
  declare run: LessonRun | undefined;
  declare displayedRun: LessonRun | undefined;
  /** The current choices in the task. */
  readonly chosen: Record<string, string | number> = {};
  readonly custom = { conf: "", probe: "" };
  isComputing = false;
  /** The error from the last attempt, or an empty string. */
  problem = "";
  /** Whether the guess is recorded in the reader's progress. */
  isScored = true;
  #attempt: LessonPosition["attempt"];

  constructor(lesson: Lesson, course: Course, prompt = getPrompt(lesson)) {
    super(prompt, lesson.text);
    this.lesson = lesson;
    this.course = course;
    this.#resetChoices();
  }

  #resetChoices(): void {
    Object.assign(this.custom, { conf: "", probe: "" });
    for (const path of Object.keys(this.lesson.task.change)) {
      this.chosen[path] = currentChoice(this.lesson, path);
    }
  }

  /** They are known before the run is, so the diagram keeps its columns once that has loaded. */
  override get parts(): readonly string[] {
    return this.lesson.moments.flatMap(({ shows = {} }) => Object.keys(shows));
  }

  /** It describes the end of a solved run, so it gives way while the reader looks at an earlier time. */
  override get result(): string | undefined {
    if (this.phase !== "solved" || this.player.isPast) return undefined;
    return this.fix === "other" ? undefined : this.lesson.task.result;
  }

  /** How the reader's settings compare with the fix that the lesson's texts describe. */
  get fix(): ReturnType<typeof compareWithSolution> {
    const hasOwn = (this.custom.conf + this.custom.probe).trim() !== "";
    return hasOwn ? "other" : compareWithSolution(this.lesson, this.chosen);
  }

  /** The fix's trade-off. It also holds for the reader's own value of the setting that the fix changes. */
  get cost(): string | undefined {
    const { change, solution, cost } = this.lesson.task;
    const flags = Object.entries(change).map(([path, setting]) =>
      path in solution && "flag" in setting ? setting.flag : undefined,
    );
    const setsFlag = readTimings(this.custom.conf).some(({ name }) => flags.includes(name));
    return this.fix !== "other" || setsFlag ? cost : undefined;
  }

  /** Whether the displayed run meets every goal. */
  get isSolved(): boolean {
    return this.displayedRun?.pass.every(({ problem }) => problem === undefined) ?? false;
  }

  /** Updates choices in the task, keyed by path. */
  choose(settings: Readonly<Record<string, string | number>>): void {
    Object.assign(this.chosen, settings);
    this.notify();
  }

  /** Updates the settings that the reader has pasted from their own cluster. */
  customize(settings: Partial<CustomSettings>): void {
    Object.assign(this.custom, settings);
    this.notify();
  }

  /** Returns to the verdict, and to the first run that it describes. */
  explain(): void {
    this.watch(this.guess);
    this.showAnswer();
  }

  /** Plays the lesson's solution, in place of the reader's choices and own settings. */
  showSolution(): Promise<void> {
    this.#resetChoices();
    this.choose(this.lesson.task.solution);
    return this.rerun();
  }

  /** Reruns the lesson with the current choices. */
  async rerun(): Promise<void> {
    this.isComputing = true;
    this.problem = "";
    this.#attempt = { chosen: { ...this.chosen }, custom: { ...this.custom } };
    this.goTo("rerun");
    try {
      this.show(await this.course.run(this.lesson, this.chosen, this.custom));
      this.playRest(rerunMs);
    } catch (error) {
      this.problem = (error as Error).message;
      this.goTo("repair");
    }
    this.isComputing = false;
  }

  /** Returns to where the reader was before a reload. */
  async resume({ phase, guess, attempt }: LessonPosition): Promise<void> {
    if (phase === "guess") return;
    this.watch(guess);
    if (phase === "watch") return;
    this.showAnswer();
    if (phase === "reveal") return;
    this.goTo("repair");
    if (attempt === undefined) return;
    this.choose(attempt.chosen);
    this.customize(attempt.custom);
    await this.rerun();
    this.player.reveal();
  }

  override goTo(phase: LessonPhase): void {
    super.goTo(phase);
    const position: LessonPosition = {
      lesson: this.lesson.lesson,
      isOpening: this.prompt === openingPrompt,
      isScored: this.isScored,
      phase,
      guess: this.guess,
      attempt: this.#attempt,
    };
    history.replaceState(position, "");
  }

  override showAnswer(): void {
    const { progress } = this.course;
    if (this.phase === "watch" && this.run !== undefined && this.isScored) {
      if (this.guess === undefined) progress.markFinished(this.lesson.lesson);
      else progress.markGuessed(this.lesson.lesson, this.isCorrect);
    }
    super.showAnswer();
  }

  protected override finish(): void {
    super.finish();
    if (this.phase !== "rerun" || this.isComputing) return;
    if (this.isSolved) this.course.progress.markSolved(this.lesson.lesson);
    this.goTo(this.isSolved ? "solved" : "repair");
  }
}
