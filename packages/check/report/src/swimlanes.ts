import {
  formatDuration,
  type Lane,
  type LaneSegment,
  type ScenarioVerdict,
} from "@leaderlab/check-model";
import { html, type Markup } from "./markup.ts";

const width = 900;
const nameWidth = 190;
const laneHeight = 26;
const gap = 6;
const axisHeight = 22;
const plotWidth = width - nameWidth;
/** The approximate width of a character. Labels that do not fit their bar appear only on hover. */
const charWidth = 6.6;

/** Draws a scenario's lanes on a shared time axis. Returns undefined if there is nothing to draw. */
export function swimlanes({ scenario, lanes }: ScenarioVerdict): Markup | undefined {
  const times = lanes.flatMap(({ segments }) =>
    segments.flatMap(({ fromMs, toMs }) => [fromMs, toMs]),
  );
  const finite = times.filter(Number.isFinite);
  if (finite.length === 0) return undefined;
  const beginMs = Math.min(...finite);
  const endMs = Math.max(...finite, beginMs + 1);
  const toX = (ms: number) =>
    nameWidth +
    (plotWidth * (Math.min(Math.max(ms, beginMs), endMs) - beginMs)) / (endMs - beginMs);
  const height = lanes.length * (laneHeight + gap) + axisHeight;
  return html`<div class="wide" tabindex="0"><svg viewBox="0 0 ${width} ${height}" role="img" aria-label="${`Lanes of ${scenario}`}">
${lanes.map((lane, index) => renderLane(lane, index, toX))}
${renderAxis(beginMs, endMs, height, toX)}
</svg></div>`;
}

function renderLane({ name, segments }: Lane, index: number, toX: (ms: number) => number): Markup {
  const y = index * (laneHeight + gap);
  return html`<g><text class="lane" x="0" y="${y + 17}">${name}<title>${name}</title></text>
${segments.map((segment) => renderBar(segment, y, toX))}</g>`;
}

function renderBar(
  { fromMs, toMs, label, tone }: LaneSegment,
  y: number,
  toX: (ms: number) => number,
): Markup {
  const x = toX(fromMs);
  const barWidth = Math.max(1, toX(toMs) - x);
  const tooltip = `${label}, ${formatDuration(toMs - fromMs)} from ${formatDuration(fromMs)} on`;
  const fits = [...label].length * charWidth + 8 <= barWidth;
  const text = fits ? html`<text x="${round(x + 5)}" y="${y + 17}">${label}</text>` : html``;
  return html`<g class="${`bar ${tone}`}"><title>${tooltip}</title><rect x="${round(x)}" y="${y}" width="${round(barWidth)}" height="${laneHeight}" rx="3"/>${text}</g>
`;
}

/** Draws the time axis with about five ticks at round values. */
function renderAxis(
  beginMs: number,
  endMs: number,
  height: number,
  toX: (ms: number) => number,
): Markup {
  const stepMs = chooseTickStep((endMs - beginMs) / 5);
  const ticks: Markup[] = [];
  const firstTickMs = Math.ceil(beginMs / stepMs) * stepMs;
  for (let ms = firstTickMs; ms <= endMs && ticks.length < 20; ms += stepMs) {
    const x = round(toX(ms));
    ticks.push(
      html`<line class="grid" x1="${x}" x2="${x}" y1="0" y2="${height - axisHeight}"/><text class="tick" x="${x}" y="${height - 6}">${ms === 0 ? "0" : formatDuration(ms)}</text>`,
    );
  }
  return html`<g>${ticks}</g>`;
}

const tickStepsMs = [
  1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 15_000, 30_000, 60_000, 120_000,
  300_000, 600_000, 900_000, 1_800_000, 3_600_000, 7_200_000, 21_600_000, 86_400_000,
];

function chooseTickStep(ms: number): number {
  return tickStepsMs.find((step) => step >= ms) ?? Math.ceil(ms / 86_400_000) * 86_400_000;
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
