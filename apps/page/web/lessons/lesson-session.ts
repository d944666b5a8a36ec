import type { CustomSettings } from "../../src/lessons/custom-settings.ts";
import type { Lesson } from "../../src/lessons/lesson.ts";
import { currentChoice, describeResult } from "../../src/lessons/lesson-choices.ts";
import { getPrompt } from "../../src/lessons/prompt.ts";
import type { Course, LessonRun } from "./course.ts";
import { QuestionSession } from "./question-session.ts";

/**
 * How long a rerun takes to play. It is faster than the first run, because the reader may need
 * several attempts.
 */
const rerunMs = 3000;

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
  /** Whether the guess and the fix are recorded in the reader's progress. */
  isScored = true;

  constructor(lesson: Lesson, course: Course, prompt = getPrompt(lesson)) {
    super(prompt, lesson.text);
    this.lesson = lesson;
    this.course = course;
    this.#resetChoices();
  }

  #resetChoices(): void {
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
    return describeResult(this.lesson.task, this.chosen);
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

  /** Plays the lesson's solution, in place of the reader's choices. */
  showSolution(): Promise<void> {
    this.#resetChoices();
    this.choose(this.lesson.task.solution);
    return this.rerun();
  }

  /** Reruns the lesson with the current choices. */
  async rerun(): Promise<void> {
    this.isComputing = true;
    this.problem = "";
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
    if (this.isSolved && this.isScored) this.course.progress.markSolved(this.lesson.lesson);
    this.goTo(this.isSolved ? "solved" : "repair");
  }
}
