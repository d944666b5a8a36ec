import { lndStates } from "@leaderlab/check/judge";
import { corePath, lessonHash, nextOnPath } from "../../src/course/curriculum.ts";
import { previewPageName } from "../../src/course/share-pages.ts";
import { readText } from "../../src/lessons/lesson-text.ts";
import { shareLink } from "../dom/copy-link.ts";
import { make, type PageChild } from "../dom/elements.ts";
import type { LessonSession } from "./lesson-session.ts";
import { questionStep } from "./question-steps.ts";
import { drawRealRunLink } from "./real-run-link.ts";
import { drawSmallLanes } from "./small-lanes.ts";
import { type LessonStep, type StepButton, stepLayout } from "./step.ts";
import { drawChanges, drawCustomSettings, drawGoals } from "./task-form.ts";
import { drawText } from "./text-view.ts";

/** Returns the current step of a lesson. */
export function lessonStep(session: LessonSession): LessonStep {
  const { lesson, phase, player, isComputing } = session;
  const lanes = drawSmallLanes(session, lesson.lanes);
  if (phase === "repair") return repairStep(session, lanes);
  if (phase === "solved") return solvedStep(session, lanes);
  if (phase === "rerun") {
    const onClick = isComputing ? undefined : () => player.reveal();
    return {
      heading: ["Running it again with your settings."],
      body: [!isComputing && lanes],
      next: { caption: "Running …", onClick, progress: isComputing ? 0 : session.playbackProgress },
      other: { caption: "Skip to the result", onClick },
    };
  }
  const { before, sections } = readText(lesson.text);
  const sum = session.run?.explanation?.sum;
  const fixButton = { caption: "Now fix it", onClick: () => session.goTo("repair") };
  // On the core path the fix is optional, which keeps the path to ten minutes.
  const buttons = corePath.includes(lesson.lesson)
    ? { next: nextLessonButton(session), third: fixButton }
    : { next: fixButton, third: undefined };
  const step = questionStep(session, {
    before: drawText(before),
    lanes,
    takeaway: drawTakeaway(session),
    why: [
      sum && make("p", { class: "takeaway sum" }, sum),
      drawEvidence(session),
      ...drawText(sections.find(({ title }) => title === "Why")?.blocks ?? []),
      drawProbe(session),
      drawRealRunLink(lesson),
      drawShareButton(session),
    ],
    nextButton: buttons.next,
  });
  return phase === "reveal" ? { ...step, third: buttons.third } : step;
}

/** Leads along the core path and then to the recap, or else through the lesson's topic. */
function nextLessonButton({ lesson, course }: LessonSession): StepButton {
  const isOnPath = corePath.includes(lesson.lesson);
  const siblings = course.lessonsOn(lesson.topic);
  const next = isOnPath
    ? nextOnPath(course.progress.finished, lesson.lesson)
    : siblings[siblings.indexOf(lesson) + 1]?.lesson;
  if (next === undefined) {
    return {
      caption: isOnPath && course.progress.score ? "See the recap" : "All lessons",
      onClick: () => location.assign("#lessons"),
    };
  }
  return {
    caption: "Next lesson:",
    detail: course.titleOf(next),
    onClick: () => location.assign(`#${lessonHash(next)}`),
  };
}

/** Draws the button that shares a lesson's result, if that has a preview of its own. */
function drawShareButton({ lesson }: LessonSession): PageChild {
  const hash = `result=${lesson.lesson}`;
  if (previewPageName(hash) === undefined) return undefined;
  const onclick = ({ target }: Event) => void shareLink(hash, lesson.idea, target as Element);
  return make("button", { type: "button", "aria-live": "polite", onclick }, "Share this result");
}

/** Draws the lesson's idea, with whatever the layout would otherwise leave out of sight. */
function drawTakeaway({ lesson, run }: LessonSession): Element {
  const layout = stepLayout();
  const sum = layout === "strip" && run?.explanation?.sum;
  const evidence = layout === "phone" && lesson.evidence;
  return make(
    "div",
    {},
    make("p", { class: "idea" }, lesson.idea, sum && ` ${sum}.`),
    evidence && make("div", { class: "confirmed" }, `✓ ${evidence.title}`),
  );
}

function drawEvidence({ lesson }: LessonSession): PageChild {
  const { evidence, text } = lesson;
  if (evidence === undefined) return undefined;
  const steps = readText(text).sections.find(({ title }) => title === "Reproduce it");
  return make(
    "div",
    { class: "takeaway" },
    make("strong", {}, evidence.title),
    make("p", {}, evidence.text),
    steps && make("details", {}, make("summary", {}, steps.title), ...drawText(steps.blocks)),
  );
}

function repairStep(session: LessonSession, lanes: PageChild): LessonStep {
  const { lesson, displayedRun, problem } = session;
  const hasTried = displayedRun !== session.run;
  const explain = { type: "button", class: "plain back", onclick: () => session.explain() };
  return {
    heading: [
      hasTried && !session.isSolved && make("strong", { class: "wrong" }, "Not yet. "),
      lesson.task.ask,
    ],
    body: [
      problem !== "" && make("p", { class: "problem", role: "alert" }, problem),
      drawGoals(displayedRun?.pass ?? []),
      drawChanges(session),
      ...(stepLayout() === "strip"
        ? []
        : [
            hasTried && lanes,
            drawProbe(session),
            drawCustomSettings(session),
            make("button", explain, "← Back to the explanation"),
          ]),
    ],
    next: { caption: "Run again", onClick: () => void session.rerun() },
    other: { caption: "Show a solution", onClick: () => session.choose(lesson.task.solution) },
  };
}

/** Returns the final step. Advice and commands appear only here, because they give away the fix. */
function solvedStep(session: LessonSession, lanes: PageChild): LessonStep {
  const { lesson, displayedRun } = session;
  const layout = stepLayout();
  const { sections } = readText(lesson.text);
  const advice = layout === "strip" ? [] : sections.filter(({ title }) => title !== "Why");
  const { cost } = lesson.task;
  return {
    heading: [make("strong", { class: "right", "data-part": "solved" }, "Solved.")],
    body: [
      lanes,
      drawGoals(displayedRun?.pass ?? []),
      cost && make("p", { class: "problem cost" }, make("strong", {}, "Trade-off: "), cost),
      make("div", { class: "takeaway" }, make("p", { class: "idea" }, lesson.idea)),
      ...advice.flatMap(({ title, blocks }) => [
        make(layout === "phone" ? "h2" : "h3", { class: "section" }, title),
        ...drawText(blocks),
      ]),
    ],
    next: nextLessonButton(session),
    other: { caption: "Try other settings", onClick: () => session.goTo("repair") },
  };
}

/** Draws a table of the probe's result in each wallet state. */
function drawProbe({ displayedRun }: LessonSession): PageChild {
  const probe = displayedRun?.probe;
  if (probe === undefined) return undefined;
  return make(
    "table",
    { class: "probe" },
    make("caption", {}, make("code", {}, probe.command)),
    ...lndStates.map((state) => {
      const passes = probe.readyIn.includes(state);
      return make(
        "tr",
        { class: passes && "yes" },
        make("th", { scope: "row" }, state),
        make("td", {}, passes ? "passes" : "fails"),
      );
    }),
  );
}
