import type { Lesson } from "../../src/lessons/lesson.ts";
import { fill, make, part } from "../elements.ts";
import type { Screen } from "../screen.ts";
import { type Course, chapterTitles } from "./course.ts";

/** All lessons by chapter. A solved one shows its idea in place of its title. */
export function listScreen(course: Course): Screen {
  return {
    name: "Lessons",
    layout: "list",
    open: (left) => course.load(left),
    draw: () => drawList(course),
    press: (key) => document.querySelector<HTMLElement>(`.course [data-press="${key}"]`)?.click(),
  };
}

function drawList(course: Course): void {
  const { solved, due } = course.progress;
  const { lessons } = course;
  const next = lessons.find(({ lesson }) => !solved.has(lesson));
  const drawLesson = (one: Lesson) => {
    // The idea would answer a question that is about to be asked again.
    const showsIdea = solved.has(one.lesson) && !due.has(one.lesson);
    const link = make(
      "a",
      { href: `#lesson=${one.lesson}`, "data-lesson": one.lesson, class: showsIdea && "earned" },
      make("span", { class: "quiet" }, String(course.numberOf(one))),
      make("strong", {}, showsIdea ? one.idea : one.title),
      solved.has(one.lesson) &&
        make("span", { class: "tick", role: "img", "aria-label": "solved" }, "✓"),
    );
    return make("li", {}, link);
  };
  const drawSection = (title: string, listed: readonly Lesson[], note?: string) =>
    listed.length > 0 &&
    make(
      "section",
      { "aria-label": title },
      make("h2", {}, title),
      note && make("p", { class: "quiet" }, note),
      make("ol", { class: "lesson-list" }, ...listed.map(drawLesson)),
    );
  const ways = make(
    "p",
    { class: "ways" },
    next &&
      make(
        "a",
        { class: "next", href: `#lesson=${next.lesson}`, "data-press": "N" },
        `Next lesson: ${next.title}`,
      ),
    make("a", { href: "#seed=1" }, "Break a cluster yourself"),
    make("a", { href: "#cluster" }, "Try your own cluster"),
  );
  document.title = "Lessons · leaderlab";
  fill(
    part("solo"),
    make(
      "div",
      { class: "course" },
      make("h1", {}, "Lessons"),
      make(
        "p",
        { class: "quiet" },
        "Guess, watch what the cluster does, then repair it. Three minutes each.",
      ),
      ways,
      drawSection(
        "Again?",
        lessons.filter(({ lesson }) => due.has(lesson)),
        "You missed these a week or more ago.",
      ),
      ...Object.entries(chapterTitles).map(([name, title]) =>
        drawSection(
          title,
          lessons.filter(({ chapter }) => chapter === name),
        ),
      ),
    ),
  );
}
