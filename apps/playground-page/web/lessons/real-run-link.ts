import {
  describeDifferences,
  readRunSettings,
  realRuns,
  reportFileName,
} from "../../src/course/real-runs.ts";
import type { Lesson } from "../../src/lessons/lesson.ts";
import { make, type PageChild } from "../dom/elements.ts";

/** Draws the link to a lesson's recording of real lnd, if it has one. The report loads on a click. */
export function drawRealRunLink({ lesson, scenario }: Lesson): PageChild {
  const run = realRuns.find((candidate) => candidate.lesson === lesson);
  if (run === undefined) return undefined;
  return make(
    "div",
    { class: "real-run" },
    make("a", { href: `#file=${reportFileName(run)}` }, "Compare with a recording of real lnd"),
    make("p", { class: "quiet" }, describeDifferences(run, readRunSettings(scenario))),
  );
}
