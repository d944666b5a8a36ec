import { parseSpan } from "@leaderlab/cluster/scenarios";
import type { Lesson } from "../src/lessons/lesson.ts";
import { readLink } from "../src/run-link.ts";
import { part } from "./elements.ts";
import { FreeRun } from "./free-run.ts";
import { drawLessonList, drawLessonPanel } from "./lesson-panel.ts";
import { LessonPlay } from "./lesson-play.ts";
import { loadLessons } from "./load-lessons.ts";
import type { Screen } from "./screen.ts";
import type { SimulationClient } from "./simulation-client.ts";
import { SolvedLessons } from "./solved-lessons.ts";
import type { Stage } from "./stage.ts";

/** A lesson by its name, or the list when there is no such lesson. */
export function lessonScreen(stage: Stage, simulation: SimulationClient, name?: string): Screen {
  const { player } = stage;
  const solved = new SolvedLessons();
  let lessons: readonly Lesson[] = [];
  let play: LessonPlay | undefined;
  const onOpen = (index: number) => location.assign(`#lesson=${lessons[index]?.lesson}`);
  const drawLesson = (shown: LessonPlay) => {
    const { lesson, stopMs } = shown;
    const mark = (atMs: number) => {
      shown.guess = (Math.max(0, atMs - stopMs) / 1000).toFixed(0);
      player.touch();
    };
    stage.draw({
      ttlMs: parseSpan(lesson.scenario.ttl) ?? 0,
      stopMs,
      guess: shown.flag,
      onPoint: shown.isMarking ? mark : undefined,
      onSelect: (node) =>
        shown.phase === "guess" && "click" in lesson.question && shown.watch(node),
    });
    if (shown.isSolved) solved.add(lesson.lesson);
    const onList = () => location.assign("#lessons");
    const actions = { onChange: () => player.touch(), onJump: stage.jump, onOpen, onList };
    drawLessonPanel(part("panel"), shown, { index: lessons.indexOf(lesson), lessons }, actions);
  };
  return {
    name: "Lessons",
    layout: "lesson",
    link: name && `lesson=${name}`,
    async open(left) {
      lessons = await loadLessons(simulation);
      if (left.aborted) return;
      const lesson = lessons.find((one) => one.lesson === name);
      play = lesson && new LessonPlay(lesson, player, simulation);
      const { spec } = readLink("");
      await (play?.begin() ?? new FreeRun(player, simulation, spec).show(spec));
    },
    draw() {
      if (play !== undefined) return drawLesson(play);
      stage.draw({ ttlMs: 60_000 });
      drawLessonList(part("panel"), lessons, solved.names, onOpen);
    },
    tick: () => play?.follow(),
    press: (key) => document.querySelector<HTMLElement>(`[data-choice="${key}"]`)?.click(),
    toggle: () => (play?.phase === "guess" ? play.watch(play.guess) : stage.actions.toggle()),
  };
}
