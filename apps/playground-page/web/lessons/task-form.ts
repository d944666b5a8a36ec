import type { ExpectationResult } from "@leaderlab/cluster/scenarios";
import type { Task } from "../../src/lessons/lesson.ts";
import { currentChoice, readChoice } from "../../src/lessons/lesson-choices.ts";
import { keyCap, make, type PageChild } from "../dom/elements.ts";
import type { LessonSession } from "./lesson-session.ts";

/** Choices with labels up to this length share one row. */
const maxShortLabelLength = 6;

/**
 * Draws the settings that a task lets the reader change. The choices of all settings are numbered
 * consecutively, and the first nine get the shortcuts 1 to 9.
 */
export function drawChanges(session: LessonSession): Element {
  let digit = 0;
  const changes = Object.entries(session.lesson.task.change);
  return make(
    "div",
    { class: "settings" },
    ...changes.map(([path, change]) => drawChange(path, change, session, () => ++digit)),
  );
}

function drawChange(
  path: string,
  change: Task["change"][string],
  session: LessonSession,
  nextDigit: () => number,
): Element {
  const selectedValue = String(session.chosen[path] ?? "");
  const choose = (value: string) => session.choose({ [path]: value });
  if ("write" in change) return drawTextField(change.label, selectedValue, choose);
  const labels = change.choices.map((choice) => readChoice(choice).says);
  const isShort = labels.every(({ length }) => length <= maxShortLabelLength);
  const buttons = labels.map((label) => {
    const digit = nextDigit();
    const isOriginal = !isShort && label === currentChoice(session.lesson, path);
    return make(
      "button",
      {
        type: "button",
        class: "choice",
        "data-press": digit,
        "aria-pressed": String(label === selectedValue),
        onclick: () => choose(label),
      },
      digit <= 9 && keyCap(String(digit)),
      make("span", {}, label),
      isOriginal && make("small", { class: "quiet" }, "original"),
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
  const codeInputAttributes = { spellcheck: "false", autocapitalize: "off", autocorrect: "off" };
  const field = make("textarea", { rows: 3, placeholder, oninput, ...codeInputAttributes }, text);
  return make("label", { class: "written" }, label, field);
}

/** Draws fields for the election timings and probe of the reader's own cluster. */
export function drawCustomSettings({ custom, lesson }: LessonSession): PageChild {
  // A recording cannot be rerun with other settings.
  if (lesson.scenario.recording !== undefined) return undefined;
  const field = (name: keyof typeof custom, label: string, example: string) =>
    drawTextField(label, custom[name], (text) => Object.assign(custom, { [name]: text }), example);
  return make(
    "details",
    { open: custom.conf + custom.probe !== "" },
    make("summary", {}, "With your own settings"),
    field("conf", "Lines of your lnd.conf", "healthcheck.leader.interval=30s"),
    field("probe", "Your readiness probe", "lncli state | grep -q SERVER_ACTIVE"),
  );
}

/** Draws a task's goals, each marked as met or missed. */
export function drawGoals(results: readonly ExpectationResult[]): Element {
  const goals = results.map(({ expectation, problem }) => {
    const [symbol, label, tone] =
      problem === undefined ? ["✓", "met", "right"] : ["✕", "missed", "wrong"];
    return make(
      "li",
      {},
      make("strong", { class: tone, role: "img", "aria-label": label }, symbol),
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
