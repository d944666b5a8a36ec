import { parseSpan } from "@leaderlab/cluster/scenarios";
import type { Lesson } from "../../src/lessons/lesson.ts";
import { openingLesson } from "../../src/lessons/opening-lesson.ts";
import type { OwnSettings } from "../../src/lessons/own-settings.ts";
import type { QuestionRun } from "../../src/lessons/prompt.ts";
import type { PlayedLesson } from "../../src/simulation/worker-messages.ts";
import type { SimulationClient } from "../simulation-client.ts";
import { LessonProgress } from "./lesson-progress.ts";

const loadTimeoutMs = 60_000;

/** The titles of the chapters, in their order. */
export const chapterTitles: Readonly<Record<Lesson["chapter"], string>> = {
  clusters: "Clusters",
  probes: "Probes and proxies",
};

/** What `npm run site` wrote of the lessons. */
interface LessonsFile {
  readonly lessons: readonly Lesson[];
  /** The recordings that lessons play, each with the name of its file. */
  readonly recordings: readonly { readonly name: string; readonly text: string }[];
  /** The first run of the opening lesson. */
  readonly openingRun: PlayedLesson;
}

/** The settings that were chosen in a task, by their paths. */
type Chosen = Readonly<Record<string, string | number>>;

/** A lesson's run, judged. */
export type LessonRun = PlayedLesson & QuestionRun;

/** All lessons, their runs, and how far the reader has come. */
export class Course {
  readonly progress = new LessonProgress();
  /** Empty until they are loaded. */
  lessons: readonly Lesson[] = [];
  readonly #simulation: SimulationClient;
  readonly #firstRuns = new Map<string, LessonRun>();

  constructor(simulation: SimulationClient) {
    this.#simulation = simulation;
  }

  /** Loads the lessons unless they are here. Rejects with an Error for the reader. */
  async load(left: AbortSignal): Promise<void> {
    if (this.lessons.length > 0) return;
    try {
      const signal = AbortSignal.any([left, AbortSignal.timeout(loadTimeoutMs)]);
      const file = (await (await fetch("lessons.json", { signal })).json()) as LessonsFile;
      this.lessons = file.lessons;
      const opening = this.#withTimes(this.lessonNamed(openingLesson), {}, file.openingRun);
      this.#firstRuns.set(openingLesson, opening);
      // A simulation that does not load is reported by the first run.
      for (const one of file.recordings) this.#simulation.ask("recording", one).catch(() => {});
    } catch {
      throw new Error("The lessons did not load. Check your connection and reload the page.");
    }
  }

  /** Throws an Error when there is no such lesson. */
  lessonNamed(name: string): Lesson {
    const found = this.lessons.find(({ lesson }) => lesson === name);
    if (found === undefined) throw new Error(`There is no lesson “${name}”.`);
    return found;
  }

  /** Its number within its chapter. */
  numberOf(lesson: Lesson): number {
    return this.lessons.filter(({ chapter }) => chapter === lesson.chapter).indexOf(lesson) + 1;
  }

  /** The run that answers the lesson's question. */
  async firstRun(lesson: Lesson): Promise<LessonRun> {
    const run =
      this.#firstRuns.get(lesson.lesson) ?? (await this.run(lesson, {}, { conf: "", probe: "" }));
    this.#firstRuns.set(lesson.lesson, run);
    return run;
  }

  /** A run with what was chosen in the task. */
  async run(lesson: Lesson, chosen: Chosen, own: OwnSettings): Promise<LessonRun> {
    const played = await this.#simulation.ask("lessonRun", { lesson, chosen, own, seed: 1 });
    const [problem] = played.problems;
    if (problem !== undefined)
      throw new Error(`The incident did not play out with these settings (${problem}).`);
    return this.#withTimes(lesson, chosen, played);
  }

  #withTimes(lesson: Lesson, chosen: Chosen, played: PlayedLesson): LessonRun {
    // A repair may prevent the event at which the question was asked.
    const stopMs = played.stop?.atMs ?? this.#firstRuns.get(lesson.lesson)?.stopMs ?? 0;
    const ttlMs = parseSpan(String(chosen["ttl"] ?? lesson.scenario.ttl)) ?? 0;
    return { ...played, stopMs, ttlMs };
  }
}
