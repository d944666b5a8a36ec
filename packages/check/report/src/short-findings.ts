import { type CheckReport, type Finding, isSameFinding } from "@leaderlab/check-model";
import { visibleText } from "@leaderlab/text";
import { joinEffects, listEffects } from "./effects.ts";
import { compareSeverity, findingHeadline, locateFinding, renderFinding } from "./finding-text.ts";
import type { ReportContext } from "./report-format.ts";
import { formatFirst, toSection } from "./sections.ts";
import type { Style } from "./style.ts";

/** Returns the findings of several reports, errors first and without duplicates. */
export function collectFindings(reports: readonly CheckReport[]): readonly Finding[] {
  const all = reports.flatMap(({ findings }) => findings).toSorted(compareSeverity);
  return all.filter((item) => all.find((other) => isDuplicate(other, item)) === item);
}

// All commands have the same position, so only the message tells their findings apart.
const isDuplicate = (a: Finding, b: Finding) => isSameFinding(a, b) && a.message === b.message;

/** Groups findings by their remedy, so that a mistake which several nodes share is explained once. */
const groupByCause = (findings: readonly Finding[]) => [
  ...Map.groupBy(
    findings,
    ({ rule, severity, advice }) => `${rule} ${severity} ${advice}`,
  ).values(),
];

/** Renders each error and warning once, with what it caused in the runs. */
export function renderMistakes(
  reports: readonly CheckReport[],
  context: ReportContext,
  style: Style,
): readonly string[] {
  const mistakes = collectFindings(reports).filter(({ severity }) => severity !== "note");
  const effects = reports.flatMap(listEffects);
  const sections = groupByCause(mistakes).flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    const repeats = others.filter(({ message }) => message === first.message);
    const ownEffects = effects.filter(({ cause }) => cause && isDuplicate(cause, first));
    const details = [
      ...(repeats.length > 0
        ? [`also at ${formatFirst(repeats.map(locateFinding), "place")}`]
        : []),
      ...(ownEffects.length > 0 ? [`${style.bold("effect:")} ${joinEffects(ownEffects)}`] : []),
    ];
    const variants = others.filter((other) => !repeats.includes(other));
    return toSection([
      renderFinding(first, context, style, details),
      ...variants.map((variant) => findingHeadline(variant, style)),
    ]);
  });
  const unattributed = Map.groupBy(
    effects.filter(({ cause }) => cause === undefined),
    ({ subject }) => subject,
  );
  const lines = [...unattributed].map(([subject, items]) =>
    style.wrap(`Also seen in ${visibleText(subject)}: ${joinEffects(items)}`),
  );
  return [...sections, ...toSection(lines)];
}

/** Renders one line for each cause among some notes. */
export function noteLines(
  notes: readonly Finding[],
  showsAdvice: boolean,
  style: Style,
): readonly string[] {
  return groupByCause(notes).flatMap(([first]) => {
    if (first === undefined) return [];
    const message = showsAdvice ? `${first.message}. ${first.advice}` : first.message;
    return findingHeadline({ ...first, message }, style);
  });
}
