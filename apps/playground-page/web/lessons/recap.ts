import { coreQuestions, lessonHash, type Score } from "../../src/course/curriculum.ts";
import { make } from "../dom/elements.ts";
import type { Course } from "./course.ts";

/** Draws the week of the core path in review: each incident with its cause and what to do. */
export function drawRecap(course: Course, score: Score): Element {
  const rows = coreQuestions.map(({ lesson, day, concept, advice }, index) => {
    const { title, idea } = course.lessonNamed(lesson);
    const [symbol, tone, label] = score[index]
      ? ["✓", "right", "correct:"]
      : ["✕", "wrong", "missed:"];
    return make(
      "li",
      {},
      make(
        "a",
        { class: "incident-link", href: `#${lessonHash(lesson)}` },
        make("span", { class: tone, role: "img", "aria-label": label }, symbol),
        make("small", { class: "quiet" }, `${day}: ${concept.toLowerCase()}`),
        make("strong", {}, title),
      ),
      make("p", {}, idea, " ", make("strong", {}, advice)),
    );
  });
  return make(
    "section",
    { class: "recap", "aria-label": "Recap" },
    make("ol", {}, ...rows),
    make(
      "p",
      {},
      "No timer rules out a second leader. To make its writes harmless, use a fencing token: ",
      make("a", { href: "#lesson=late-write" }, course.titleOf("late-write")),
      ".",
    ),
  );
}
