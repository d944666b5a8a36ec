import { rulesById } from "@leaderlab/check-lint";
import { type Finding, formatPosition } from "@leaderlab/check-model";
import { displayWidth, visibleText } from "@leaderlab/text";
import type { ReportContext } from "./report-format.ts";
import { getExcerpt } from "./source-excerpt.ts";
import type { Style } from "./style.ts";

const severityOrder = { error: 0, warning: 1, note: 2 } as const;

/** Orders errors before warnings, and warnings before notes. */
export const compareSeverity = (a: Finding, b: Finding) =>
  severityOrder[a.severity] - severityOrder[b.severity];

export const locateFinding = ({ position, subject }: Finding) =>
  visibleText(position === undefined ? subject : formatPosition(position));

const pickTone = ({ severity }: Finding, style: Style) =>
  ({ error: style.bad, warning: style.warn, note: style.dim })[severity];

/** Renders a finding's location, rule and message. */
export function findingHeadline(finding: Finding, style: Style): string {
  const label = pickTone(finding, style)(`${finding.severity} ${finding.rule}`);
  return style.wrap(`${locateFinding(finding)}: ${label}: ${visibleText(finding.message)}`);
}

/** Renders a finding with its source excerpt. `details` are lines to show above the advice. */
export function renderFinding(
  finding: Finding,
  { sourceOf }: ReportContext,
  style: Style,
  details: readonly string[] = [],
): string {
  const { subject, advice, position } = finding;
  const excerptWidth = style.width - `  ${position?.line} | ……`.length;
  const excerpt = position && getExcerpt(sourceOf(position.file), position, excerptWidth);
  const lines = [findingHeadline(finding, style)];
  if (excerpt !== undefined) {
    const gutter = String(excerpt.line);
    const plain = excerpt.text.replaceAll("\t", " ");
    const carets = caretUnder(plain, excerpt.at, excerpt.length, pickTone(finding, style));
    lines.push(
      `  ${style.dim(`${gutter} |`)} ${visibleText(plain)}`,
      `  ${style.dim(`${" ".repeat(gutter.length)} |`)} ${carets}`,
    );
  }
  const remarks = [
    ...(position !== undefined && subject !== position.file ? [`in ${visibleText(subject)}`] : []),
    ...details,
    ...(advice === "" ? [] : [`${style.bold("do:")} ${visibleText(advice)}`]),
  ];
  return [...lines, ...remarks.map((remark) => style.wrap(`  ${remark}`))].join("\n");
}

/** Returns the carets that underline part of a line, allowing for the width of escaped characters. */
function caretUnder(text: string, at: number, length: number, tone: Style["bad"]): string {
  const measure = (part: string) => displayWidth(visibleText(part));
  const carets = Math.max(1, measure(text.slice(at, at + length)));
  return " ".repeat(measure(text.slice(0, at))) + tone("^".repeat(carets));
}

export const isSummarized = ({ rule }: Finding) => rulesById[rule].isSummarized === true;

/** Renders one line for each rule that describes lnd's own behaviour rather than a mistake in the files. */
export function summaryLines(findings: readonly Finding[], style: Style): readonly string[] {
  const rules = [...new Set(findings.filter(isSummarized).map(({ rule }) => rule))];
  return rules.map((rule) =>
    style.dim(`Note: ${rulesById[rule].title} (leaderlab explain ${rule}).`),
  );
}
