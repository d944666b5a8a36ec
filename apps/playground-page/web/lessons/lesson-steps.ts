import { lndStates } from "@leaderlab/check/judge";
import { readText } from "../../src/lessons/lesson-text.ts";
import { make, type PageChild } from "../elements.ts";
import type { LessonPlay } from "./lesson-play.ts";
import { questionStep } from "./question-steps.ts";
import { drawSmallLanes } from "./small-lanes.ts";
import { type LessonStep, stepLayout } from "./step.ts";
import { drawChanges, drawGoals, drawOwnSettings } from "./task-form.ts";
import { drawText } from "./text-view.ts";

/** The step that a lesson is at. */
export function lessonStep(play: LessonPlay): LessonStep {
  const { lesson, phase, player, isComputing } = play;
  const lanes = drawSmallLanes(play, lesson.lanes);
  if (phase === "repair") return repairStep(play, lanes);
  if (phase === "solved") return solvedStep(play, lanes);
  if (phase === "rerun") {
    const act = isComputing ? undefined : () => player.reveal();
    return {
      heading: ["Running it again with your settings."],
      body: [!isComputing && lanes],
      next: { words: "Running …", act, progress: isComputing ? 0 : play.playedShare },
      other: { words: "Skip to the result", act },
    };
  }
  const { before, sections } = readText(lesson.text);
  const why = drawText(sections[0]?.blocks ?? [], play);
  const repair = { words: "Now repair it", act: () => play.goTo("repair") };
  if (phase === "why") return { heading: ["Why?"], body: why, next: repair };
  return questionStep(play, {
    before: drawText(before),
    lanes,
    why: [...why, drawProbe(play)],
    afterwards: stepLayout() === "strip" ? { words: "Why?", act: () => play.goTo("why") } : repair,
  });
}

function repairStep(play: LessonPlay, lanes: PageChild): LessonStep {
  const { lesson, shown, problem } = play;
  const hasTried = shown !== play.run;
  const explain = { type: "button", class: "plain back", onclick: () => play.explain() };
  return {
    heading: [
      hasTried && !play.isSolved && make("strong", { class: "wrong" }, "Not yet. "),
      lesson.task.ask,
    ],
    body: [
      problem !== "" && make("p", { class: "problem", role: "alert" }, problem),
      drawGoals(shown?.pass ?? []),
      drawChanges(play),
      ...(stepLayout() === "strip"
        ? []
        : [
            hasTried && lanes,
            drawProbe(play),
            drawOwnSettings(play),
            make("button", explain, "← Back to the explanation"),
          ]),
    ],
    next: { words: "Run again", act: () => void play.tryOut() },
    other: { words: "Show a solution", act: () => play.choose(lesson.task.solution) },
  };
}

/** Only here are the lesson's idea, its advice and its commands shown: each would give the solution away. */
function solvedStep(play: LessonPlay, lanes: PageChild): LessonStep {
  const { lesson, course, shown } = play;
  const following = course.lessons[course.lessons.indexOf(lesson) + 1];
  const layout = stepLayout();
  const advice = layout === "strip" ? [] : readText(lesson.text).sections.slice(1);
  const list = { words: "All lessons", act: () => location.assign("#lessons") };
  return {
    heading: [make("strong", { class: "right", "data-part": "solved" }, "Solved.")],
    body: [
      lanes,
      make("p", { class: "idea" }, lesson.idea),
      drawGoals(shown?.pass ?? []),
      ...advice.flatMap(({ title, blocks }) => [
        make(layout === "phone" ? "h2" : "h3", { class: "section" }, title),
        ...drawText(blocks),
      ]),
    ],
    next:
      following === undefined
        ? list
        : {
            words: `Next lesson: ${following.title}`,
            act: () => location.assign(`#lesson=${following.lesson}`),
          },
    other: { words: "Try other settings", act: () => play.goTo("repair") },
  };
}

/** The probe in each of lnd's states. */
function drawProbe({ shown }: LessonPlay): PageChild {
  const probe = shown?.probe;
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
