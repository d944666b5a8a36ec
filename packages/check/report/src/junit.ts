import { visibleLines, visibleText } from "@leaderlab/text";
import { escaped } from "./markup.ts";
import { casesOf, type ReportCase } from "./report-case.ts";
import type { ReportFormat } from "./report-format.ts";

/** Formats reports as JUnit XML, with one suite per target. Notices become skipped tests, and problems errors. */
export const formatJunit: ReportFormat = (reports) =>
  formatJunitSuites(
    "leaderlab check",
    reports.map((report) => ({ name: report.target, cases: casesOf(report) })),
  );

interface Suite {
  readonly name: string;
  readonly cases: readonly ReportCase[];
}

/** Formats the cases of any command as JUnit XML. */
export function formatJunitSuites(command: string, suites: readonly Suite[]): string {
  return `${[
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="${command}"${renderCounts(suites.flatMap(({ cases }) => cases))}>`,
    ...suites.map(renderSuite),
    "</testsuites>",
  ].join("\n")}\n`;
}

function renderSuite({ name, cases }: Suite): string {
  return [
    `  <testsuite name="${escapeAttribute(name)}"${renderCounts(cases)}>`,
    ...cases.map((item) => renderCase(item)),
    "  </testsuite>",
  ].join("\n");
}

function renderCounts(cases: readonly ReportCase[]): string {
  const getCount = (countedOutcome: ReportCase["outcome"]) =>
    cases.filter(({ outcome }) => outcome === countedOutcome).length;
  const totalMs = cases.reduce((sum, { durationMs = 0 }) => sum + durationMs, 0);
  return (
    ` tests="${cases.length}" failures="${getCount("failed")}" errors="${getCount("errored")}"` +
    ` skipped="${getCount("skipped")}" time="${toSeconds(totalMs)}"`
  );
}

function renderCase(item: ReportCase): string {
  const { id, group, name, outcome, message, detail, durationMs = 0, rule, position } = item;
  const location =
    position === undefined
      ? ""
      : ` file="${escapeAttribute(position.file)}" line="${position.line}"`;
  const head = `    <testcase name="${escapeAttribute(name)}" classname="${escapeAttribute(group)}" time="${toSeconds(durationMs)}"${location}>`;
  const type = escapeAttribute(rule ?? (outcome === "errored" ? "problem" : "contract"));
  const body = escapeText([message, ...detail].filter((line) => line !== "").join("\n"));
  const summary = escapeAttribute(message);
  const results: { readonly [Outcome in ReportCase["outcome"]]: readonly string[] } = {
    passed: [],
    failed: [`      <failure message="${summary}" type="${type}">${body}</failure>`],
    errored: [`      <error message="${summary}" type="${type}">${body}</error>`],
    skipped: [`      <skipped message="${summary}"/>`],
  };
  const output =
    outcome === "passed" && (message !== "" || detail.length > 0)
      ? [`      <system-out>${body}</system-out>`]
      : [];
  return [
    head,
    `      <properties><property name="id" value="${escapeAttribute(id)}"/></properties>`,
    ...results[outcome],
    ...output,
    "    </testcase>",
  ].join("\n");
}

function toSeconds(ms: number): string {
  return (ms / 1000).toFixed(3);
}

const escapeAttribute = (value: string) => escaped(visibleText(value));
const escapeText = (value: string) => escaped(visibleLines(value).join("\n"));
