import type { Outage } from "@leaderlab/cluster-core/state";
import type { LessonLane } from "../../src/mechanism/drawing/lesson-lanes.ts";
import {
  type LaneSpan,
  listOwnOutages,
  shortCaptions,
  type TimelineLane,
  visibleItems,
  visibleSpans,
  withOutages,
} from "../../src/view/lanes.ts";
import { findFitting } from "../drawing/fit-text.ts";
import { Label } from "../ui/label.tsx";
import { CountdownGraph, LeaderChecks } from "./mechanism-lanes.tsx";
import { OutageBars } from "./outage-bars.tsx";
import type { Jump, LanePosition } from "./timeline-scale.ts";

/** The minimum width of anything that must stay visible. */
export const minWidth = 2.5;
/**
 * In a lane with many spans, spans narrower than this lose their caption and border, and are merged
 * into one path per appearance.
 */
const thinWidth = 12;
const minSpansToMerge = 60;

interface LaneProps extends LanePosition {
  readonly lane: LessonLane;
  readonly outages: readonly Outage[];
  readonly onJump?: Jump;
}

/** One lane and its name. */
export function Lane({ lane, y, scale, outages, onJump }: LaneProps) {
  const { name, countdown } = lane;
  if (countdown !== undefined)
    return (
      <>
        <Label x={14} y={y + 22} class="quiet" text={name} />
        <CountdownGraph name={name} countdown={countdown} y={y} height={34} scale={scale} />
      </>
    );
  if (lane.kind === "invoices") {
    return (
      <>
        <LaneName lane={lane} y={y + 5} scale={scale} />
        <path d={`M0 ${y + 35}H${scale.x(scale.toMs)}`} class="grid" />
        <g data-lane={name}>
          <Spans spans={lane.spans} y={y + 5} scale={scale} />
          <LaneMarks lane={lane} y={y + 5} scale={scale} />
          <OutageBars outages={outages} gaps={lane.spans} y={y} scale={scale} onJump={onJump} />
        </g>
      </>
    );
  }
  const spans = withOutages(visibleSpans(lane.spans, scale), listOwnOutages(lane, outages));
  return (
    <>
      <LaneName lane={lane} y={y} scale={scale} />
      <g data-lane={name}>
        <Spans spans={spans} y={y} scale={scale} />
      </g>
      <LaneMarks lane={lane} y={y} scale={scale} />
      <LeaderChecks lane={lane} y={y} scale={scale} />
    </>
  );
}

/** A lane's periods. A standby is a thin line, and anything else a bar. */
export function Spans({ spans, y, scale }: LanePosition & { spans: readonly LaneSpan[] }) {
  const { x, toMs, presentMs } = scale;
  const visible = visibleSpans(spans, scale);
  const merged = new Map<LaneSpan["appearance"], string>();
  const separate = visible.flatMap(
    ({ appearance, caption, fromMs, toMs: spanEndMs = presentMs }) => {
      const endMs = Math.min(presentMs, spanEndMs, toMs);
      if (endMs < scale.fromMs || appearance === "dead") return [];
      const startX = x(fromMs);
      const width = Math.max(minWidth, x(endMs) - startX);
      const isLine = ["waits", "runs", "stranded"].includes(appearance);
      if (visible.length >= minSpansToMerge && width < thinWidth) {
        const shape = `M${startX} ${isLine ? y + 9 : y}h${width}v${isLine ? 2 : 20}h${-width}z`;
        merged.set(appearance, (merged.get(appearance) ?? "") + shape);
        return [];
      }
      const text = findFitting([caption, ...(shortCaptions[caption] ?? [])], (width - 14) / 6.6);
      return (
        <g key={`${fromMs} ${appearance}`} class={`span ${appearance}`}>
          {isLine ? (
            <path d={`M${startX} ${y + 10}h${width}`} />
          ) : (
            <rect x={startX} y={y} width={width} height={20} rx={3} />
          )}
          {text && <Label x={startX + 8} y={y + 15} class="small span-words" text={text} />}
        </g>
      );
    },
  );
  return (
    <>
      {separate}
      {[...merged].map(([appearance, d]) => (
        <path key={appearance} d={d} class={`thin ${appearance}`} />
      ))}
    </>
  );
}

function LaneName({ lane: { name, kind }, y, scale }: LanePosition & { lane: TimelineLane }) {
  const isName = kind === "node" || kind === "client";
  const isMain = kind === "invoices" || kind === "payments" || kind === "calls";
  const maxCharacters = Math.floor(scale.x(scale.fromMs) / (isName ? 8 : 7));
  const style = isName ? "mono strong" : isMain ? "strong" : "quiet";
  // Names tend to differ at their end, so a long one loses its middle.
  const text =
    name.length > maxCharacters ? `${name.slice(0, maxCharacters - 5)}…${name.slice(-4)}` : name;
  return <Label x={2} y={y + 15} class={style} text={text} />;
}

/** A lane's marks: a tick for each success, and a cross for each failure or exit. */
export function LaneMarks({ lane, y, scale }: LanePosition & { lane: TimelineLane }) {
  let [ticks, crosses] = ["", ""];
  // Among an app's calls, a success must not hide a failure next to it.
  const groups =
    lane.kind === "calls"
      ? Map.groupBy(lane.marks, (mark) => mark.isSuccess).values()
      : [lane.marks];
  const visible = [...groups].flatMap((marks) => visibleItems(marks, (mark) => mark.atMs, scale));
  for (const { atMs, isSuccess } of visible) {
    if (isSuccess) ticks += `M${scale.x(atMs)} ${y + 5}v10`;
    else crosses += `M${scale.x(atMs) - 4.5} ${y + 5.5}l9 9m0-9l-9 9`;
  }
  return (
    <>
      {ticks && <path d={ticks} class="mark good" />}
      {crosses && <path d={crosses} class="mark ended" />}
    </>
  );
}
