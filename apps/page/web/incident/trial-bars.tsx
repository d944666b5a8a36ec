import type { Trial } from "../../src/incident/analysis-progress.ts";
import { ordinal } from "../../src/view/node-view.ts";
import { asButton } from "../ui/button.tsx";
import { type ComparedTrials, formatHarm } from "./incident-figures.tsx";

const [width, height] = [560, 110];
/** The space above the bars for the split brain markers. */
const markerHeight = 12;

interface TrialBarsProps extends ComparedTrials {
  /** The total number of trials, including unfinished ones. */
  readonly trialCount: number;
  readonly selected: Trial;
  readonly onChoose: (trial: Trial) => void;
}

/** Each trial's downtime as a bar, with a line at its value after the change. */
export function TrialBars(props: TrialBarsProps) {
  const { before, after, trialCount } = props;
  const sortedMs = before.map(({ harm }) => harm.noInvoiceMs).sort((a, b) => a - b);
  const legend = [
    after && "bar: before, line: after",
    before.some(({ harm }) => harm.twoLeadersMs > 0) && "▼ split brain",
  ];
  return (
    <div>
      <div class="incident-row quiet">
        <h2>Downtime in each of {trialCount} runs</h2>
        {legend.filter(Boolean).join(", ")}
      </div>
      <div class="incident-row quiet">
        median: {formatHarm(sortedMs[sortedMs.length >> 1] ?? 0)}
        <strong class="bad">worst: {formatHarm(sortedMs.at(-1) ?? 0)}</strong>
      </div>
      {/* biome-ignore lint/a11y/useSemanticElements: SVG has no fieldset. */}
      <svg viewBox={`0 0 ${width} ${height}`} role="group" aria-label="Runs">
        <Bars {...props} />
      </svg>
      <div class="incident-row quiet">
        The first runs aim at the worst moments, so these counts are not probabilities.
      </div>
    </div>
  );
}

function Bars({ before, after, trialCount, selected, onChoose }: TrialBarsProps) {
  const pitch = width / trialCount;
  const outages = [...before, ...(after ?? [])].map(({ harm }) => harm.noInvoiceMs);
  const topMs =
    Math.max(1000, ...outages.filter(Number.isFinite)) * (outages.every(Number.isFinite) ? 1 : 1.5);
  const barTop = ({ harm }: Trial) =>
    height - Math.max(2, Math.min(1, harm.noInvoiceMs / topMs) * (height - markerHeight));
  return before
    .toSorted((a, b) => a.phase - b.phase)
    .map((trial) => {
      const { phase, harm } = trial;
      const changed = after?.[phase];
      const [x, y] = [phase * pitch, barTop(trial)];
      const title = [
        `${ordinal(phase + 1)} run: downtime ${formatHarm(harm.noInvoiceMs)}`,
        changed && ` before, ${formatHarm(changed.harm.noInvoiceMs)} after`,
        harm.twoLeadersMs > 0 && `; split brain ${formatHarm(harm.twoLeadersMs)}`,
      ];
      return (
        <g
          key={phase}
          {...asButton(() => onChoose(trial), trial === selected)}
          class="incident-trial"
        >
          <title>{title.filter(Boolean).join("")}</title>
          <rect x={x} width={pitch} height={height} class="target" />
          <rect x={x + 1} y={y} width={pitch - 2} height={height - y} rx={2} class="column" />
          {harm.twoLeadersMs > 0 && <path d={`M${x + pitch / 2 - 4} 1h8l-4 8z`} class="marker" />}
          {changed && <path d={`M${x + 1} ${barTop(changed)}h${pitch - 2}`} class="after" />}
        </g>
      );
    });
}
