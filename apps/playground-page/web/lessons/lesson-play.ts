import type { Lesson } from "../../src/lessons/lesson.ts";
import { presentChoice } from "../../src/lessons/lesson-choices.ts";
import { promptOf } from "../../src/lessons/prompt.ts";
import type { Player } from "../player.ts";
import type { Course, LessonRun } from "./course.ts";
import { QuestionPlay } from "./question-play.ts";

/** A repaired run is played faster than the first: it may take several tries. */
const rerunMs = 3000;

/** A lesson in progress: its question, then the task. */
export class LessonPlay extends QuestionPlay {
  readonly lesson: Lesson;
  readonly course: Course;
  declare run: LessonRun | undefined;
  declare shown: LessonRun | undefined;
  /** What is set in the task now. */
  readonly chosen: Record<string, string | number> = {};
  readonly own = { conf: "", probe: "" };
  isComputing = false;
  /** Why the last try could not be run; empty when it could. */
  problem = "";

  constructor(lesson: Lesson, player: Player, course: Course) {
    super(promptOf(lesson), player);
    this.lesson = lesson;
    this.course = course;
    for (const path of Object.keys(lesson.task.change)) {
      this.chosen[path] = presentChoice(lesson, path);
    }
  }

  /** Whether the run that is shown meets every goal. */
  get isSolved(): boolean {
    return this.shown?.pass.every(({ problem }) => problem === undefined) ?? false;
  }

  /** Changes settings of the task, by their paths. */
  choose(settings: Readonly<Record<string, string | number>>): void {
    Object.assign(this.chosen, settings);
    this.player.touch();
  }

  /** Goes back to the explanation, and to the first run, which it describes. */
  explain(): void {
    this.watch(this.guess);
    this.player.reveal();
  }

  /** Runs again with what was chosen in the task. */
  async tryOut(): Promise<void> {
    this.isComputing = true;
    this.problem = "";
    this.goTo("rerun");
    try {
      this.show(await this.course.run(this.lesson, this.chosen, this.own));
      this.playRest(rerunMs);
    } catch (error) {
      this.problem = (error as Error).message;
      this.goTo("repair");
    }
    this.isComputing = false;
  }

  protected override finish(): void {
    const { progress } = this.course;
    if (this.phase === "watch" && this.guess !== undefined) {
      progress.markGuessed(this.lesson.lesson, this.isRight);
    }
    super.finish();
    if (this.phase !== "rerun" || this.isComputing) return;
    if (this.isSolved) progress.markSolved(this.lesson.lesson);
    this.goTo(this.isSolved ? "solved" : "repair");
  }
}
