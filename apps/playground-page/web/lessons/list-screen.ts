import {
  basicsLesson,
  corePath,
  coreQuestions,
  describeScore,
  lessonHash,
  nextOnPath,
  type Score,
  topics,
} from "../../src/course/curriculum.ts";
import { glossary } from "../../src/course/glossary.ts";
import type { Lesson } from "../../src/lessons/lesson.ts";
import { make, type PageChild, part, render } from "../dom/elements.ts";
import type { Screen } from "../screens/screen.ts";
import type { Course } from "./course.ts";
import type { LessonProgress } from "./lesson-progress.ts";
import { drawRecap } from "./recap.ts";
import { drawScoreCard } from "./score-card.ts";
import { stepLayout } from "./step.ts";

const minutesPerQuestion = 1.5;

/** The course's home: the core path or its recap, and the topics. `friendsScore` comes from a link. */
export function listScreen(course: Course, friendsScore?: Score): Screen {
  let hasFocused = false;
  return {
    name: "Lessons",
    layout: "list",
    open: (abortSignal) => course.load(abortSignal),
    draw: () => {
      if (course.lessons.length === 0) return;
      drawCourse(course, friendsScore);
      if (!hasFocused) document.querySelector<HTMLElement>("[data-part=score]")?.focus();
      hasFocused = true;
    },
    press: (key) => document.querySelector<HTMLElement>(`.course [data-press="${key}"]`)?.click(),
  };
}

function drawCourse(course: Course, friendsScore: Score | undefined): void {
  const { score, due, finished } = course.progress;
  const next = nextOnPath(finished);
  const dueLessons = course.lessons.filter(({ lesson }) => due.has(lesson));
  document.title = "How clusters fail, in ten minutes · leaderlab";
  render(
    part("solo"),
    make(
      "div",
      { class: score ? "course complete" : "course" },
      drawHeader(course, next, friendsScore),
      make(
        "div",
        {},
        dueLessons.length > 0 &&
          make(
            "section",
            { class: "review", "aria-label": "Time to review" },
            make(
              "h2",
              {},
              "Time to review ",
              make("small", { class: "quiet" }, "You missed these a week or more ago."),
            ),
            drawLessons(dueLessons, new Set()),
          ),
        score ? drawRecap(course, score) : drawPath(course, next),
      ),
      score && drawScoreCard(score),
      make(
        "div",
        { class: "deeper" },
        make(
          "h2",
          {},
          "Go deeper, by topic ",
          make(
            "small",
            { class: "quiet" },
            `${course.lessons.length} lessons, in any order. Each ends with a fix for you to find.`,
          ),
        ),
        make(
          "div",
          { class: "topics" },
          ...Object.entries(topics).map(([name, topic]) =>
            drawTopic(topic, course.lessonsOn(name), finished),
          ),
        ),
        drawFooter(),
      ),
    ),
  );
}

function drawHeader(
  course: Course,
  next: string | undefined,
  friendsScore: Score | undefined,
): Element {
  const { finished } = course.progress;
  const doneCount = corePath.filter((name) => finished.has(name)).length;
  const questionsLeft = coreQuestions.filter(({ lesson }) => !finished.has(lesson)).length;
  const minutes =
    Math.ceil(questionsLeft * minutesPerQuestion) + Number(next === basicsLesson.lesson);
  return make(
    "header",
    {},
    make(
      "div",
      {},
      friendsScore &&
        make(
          "p",
          { class: "takeaway friend" },
          `A friend got ${describeScore(friendsScore)}. Your turn.`,
        ),
      make("h1", {}, "How clusters fail, in ten minutes"),
      make("p", { class: "quiet" }, describePath(course.progress)),
    ),
    next !== undefined &&
      make(
        "p",
        { class: "ways" },
        make(
          "span",
          { class: "quiet" },
          make("strong", {}, `${doneCount} of ${corePath.length} done`),
          ` about ${minutes} minutes left`,
        ),
        make(
          "a",
          { class: "next", href: `#${lessonHash(next)}`, "data-press": "N" },
          `${doneCount === 0 ? "Start" : "Continue"}: ${course.titleOf(next)}`,
        ),
      ),
  );
}

function describePath({ score, formerScore }: LessonProgress): string {
  if (score) return "Your shop's week in review: what went wrong, and what to do about it.";
  if (formerScore)
    return `You got ${describeScore(formerScore)} on the earlier core path. It now has new questions, and ends with a real incident.`;
  return "Your shop's three payment servers have a bad week. Guess what happens, then watch why.";
}

function drawPath(course: Course, next: string | undefined): Element {
  const stops = corePath.map((name) => drawStop(course, name, next));
  return make("ol", { class: "path", "aria-label": "Core path" }, ...stops);
}

function drawStop(course: Course, name: string, next: string | undefined): Element {
  const { finished, firstGuesses } = course.progress;
  // The stop names the day and not the concept, which would hint at the answer.
  const day = coreQuestions.find(({ lesson }) => lesson === name)?.day;
  const isDone = finished.has(name);
  const guess = firstGuesses.get(name);
  const pending = name === next ? "Up next" : day === undefined ? "About 1 min" : "About 90 s";
  const status =
    typeof guess === "boolean"
      ? make(
          "span",
          { class: guess ? "right" : "wrong" },
          guess ? "✓ You guessed right" : "✕ This one surprised you",
        )
      : make("span", { class: "quiet" }, isDone ? "Done" : pending);
  return make(
    "li",
    { class: isDone && "done" },
    make(
      "a",
      { href: `#${lessonHash(name)}`, "aria-current": name === next && "step" },
      make("span", { class: "quiet" }, day ?? "The basics"),
      make("strong", {}, course.titleOf(name)),
      status,
    ),
  );
}

function drawTopic(
  { title, summary }: { readonly title: string; readonly summary: string },
  lessons: readonly Lesson[],
  finished: ReadonlySet<string>,
): Element {
  const doneCount = lessons.filter(({ lesson }) => finished.has(lesson)).length;
  return make(
    "details",
    { class: "topic", open: stepLayout() !== "phone" },
    make(
      "summary",
      {},
      make("h3", {}, title),
      make("span", {}, `${doneCount} of ${lessons.length}`),
      make("span", {}, summary),
    ),
    drawLessons(lessons, finished),
  );
}

function drawLessons(lessons: readonly Lesson[], finished: ReadonlySet<string>): Element {
  const items = lessons.map(({ lesson, title, evidence }) =>
    make(
      "li",
      {},
      make(
        "a",
        { href: `#${lessonHash(lesson)}`, "data-lesson": lesson },
        finished.has(lesson)
          ? make("span", { class: "tick", role: "img", "aria-label": "done" }, "✓")
          : make("span", { class: "quiet", "aria-hidden": "true" }, "○"),
        make("span", {}, title, " ", evidence && make("small", {}, "seen on real lnd")),
      ),
    ),
  );
  return make("ul", { class: "lesson-list" }, ...items);
}

function drawFooter(): PageChild {
  const entries = glossary.flatMap(({ name, definition }) => [
    make("dt", {}, name),
    make("dd", {}, definition),
  ]);
  return make(
    "div",
    {},
    make(
      "p",
      { class: "ways" },
      make("a", { href: `#${lessonHash(basicsLesson.lesson)}` }, "Read the basics"),
      make("a", { href: "#seed=1" }, "Break a cluster yourself"),
      make("a", { href: "#cluster" }, "Try your own cluster"),
    ),
    make(
      "details",
      { class: "glossary" },
      make("summary", {}, "Glossary"),
      make("dl", {}, ...entries),
    ),
  );
}
