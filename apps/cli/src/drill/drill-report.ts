import { formatJunitSuites } from "@leaderlab/check-report/junit";
import type { DrillReport, Finding } from "@leaderlab/drill";
import { formatCommand, pluralize } from "@leaderlab/text";
import { formatJsonReport } from "../terminal/json-report.ts";
import type { Style } from "../terminal/style.ts";
import type { DrillCommandOptions } from "./drill-options.ts";

const listAdvice = ({ likelyCause, repair }: Finding) => [
  ...(likelyCause === undefined ? [] : [`Likely cause: ${likelyCause}`]),
  ...(repair === undefined ? [] : [`To do: ${repair}`]),
];

const describeFinalState = ({ finalState }: DrillReport) => `Now: ${finalState.join("; ")}.`;

export function renderFinding(finding: Finding, style: Style): string {
  const marks = { pass: style.good("✓"), warning: "!", fail: style.bad("✗"), inconclusive: "?" };
  const advice = listAdvice(finding).map((line) => `  ${line}\n`);
  return `${marks[finding.status]} ${finding.message}\n${advice.join("")}`;
}

/** Renders the question that precedes the first stop. */
export function renderConfirmation(
  { stop, restore, nodes }: Pick<DrillCommandOptions, "stop" | "restore" | "nodes">,
  leader: string,
  channelCount: number,
): string {
  const paragraphs = [
    `The drill will run this command ${nodes.length} times, first with LEADER=${leader}:\n\n  ${stop}`,
    restore !== undefined && `After each failover, it will run:\n\n  ${restore}`,
    channelCount > 0 &&
      `${leader} has ${pluralize(channelCount, "channel")}. If you freeze it, --restore must kill and restart it,\n` +
        "unless `TABLE lnd_fence.status` shows a fence without a problem. An unfenced leader that resumes\n" +
        "can overwrite its successor's channel state, which can force close a channel or keep lnd from starting.",
    "Each stop causes an outage, and a defect can leave the cluster down.\nContinue? [y/N] ",
  ];
  return `\n${paragraphs.filter(Boolean).join("\n\n")}`;
}

/** Renders what follows the findings. */
export function renderVerdict(report: DrillReport, style: Style): string {
  const { status, failovers, notTested } = report;
  const lines = {
    pass: [`${style.good("Pass.")} Not tested: ${notTested.join(", ")}.`],
    fail: [`${style.bad("Fail.")} ${describeFinalState(report)}`],
    inconclusive: [`Inconclusive. ${describeFinalState(report)}`],
  }[status];
  if (failovers.length > 0) {
    const seconds =
      Math.ceil(Math.max(100, ...failovers.map(({ takeoverMs }) => takeoverMs)) / 100) / 10;
    const command = formatCommand(["timing", "--takeover", `${seconds}s`, "lnd.conf"]);
    lines.push(`For the worst case with this takeover and no watchdog: ${command}`);
  }
  return `${lines.join("\n")}\n`;
}

/** Renders a whole report. */
export function renderReport(report: DrillReport, format: "text" | "json" | "junit", style: Style) {
  if (format === "json") return formatJsonReport(report, report.status);
  if (format === "junit") return renderJunit(report);
  const findings = report.findings.map((finding) => renderFinding(finding, style));
  return findings.join("") + renderVerdict(report, style);
}

const outcomes = {
  pass: "passed",
  warning: "passed",
  fail: "failed",
  inconclusive: "errored",
} as const;

function renderJunit(report: DrillReport): string {
  const cases = report.findings.map((finding, index) => {
    const { check, status, message } = finding;
    const outcome = outcomes[status];
    return {
      id: `${index + 1}/${check}`,
      group: "drill",
      name: `${index + 1}. ${check}`,
      outcome,
      message: status === "warning" ? `warning: ${message}` : message,
      detail: outcome === "passed" ? [] : [...listAdvice(finding), describeFinalState(report)],
    };
  });
  const skipped = report.notTested.map((name) => ({
    id: `notTested/${name}`,
    group: "drill",
    name,
    outcome: "skipped" as const,
    message: "not tested",
    detail: [],
  }));
  return formatJunitSuites("leaderlab drill", [{ name: "drill", cases: [...cases, ...skipped] }]);
}
