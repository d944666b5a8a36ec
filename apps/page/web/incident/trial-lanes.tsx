import { useMemo } from "preact/hooks";
import type { Trial } from "../../src/incident/analysis-progress.ts";
import { HatchPattern } from "../drawing/diagram-frame.tsx";
import { Lane } from "../timeline/lane.tsx";
import { Ruler } from "../timeline/ruler.tsx";
import { createScale, lanesTop, laneTop } from "../timeline/timeline-scale.ts";
import { Label } from "../ui/label.tsx";
import { useElementSize } from "../ui/use-size.ts";

interface TrialLanesProps {
  readonly incident: string;
  readonly before: Trial;
  /** The same trial with the suggested change, which is drawn below on the same scale. */
  readonly after: Trial | undefined;
}

/** The timeline of one trial. */
export function TrialLanes({ incident, before, after }: TrialLanesProps) {
  const [frame, size] = useElementSize<HTMLDivElement>();
  const width = size?.width;
  // Most progress updates change one line, and drawing this again would slow the simulation.
  const drawing = useMemo(
    () => width && <Drawing incident={incident} before={before} after={after} width={width} />,
    [incident, before, after, width],
  );
  return <div ref={frame}>{drawing}</div>;
}

function Drawing({ incident, before, after, width }: TrialLanesProps & { width: number }) {
  const trials = Object.entries<Trial>(after ? { before, after } : { invoices: before });
  const lengthMs =
    1.1 * Math.max(20_000, ...trials.map(([, { beginMs, settledMs }]) => settledMs - beginMs));
  const pitch = laneTop(before.lanes, before.lanes.length) - lanesTop + 14;
  const bottom = lanesTop + trials.length * pitch - 14;
  const scaleFor = ({ beginMs, endMs }: Trial) =>
    createScale(
      width,
      { fromMs: beginMs - Math.min(beginMs, 0.08 * lengthMs), toMs: beginMs + lengthMs },
      { presentMs: endMs, bottom },
    );
  const x = scaleFor(before).x(before.beginMs);
  return (
    <svg
      viewBox={`0 0 ${width} ${bottom}`}
      role="img"
      aria-label={`Timeline of one run: ${incident}`}
    >
      <HatchPattern />
      <Ruler scale={scaleFor(before)} anchorMs={before.beginMs} />
      {trials.flatMap(([name, trial], index) =>
        trial.lanes.map((lane, row) => (
          <Lane
            key={`${name} ${lane.name}`}
            lane={lane.kind === "invoices" ? { ...lane, name } : lane}
            y={laneTop(trial.lanes, row) + index * pitch}
            scale={scaleFor(trial)}
            outages={trial.outages}
          />
        )),
      )}
      <Label x={x - 6} y={16} class="strong small" text={incident} />
      <g class="deed-mark">
        <path d={`M${x - 5} 26h10l-5 7z`} />
      </g>
      <path d={`M${x} 56V${bottom}`} class="deed" />
    </svg>
  );
}
