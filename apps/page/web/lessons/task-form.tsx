import type { ExpectationResult } from "@leaderlab/experiments/scenarios";
import { recommendedProbe } from "@leaderlab/lnd-timing";
import { useState } from "preact/hooks";
import { readTimings } from "../../src/lessons/custom-settings.ts";
import { currentChoice, readChoice } from "../../src/lessons/lesson-choices.ts";
import { useDigits } from "../screens/use-shortcuts.ts";
import { Button } from "../ui/button.tsx";
import { classes } from "../ui/classes.ts";
import type { LessonSession } from "./lesson-session.ts";

/** Choices with labels up to this length share one row. */
const maxShortLabelLength = 6;

/** The settings that a task lets the reader change. The first nine choices of all get a digit. */
export function TaskSettings({ session }: { session: LessonSession }) {
  const { lesson, chosen } = session;
  const changes = Object.entries(lesson.task.change);
  const options = changes.flatMap(([path, change]) =>
    "write" in change
      ? []
      : change.choices.map((choice) => ({ path, label: readChoice(choice).says })),
  );
  useDigits(options, ({ path, label }) => session.choose({ [path]: label }));
  return (
    <div class="settings">
      {changes.map(([path, change]) => {
        const value = String(chosen[path] ?? "");
        const choose = (next: string) => session.choose({ [path]: next });
        if ("write" in change)
          return <CodeField key={path} label={change.label} value={value} onChange={choose} />;
        const labels = options.filter((option) => option.path === path).map(({ label }) => label);
        const firstDigit = 1 + options.findIndex((option) => option.path === path);
        const isShort = labels.every(({ length }) => length <= maxShortLabelLength);
        return (
          <fieldset key={path}>
            <legend>
              {change.label} {change.flag && <code>{change.flag}</code>}
            </legend>
            <div class={classes("choices", isShort && "short")}>
              {labels.map((label, index) => (
                <Button
                  key={label}
                  class="choice"
                  aria-pressed={label === value}
                  onClick={() => choose(label)}
                >
                  {firstDigit + index <= 9 && <kbd>{firstDigit + index}</kbd>}
                  <span>{label}</span>
                  {!isShort && label === currentChoice(lesson, path) && (
                    <small class="quiet">original</small>
                  )}
                </Button>
              ))}
            </div>
          </fieldset>
        );
      })}
    </div>
  );
}

/** The settings in which the displayed run differs from the lesson's own. */
export function ChosenSettings({ session }: { session: LessonSession }) {
  const { lesson, chosen, custom } = session;
  const timings = readTimings(custom.conf);
  const hasOwnProbe = custom.probe.trim() !== "";
  const isOverridden = (path: string, flag?: string) =>
    timings.some(({ name }) => name === flag) || (hasOwnProbe && path === "readiness");
  const settings = [
    ...Object.entries(lesson.task.change)
      .filter(([path]) => String(chosen[path]) !== currentChoice(lesson, path))
      .filter(([path, change]) => !isOverridden(path, "flag" in change ? change.flag : undefined))
      .map(([path, { label }]) => [label, chosen[path]]),
    ...timings.map(({ name, value }) => ["Your lnd.conf", `${name}=${value}`]),
    ...(hasOwnProbe ? [["Your readiness probe", custom.probe]] : []),
  ];
  return settings.map(([label, value], index) => (
    <p key={index} class="chosen-setting">
      {label} <strong>{value}</strong>
    </p>
  ));
}

function CodeField({
  label,
  onChange,
  ...props
}: {
  label: string;
  value: string;
  placeholder?: string;
  onChange: (text: string) => void;
}) {
  return (
    <label class="written">
      {label}
      <textarea
        {...props}
        rows={3}
        spellcheck={false}
        autocapitalize="off"
        autoCorrect="off"
        onInput={({ currentTarget }) => onChange(currentTarget.value)}
      />
    </label>
  );
}

/** Fields for the election timings and the probe of the reader's own cluster. */
export function OwnSettings({ session }: { session: LessonSession }) {
  const { custom, lesson } = session;
  const [startsOpen] = useState(custom.conf + custom.probe !== "");
  // A recording cannot be rerun with other settings.
  if (lesson.scenario.recording !== undefined) return null;
  return (
    <details open={startsOpen}>
      <summary>With your own settings</summary>
      <CodeField
        label="Lines of your lnd.conf"
        placeholder="healthcheck.leader.interval=30s"
        value={custom.conf}
        onChange={(conf) => session.customize({ conf })}
      />
      <CodeField
        label="Your readiness probe"
        placeholder={recommendedProbe.command}
        value={custom.probe}
        onChange={(probe) => session.customize({ probe })}
      />
    </details>
  );
}

/** A task's goals, each marked as met or missed. */
export function Goals({ results }: { results: readonly ExpectationResult[] }) {
  return (
    <ul class="verdicts" aria-label="Goals">
      {results.map(({ expectation, problem }) => {
        const [symbol, label, tone] =
          problem === undefined ? ["✓", "met", "right"] : ["✕", "missed", "wrong"];
        return (
          <li key={expectation}>
            <span class={tone} role="img" aria-label={label}>
              {symbol}
            </span>
            <span>
              {expectation} {problem && <strong class="wrong">({problem})</strong>}
            </span>
          </li>
        );
      })}
    </ul>
  );
}
