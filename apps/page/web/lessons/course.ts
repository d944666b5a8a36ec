import { parseDuration } from "@leaderlab/clock";
import { basicsLesson, resolveLessonName } from "../../src/course/curriculum.ts";
import { openingLesson } from "../../src/course/opening-lesson.ts";
import { type CustomSettings, readTimings } from "../../src/lessons/custom-settings.ts";
import type { Lesson } from "../../src/lessons/lesson.ts";
import type { Choices } from "../../src/lessons/lesson-choices.ts";
import { explainRun } from "../../src/lessons/moments.ts";
import type { QuestionRun } from "../../src/lessons/prompt.ts";
import type { SimulationClient } from "../../src/worker/simulation-client.ts";
import type { LessonResult } from "../../src/worker/worker-messages.ts";
import { LessonProgress } from "./lesson-progress.ts";

const loadTimeoutMs = 60_000;

/** The contents of lessons.json, which `npm run build` writes. */
interface LessonsFile {
  readonly lessons: readonly Lesson[];
  /** The recordings that lessons use, with their file names. */
  readonly recordings: readonly { readonly name: string; readonly text: string }[];
  /** The first run of the opening lesson. */
  readonly openingRun: LessonResult;
}

/** A lesson's run with its results. */
export type LessonRun = LessonResult & QuestionRun;

/** All lessons, their runs, and the reader's progress. */
export class Course {
  readonly progress = new LessonProgress();
  /** Empty until `load` has finished. */
  lessons: readonly Lesson[] = [];
  readonly #simulation: SimulationClient;
  readonly #firstRuns = new Map<string, LessonRun>();

  constructor(simulation: SimulationClient) {
    this.#simulation = simulation;
  }

  /** Loads the lessons if necessary. Rejects with a message for the reader. */
  async load(): Promise<void> {
    if (this.lessons.length > 0) return;
    try {
      const signal = AbortSignal.timeout(loadTimeoutMs);
      const file = (await (await fetch("lessons.json", { signal })).json()) as LessonsFile;
      this.lessons = file.lessons;
      const opening = this.lessonNamed(openingLesson);
      const run = this.#withTimes(opening, {}, file.openingRun);
      this.#firstRuns.set(openingLesson, withExplanation(opening, run));
      // Ignore errors here. If the worker fails to load, the first run reports it.
      for (const recording of file.recordings)
        this.#simulation.request("recording", recording).catch(() => {});
    } catch {
      throw new Error("The lessons did not load. Check your connection and reload the page.");
    }
  }

  /** Returns a lesson by name. Throws if there is none. */
  lessonNamed(name: string): Lesson {
    const match = this.lessons.find(({ lesson }) => lesson === resolveLessonName(name));
    if (match === undefined) throw new Error(`There is no lesson “${name}”.`);
    return match;
  }

  /** Returns the title of a lesson, including lesson 0. */
  titleOf(name: string): string {
    return name === basicsLesson.lesson ? basicsLesson.title : this.lessonNamed(name).title;
  }

  /** Returns the lessons of a topic, in order. */
  lessonsOn(topic: string): readonly Lesson[] {
    return this.lessons.filter((lesson) => lesson.topic === topic);
  }

  /** Returns the run that answers the lesson's question. */
  async firstRun(lesson: Lesson): Promise<LessonRun> {
    const run =
      this.#firstRuns.get(lesson.lesson) ??
      withExplanation(lesson, await this.run(lesson, {}, { conf: "", probe: "" }));
    this.#firstRuns.set(lesson.lesson, run);
    return run;
  }

  /** Runs a lesson with the reader's choices. */
  async run(lesson: Lesson, chosen: Choices, custom: CustomSettings): Promise<LessonRun> {
    const result = await this.#simulation.request("lessonRun", {
      lesson,
      chosen,
      custom,
      seed: lesson.seed,
    });
    const [problem] = result.problems;
    if (problem !== undefined)
      throw new Error(`The scenario failed with these settings (${problem}).`);
    return this.#withTimes(lesson, chosen, result, custom.conf);
  }

  #withTimes(lesson: Lesson, chosen: Choices, result: LessonResult, conf = ""): LessonRun {
    // A fix may prevent the event at which the question was asked.
    const stopMs = result.stop?.atMs ?? this.#firstRuns.get(lesson.lesson)?.stopMs ?? 0;
    const ownTtl = readTimings(conf).findLast(({ name }) => name === "cluster.leader-session-ttl");
    const ttl = ownTtl ? `${ownTtl.value}s` : (chosen["ttl"] ?? lesson.scenario.ttl);
    const ttlMs = parseDuration(String(ttl)) ?? 0;
    // The notes describe the original settings, which a rerun may have changed.
    const labels = { ...lesson.labels, ...(Object.keys(chosen).length > 0 && { notes: {} }) };
    return { ...result, safeguards: result.safeguards, stopMs, ttlMs, labels };
  }
}

/**
 * Adds the numbered moments, and ends the run soon after the last one. A run whose answer is a time
 * keeps its length, because the end of the timeline would give the answer away.
 */
function withExplanation(lesson: Lesson, run: LessonRun): LessonRun {
  const explanation = explainRun(lesson, run.events, run.stopMs);
  const lastMs = explanation.moments.at(-1)?.atMs;
  if (lastMs === undefined || "mark" in lesson.question) return { ...run, explanation };
  const nowMs = Math.min(run.nowMs, lastMs + Math.max(2500, 0.15 * (lastMs - run.stopMs)));
  return { ...run, explanation, nowMs };
}
