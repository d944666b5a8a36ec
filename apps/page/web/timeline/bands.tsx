import type { ComparedRun } from "../../src/view/compared-lanes.ts";
import { formatPeriod } from "../../src/view/format-time.ts";
import { visibleItems } from "../../src/view/lanes.ts";
import type { StoryLine } from "../../src/view/story.ts";
import { HatchPattern } from "../drawing/diagram-frame.tsx";
import { findFitting } from "../drawing/fit-text.ts";
import { Label } from "../ui/label.tsx";
import { Lane, minWidth } from "./lane.tsx";
import { ActionMarks, visiblePeriods } from "./run-lanes.tsx";
import {
  type Jump,
  type LanePosition,
  lanesTop,
  laneTop,
  rulerHeight,
  type TimelineScale,
} from "./timeline-scale.ts";

const headingHeight = 30;
const headingGap = 8;
/** The approximate width of a character. */
const characterWidth = 7;

function bandHeight({ lanes }: ComparedRun): number {
  return headingHeight + headingGap + laneTop(lanes, lanes.length) - lanesTop;
}

/** Returns the bottom of the last band. */
export function bandsHeight(runs: readonly ComparedRun[]): number {
  return runs.reduce((y, run) => y + bandHeight(run), rulerHeight);
}

interface BandsProps {
  readonly runs: readonly ComparedRun[];
  /** The faults, which are marked above the ruler. */
  readonly actions: readonly StoryLine[];
  readonly scale: TimelineScale;
  readonly onJump: Jump;
}

/** Several runs that share a ruler. Each gets a band with a heading and its own lanes. */
export function Bands({ runs, actions, scale, onJump }: BandsProps) {
  const lines = visibleItems(actions, ({ event }) => event.atMs, scale).map(
    ({ event }) => `M${scale.x(event.atMs)} 56V${scale.bottom}`,
  );
  return (
    <>
      <HatchPattern />
      <path d={lines.join("")} class="deed" />
      {runs.map((run, index) => (
        <Band
          key={run.title}
          run={run}
          y={bandsHeight(runs.slice(0, index))}
          scale={{ ...scale, presentMs: run.endMs }}
          onJump={onJump}
        />
      ))}
      <g transform="translate(0 4)">
        <ActionMarks actions={actions} scale={scale} onJump={onJump} />
      </g>
    </>
  );
}

function Band({ run, y, scale, onJump }: LanePosition & { run: ComparedRun; onJump: Jump }) {
  const { x, fromMs, toMs } = scale;
  const { lanes, outages, exits } = run;
  const laneY = (row: number) => y + headingHeight + headingGap + laneTop(lanes, row) - lanesTop;
  return (
    <g data-run={run.title}>
      <BandHeading run={run} y={y} scale={scale} />
      {lanes.map((lane, row) => (
        <Lane
          key={lane.name}
          lane={lane}
          y={laneY(row)}
          scale={scale}
          outages={outages}
          onJump={onJump}
        />
      ))}
      {exits.map(({ node, atMs, caption }) => {
        const row = lanes.findIndex(({ name }) => name === node);
        const isInView = row >= 0 && atMs >= fromMs;
        const text =
          isInView &&
          findFitting([caption, caption.replace(/,.*/, "")], (x(toMs) - x(atMs)) / characterWidth);
        return (
          text && (
            <Label
              key={`${node} ${atMs}`}
              x={x(atMs) + 12}
              y={laneY(row) + 15}
              class="quiet small"
              text={text}
            />
          )
        );
      })}
    </g>
  );
}

/** A band's title and its periods of split brain. */
function BandHeading({ run, y, scale }: LanePosition & { run: ComparedRun }) {
  const { x, toMs: edgeMs, presentMs } = scale;
  const overlaps = visiblePeriods(run.overlaps, scale);
  const [longest] = overlaps
    .map(({ fromMs, toMs }) => ({ fromMs, toMs, durationMs: (toMs ?? presentMs) - fromMs }))
    .sort((a, b) => b.durationMs - a.durationMs);
  const caption = longest && `split brain: ${formatPeriod(longest, presentMs)}`;
  const titleWidth = 12 + run.title.length * 8.5;
  const maxX = x(edgeMs) - (caption?.length ?? 0) * characterWidth;
  const captionX = Math.max(titleWidth, Math.min(x(longest?.fromMs ?? edgeMs), maxX));
  const hasRoom = titleWidth + run.subtitle.length * 6 < captionX;
  return (
    <>
      <rect y={y} width={x(edgeMs) + 12} height={headingHeight} rx={4} class="band" />
      <text x={6} y={y + 19} class="strong">
        {run.title}
        {hasRoom && (
          <tspan dx={10} class="band-subtitle">
            {run.subtitle}
          </tspan>
        )}
      </text>
      {overlaps.map(({ fromMs, toMs = presentMs }) => {
        const width = Math.max(minWidth, x(toMs) - x(fromMs));
        return (
          <rect
            key={fromMs}
            x={x(fromMs)}
            y={y + 23}
            width={width}
            height={4}
            class="incident-bar"
          />
        );
      })}
      {caption && <Label x={captionX} y={y + 17} class="bad strong small" text={caption} />}
    </>
  );
}
