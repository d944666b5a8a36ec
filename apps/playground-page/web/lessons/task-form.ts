import type { ExpectationResult } from "@leaderlab/cluster/scenarios";
import type { Task } from "../../src/lessons/lesson.ts";
import { presentChoice, readChoice } from "../../src/lessons/lesson-choices.ts";
import { keyCap, make, type PageChild } from "../elements.ts";
import type { LessonPlay } from "./lesson-play.ts";

/** Choices with labels up to this length share one row. */
const shortLabel = 6;

/** What a task lets the reader change. The digits 1 to 9 count through the choices of all settings. */
export function drawChanges(play: LessonPlay): Element {
  let digit = 0;
  const changes = Object.entries(play.lesson.task.change);
  return make(
    "div",
    { class: "settings" },
    ...changes.map(([path, change]) => drawChange(path, change, play, () => ++digit)),
  );
}

function drawChange(
  path: string,
  change: Task["change"][string],
  play: LessonPlay,
  nextDigit: () => number,
): Element {
  const chosen = String(play.chosen[path] ?? "");
  const choose = (value: string) => play.choose({ [path]: value });
  if ("write" in change) return drawTextField(change.label, chosen, choose);
  const labels = change.choices.map((choice) => readChoice(choice).says);
  const isShort = labels.every(({ length }) => length <= shortLabel);
  const buttons = labels.map((says) => {
    const digit = nextDigit();
    const isOriginal = !isShort && says === presentChoice(play.lesson, path);
    return make(
      "button",
      {
        type: "button",
        class: "choice",
        "data-press": digit,
        "aria-pressed": String(says === chosen),
        onclick: () => choose(says),
      },
      digit <= 9 && keyCap(String(digit)),
      make("span", {}, says),
      isOriginal && make("small", { class: "quiet" }, "as it was"),
    );
  });
  return make(
    "fieldset",
    {},
    make("legend", {}, change.label, " ", change.flag && make("code", {}, change.flag)),
    make("div", { class: isShort ? "choices short" : "choices" }, ...buttons),
  );
}

function drawTextField(
  label: string,
  text: string,
  onInput: (text: string) => void,
  placeholder?: string,
): Element {
  const oninput = ({ target }: Event) => onInput((target as HTMLTextAreaElement).value);
  const asCode = { spellcheck: "false", autocapitalize: "off", autocorrect: "off" };
  const field = make("textarea", { rows: 3, placeholder, oninput, ...asCode }, text);
  return make("label", { class: "written" }, label, field);
}

/** Fields for the timings and the probe of the reader's own cluster. */
export function drawOwnSettings({ own, lesson }: LessonPlay): PageChild {
  // A recording cannot run with other settings.
  if (lesson.scenario.recording !== undefined) return undefined;
  const field = (name: keyof typeof own, label: string, example: string) =>
    drawTextField(label, own[name], (text) => Object.assign(own, { [name]: text }), example);
  return make(
    "details",
    { open: own.conf + own.probe !== "" },
    make("summary", {}, "With your own settings"),
    field("conf", "Lines of your lnd.conf", "healthcheck.leader.interval=30s"),
    field("probe", "Your readiness probe", "lncli state | grep -q SERVER_ACTIVE"),
  );
}

/** The goals of a task, each met or missed. */
export function drawGoals(results: readonly ExpectationResult[]): Element {
  const goals = results.map(({ expectation, problem }) => {
    const [sign, label, tone] =
      problem === undefined ? ["✓", "met", "right"] : ["✕", "missed", "wrong"];
    return make(
      "li",
      {},
      make("strong", { class: tone, role: "img", "aria-label": label }, sign),
      make(
        "span",
        {},
        expectation,
        " ",
        problem && make("strong", { class: "wrong" }, `(${problem})`),
      ),
    );
  });
  return make(
    "ul",
    { class: "verdicts", "data-part": "verdicts", "aria-label": "Goals" },
    ...goals,
  );
}
