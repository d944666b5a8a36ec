import type { Lesson } from "../../src/lessons/lesson.ts";
import { make, part, render } from "../dom/elements.ts";
import type { Screen } from "../screens/screen.ts";
import { type Course, chapterTitles } from "./course.ts";

/**
 * Lists all lessons by chapter. A solved lesson shows its takeaway (`idea`) instead of its title.
 */
export function listScreen(course: Course): Screen {
  return {
    name: "Lessons",
    layout: "list",
    open: (abortSignal) => course.load(abortSignal),
    draw: () => drawList(course),
    press: (key) => document.querySelector<HTMLElement>(`.course [data-press="${key}"]`)?.click(),
  };
}

function drawList(course: Course): void {
  const { solved, due } = course.progress;
  const { lessons } = course;
  const next = lessons.find(({ lesson }) => !solved.has(lesson));
  const drawLesson = (entry: Lesson) => {
    // Hide the idea if it would answer a question that is due for review.
    const showsIdea = solved.has(entry.lesson) && !due.has(entry.lesson);
    const link = make(
      "a",
      {
        href: `#lesson=${entry.lesson}`,
        "data-lesson": entry.lesson,
        class: showsIdea && "earned",
      },
      make("span", { class: "quiet" }, String(course.indexInChapter(entry))),
      make("strong", {}, showsIdea ? entry.idea : entry.title),
      solved.has(entry.lesson) &&
        make("span", { class: "tick", role: "img", "aria-label": "solved" }, "✓"),
    );
    return make("li", {}, link);
  };
  const drawSection = (title: string, sectionLessons: readonly Lesson[], note?: string) =>
    sectionLessons.length > 0 &&
    make(
      "section",
      { "aria-label": title },
      make("h2", {}, title),
      note && make("p", { class: "quiet" }, note),
      make("ol", { class: "lesson-list" }, ...sectionLessons.map(drawLesson)),
    );
  const links = make(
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
  render(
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
      links,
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
