import { lndStates } from "@leaderlab/check/judge";
import { readText } from "../../src/lessons/lesson-text.ts";
import { make, type PageChild } from "../dom/elements.ts";
import type { LessonSession } from "./lesson-session.ts";
import { questionStep } from "./question-steps.ts";
import { drawSmallLanes } from "./small-lanes.ts";
import { type LessonStep, stepLayout } from "./step.ts";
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
  const why = drawText(sections[0]?.blocks ?? [], session);
  const repairButton = { caption: "Now repair it", onClick: () => session.goTo("repair") };
  if (phase === "why") return { heading: ["Why?"], body: why, next: repairButton };
  return questionStep(session, {
    before: drawText(before),
    lanes,
    why: [...why, drawProbe(session)],
    nextButton:
      stepLayout() === "strip"
        ? { caption: "Why?", onClick: () => session.goTo("why") }
        : repairButton,
  });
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

/**
 * Returns the final step. The lesson's takeaway (`idea`), advice and commands appear only here,
 * because they would give away the solution.
 */
function solvedStep(session: LessonSession, lanes: PageChild): LessonStep {
  const { lesson, course, displayedRun } = session;
  const nextLesson = course.lessons[course.lessons.indexOf(lesson) + 1];
  const layout = stepLayout();
  const advice = layout === "strip" ? [] : readText(lesson.text).sections.slice(1);
  const allLessonsButton = { caption: "All lessons", onClick: () => location.assign("#lessons") };
  return {
    heading: [make("strong", { class: "right", "data-part": "solved" }, "Solved.")],
    body: [
      lanes,
      make("p", { class: "idea" }, lesson.idea),
      drawGoals(displayedRun?.pass ?? []),
      ...advice.flatMap(({ title, blocks }) => [
        make(layout === "phone" ? "h2" : "h3", { class: "section" }, title),
        ...drawText(blocks),
      ]),
    ],
    next:
      nextLesson === undefined
        ? allLessonsButton
        : {
            caption: `Next lesson: ${nextLesson.title}`,
            onClick: () => location.assign(`#lesson=${nextLesson.lesson}`),
          },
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
