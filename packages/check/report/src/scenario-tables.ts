import { type Measure, rateScenario, type ScenarioVerdict } from "@leaderlab/check-model";
import { displayWidth, formatTable, visibleText } from "@leaderlab/text";
import { formatAmount, formatMeasure, isWithinLimit } from "./report-case.ts";
import { markSilenced } from "./silenced.ts";
import type { Style } from "./style.ts";

/** A wider table is rendered as a list instead. */
const maxTableWidth = 130;

/**
 * Renders one table per subject, with the measures that have a limit, followed by the failures. If
 * `shown` is given, it renders only those scenarios, and only the measures that exceed their limit.
 */
export function scenarioTables(
  scenarios: readonly ScenarioVerdict[],
  style: Style,
  shown?: readonly ScenarioVerdict[],
): readonly string[] {
  const subjects = [...new Set((shown ?? scenarios).map(({ subject }) => subject))];
  return subjects.map((subject) => {
    const subjectScenarios = (shown ?? scenarios)
      .filter((item) => item.subject === subject)
      .map((item) => ({
        ...item,
        scenario: markSilenced(item.scenario, item),
        measures: item.measures.filter((measure) => shown === undefined || !isWithinLimit(measure)),
      }));
    // A scenario that exceeds no limit needs no row, because the list of failures mentions it.
    const rows = subjectScenarios.filter(
      ({ measures, demands }) =>
        shown === undefined || measures.length > 0 || demands.every(({ holds }) => holds),
    );
    const table = rows.length === 0 ? [] : renderTable(rows, style);
    const fits = table.every((line) => displayWidth(line) <= Math.min(maxTableWidth, style.width));
    const body = fits ? table : rows.flatMap((item) => renderList(item, style));
    const total = scenarios.filter((item) => item.subject === subject).length;
    return [
      `${visibleText(subject)}, over time`,
      ...body,
      ...renderFailures(subjectScenarios, total, style, "broken"),
      ...renderFailures(subjectScenarios, total, style, "warned"),
    ]
      .map((line) => style.wrap(line))
      .join("\n");
  });
}

const hasLimit = ({ limit }: Measure) => limit !== undefined;
const renderMark = (rating: ReturnType<typeof rateScenario>, style: Style) =>
  ({ kept: style.good("✓"), warned: style.warn("!"), broken: style.bad("✗") })[rating];

function renderTable(scenarios: readonly ScenarioVerdict[], style: Style): readonly string[] {
  const measures = scenarios.flatMap((item) => item.measures.filter(hasLimit));
  const names = [...new Set(measures.map(({ name }) => name))];
  const head = ["", "scenario", ...names.map(visibleText)];
  const rows = scenarios.map((item) => [
    renderMark(rateScenario(item), style),
    visibleText(item.scenario),
    ...names.map((name) =>
      renderCell(
        item.measures.find((measure) => measure.name === name),
        style,
      ),
    ),
  ]);
  const [first = "", ...rest] = formatTable(head, rows);
  return [style.dim(first), ...rest];
}

function renderCell(measure: Measure | undefined, style: Style): string {
  if (measure?.limit === undefined) return "";
  const limitText = formatAmount({ ...measure, value: measure.limit });
  if (!isWithinLimit(measure)) return style.bad(`${formatAmount(measure)} > ${limitText}`);
  return `${formatAmount(measure)} ${style.dim(`≤ ${limitText}`)}`;
}

function renderList(verdict: ScenarioVerdict, style: Style): readonly string[] {
  const { scenario, measures } = verdict;
  return [
    `${renderMark(rateScenario(verdict), style)} ${visibleText(scenario)}`,
    ...measures.filter(hasLimit).map((measure) => {
      const text = visibleText(formatMeasure(measure));
      return `    ${isWithinLimit(measure) ? style.dim(text) : style.bad(text)}`;
    }),
  ];
}

function renderFailures(
  scenarios: readonly ScenarioVerdict[],
  total: number,
  style: Style,
  rating: "broken" | "warned",
): readonly string[] {
  const scenariosByFailure = new Map<string, string[]>();
  for (const { scenario, demands, tolerated = [] } of scenarios) {
    const missed = rating === "warned" ? tolerated : demands.filter(({ holds }) => !holds);
    for (const { name, detail } of missed) {
      const text = `${visibleText(detail)} ${style.dim(`(required: ${visibleText(name)})`)}`;
      const names = scenariosByFailure.get(text) ?? [];
      scenariosByFailure.set(text, [...names, visibleText(scenario)]);
    }
  }
  const describeScenarios = (names: readonly string[]) =>
    names.length > 1 && names.length === total ? "everywhere" : names.join(", ");
  return [...scenariosByFailure].map(
    ([text, names]) => `  ${renderMark(rating, style)} ${describeScenarios(names)}: ${text}`,
  );
}
