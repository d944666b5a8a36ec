import {
  type CheckReport,
  type Finding,
  formatAction,
  formatPosition,
  outcomeOf,
  type Requirement,
  rateScenario,
  type ScenarioVerdict,
  type TruthTable,
} from "@leaderlab/check-model";
import { conclusionOf, hasConcerns } from "./conclusion.ts";
import { html, lines, type Markup } from "./markup.ts";
import { pageStyle } from "./page-style.ts";
import { listRemarks } from "./remarks.ts";
import { formatMeasure, isWithinLimit } from "./report-case.ts";
import type { ReportContext, ReportFormat } from "./report-format.ts";
import { formatRoute, listMissingParts } from "./route-text.ts";
import { describeSilencing, markSilenced } from "./silenced.ts";
import { getExcerpt } from "./source-excerpt.ts";
import { stateTable } from "./state-table.ts";
import { swimlanes } from "./swimlanes.ts";

/**
 * Formats reports as a self-contained HTML page with SVG timelines, in light and dark themes. Its
 * Content Security Policy forbids scripts and network requests.
 */
export const formatHtml: ReportFormat = (reports, context) => {
  const page = html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${`leaderlab check: ${reports.map(({ target }) => target).join(", ")}`}</title>
<style>${{ html: pageStyle }}</style>
</head>
<body>
<main>
${reports.map((report) => renderReport(report, context))}
<footer>leaderlab ${context.version}</footer>
</main>
</body>
</html>
`;
  return page.html;
};

function renderReport(report: CheckReport, context: ReportContext): Markup {
  const outcome = outcomeOf(report);
  const tone = outcome === "holds" && hasConcerns([report]) ? "holds warned" : outcome;
  const { target, probes, findings, tables, scenarios, notices, problems } = report;
  const noticeMessages = notices.map(({ message }) => message);
  const routes = (report.routes ?? []).map((route) =>
    renderList(`Route to ${route.subject}`, [formatRoute(route), ...listMissingParts(route)]),
  );
  return html`<article>
<h1>${target}</h1>
<p class="${`verdict ${tone}`}">${conclusionOf(report)}</p>
${listRemarks([report]).map((remark) => html`<p>${remark}</p>`)}${routes}${findings.length > 0 ? html`<h2>Rules</h2>` : html``}
${findings.map((finding) => renderFinding(finding, context))}
${renderList("Silenced", describeSilencing([report]))}${tables.map((table) => renderTable(table, report))}
${scenarios.length > 0 ? html`<h2>Over time</h2>` : html``}
${scenarios.map(renderScenario)}
${renderList("Not checked", noticeMessages)}
${renderList("Not judged", problems)}
${probes.length > 0 ? html`<details><summary>What was run</summary><dl>${probes.map((probe) => html`<dt>${probe.name}</dt><dd><code>${formatAction(probe.action)}</code></dd>`)}</dl></details>` : html``}
</article>`;
}

function renderFinding(finding: Finding, context: ReportContext): Markup {
  const { rule, severity, message, subject, advice, position } = finding;
  const location = position === undefined ? subject : formatPosition(position);
  const excerpt =
    position === undefined ? undefined : getExcerpt(context.sourceOf(position.file), position);
  const excerptMarkup =
    excerpt === undefined
      ? html``
      : html`<pre><span class="gutter">${excerpt.line} </span>${excerpt.text.slice(0, excerpt.at)}<mark>${excerpt.text.slice(excerpt.at, excerpt.at + excerpt.length)}</mark>${excerpt.text.slice(excerpt.at + excerpt.length)}</pre>`;
  return html`<section class="${`finding ${severity}`}">
<p><b>${rule}</b> <span class="badge">${severity}</span> ${message}</p>
<p class="place">${location}${position === undefined ? "" : `, ${subject}`}</p>
${excerptMarkup}
<p><b>Do:</b> ${advice}</p>
</section>
`;
}

function renderTable(table: TruthTable, { contract }: CheckReport): Markup {
  const { head, rows } = stateTable(table, contract);
  return html`<h2>${table.probe}</h2>
<div class="wide"><table>
<thead><tr><th></th>${head.map((title) => html`<th>${title}</th>`)}<th>output</th></tr></thead>
<tbody>
${rows.map(({ isBroken, state, verdict, others, runs }) => {
  const outputs = runs
    .filter(({ output }) => output !== "")
    .map(({ variant, output }) => `${variant === "" ? "" : `${variant}: `}${output}`)
    .join("\n");
  return html`<tr class="${isBroken ? "broken" : "kept"}"><td>${isBroken ? "✗" : "✓"}</td><td><code>${state}</code></td><td>${verdict}</td>${others.map((cell) => html`<td>${cell}</td>`)}<td><div class="said">${lines(outputs.trim())}</div></td></tr>
`;
})}
</tbody>
</table></div>
`;
}

function renderScenario(verdict: ScenarioVerdict): Markup {
  const { scenario, subject, demands, tolerated = [], measures } = verdict;
  const rating = rateScenario(verdict);
  return html`<section class="${`scenario ${rating}`}">
<h3>${marks[rating]} ${markSilenced(scenario, verdict)}</h3>
<p class="place">${subject}</p>
${swimlanes(verdict) ?? html``}
<ul>
${demands.map((item) => renderRequirement(item, item.holds ? "kept" : "broken"))}${tolerated.map((item) => renderRequirement(item, "warned"))}
${measures.map(renderMeasure)}
</ul>
</section>
`;
}

const marks = { kept: "✓", warned: "!", broken: "✗" } as const;

function renderRequirement({ name, detail }: Requirement, rating: keyof typeof marks) {
  return html`<li class="${rating}">${marks[rating]} ${name}${detail === "" ? "" : `: ${detail}`}</li>
`;
}

function renderMeasure(measure: ScenarioVerdict["measures"][number]) {
  const isMet = isWithinLimit(measure);
  return html`<li class="${isMet ? "measure" : "broken"}">${isMet ? "" : "✗ "}${formatMeasure(measure)}</li>
`;
}

function renderList(title: string, texts: readonly string[]): Markup {
  if (texts.length === 0) return html``;
  return html`<h2>${title}</h2><ul>${texts.map((text) => html`<li>${text}</li>`)}</ul>`;
}
