/**
 * Records the simulation run that is shown for the first question of /learn/. `npm run gen` runs
 * this script, and test/opening-run.test.ts fails if the lesson or the simulation has changed
 * since.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { openingLesson } from "../apps/page/src/course/opening-lesson.ts";
import { readLesson } from "../apps/page/src/lessons/lesson.ts";
import { Simulation } from "../apps/page/src/worker/simulation.ts";

const lessons = new URL("../apps/page/lessons/", import.meta.url);

/** The recording, which the site's lessons.json includes. */
export const openingRunFile = new URL("../apps/page/gen/opening-run.json", import.meta.url);

/** Renders the run as JSON, with one line per event. */
export async function renderOpeningRun(): Promise<string> {
  const file = readdirSync(lessons).find((name) => name.endsWith(`-${openingLesson}.md`));
  if (file === undefined) throw new Error(`there is no lesson ${openingLesson}`);
  const run = await new Simulation().handle({
    ask: "lessonRun",
    lesson: readLesson(readFileSync(new URL(file, lessons), "utf8"), file),
    chosen: {},
    custom: { conf: "", probe: "" },
    seed: 1,
  });
  return `${JSON.stringify(run).replaceAll("},{", "},\n{")}\n`;
}

if (import.meta.main) {
  writeFileSync(openingRunFile, await renderOpeningRun());
}
