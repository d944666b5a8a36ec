import type { Outage } from "@leaderlab/cluster-core/state";
import { Fragment } from "preact";
import { formatPeriod } from "../../src/view/format-time.ts";
import { type TimelineLane, visibleItems } from "../../src/view/lanes.ts";
import type { StoryLine } from "../../src/view/story.ts";
import type { Player } from "../player/player.ts";
import { Label } from "../ui/label.tsx";
import { Lane, minWidth } from "./lane.tsx";
import type { Marker } from "./markers.tsx";
import { PaymentMarks } from "./payment-marks.tsx";
import {
  type Jump,
  type LanePosition,
  lanesTop,
  laneTop,
  type TimelineScale,
} from "./timeline-scale.ts";

/** The width of an action's marker. */
const markWidth = 10;
/** With more actions than this, their vertical lines would hide the lanes. */
const maxActionLines = 40;
/** The approximate width of a character. */
const characterWidth = 7.4;

interface RunLanesProps {
  readonly player: Player;
  readonly lanes: readonly TimelineLane[];
  readonly scale: TimelineScale;
  readonly markers: readonly Marker[] | undefined;
  readonly onJump: Jump;
}

/** A run's lanes, the user's actions and the incidents. */
export function RunLanes(props: RunLanesProps) {
  const { player, lanes, scale, markers, onJump } = props;
  const { x, bottom } = scale;
  const times = markers?.map(({ atMs }) => atMs) ?? player.actions.map(({ event }) => event.atMs);
  const lines = visibleItems(times, (atMs) => atMs, scale).map(
    (atMs) => `M${x(atMs)} 56V${bottom}`,
  );
  const payments = lanes.findIndex(({ kind }) => kind === "payments");
  const outages = visiblePeriods(player.outages, scale);
  return (
    <>
      <Incidents {...props} outages={outages} />
      <Future y={lanesTop - 6} scale={scale} />
      {lines.length <= maxActionLines && (
        <path d={lines.join("")} class={markers ? "deed faint" : "deed"} />
      )}
      {lanes.map((lane, row) => (
        <Lane
          key={row}
          lane={lane}
          y={laneTop(lanes, row)}
          scale={scale}
          outages={outages}
          onJump={onJump}
        />
      ))}
      {payments >= 0 && (
        <PaymentMarks
          payments={player.lanes.payments}
          y={laneTop(lanes, payments)}
          scale={scale}
          onJump={onJump}
        />
      )}
      {!markers && <ActionMarks actions={player.actions} scale={scale} onJump={onJump} />}
    </>
  );
}

/** Shades the time after the present. */
export function Future({ y, scale: { x, presentMs, toMs, bottom } }: LanePosition) {
  const width = Math.max(0, x(toMs) - x(presentMs));
  return <rect x={x(presentMs)} y={y} width={width} height={bottom - y} class="unknown" />;
}

/** Returns the periods that overlap the visible range and are far enough apart to distinguish. */
export function visiblePeriods<Period extends Pick<Outage, "fromMs" | "toMs">>(
  periods: readonly Period[],
  scale: TimelineScale,
): readonly Period[] {
  let drawnX = Number.NEGATIVE_INFINITY;
  return periods.filter(({ fromMs, toMs = scale.presentMs }) => {
    const isHidden =
      toMs < scale.fromMs || fromMs > scale.toMs || scale.x(toMs) < drawnX + minWidth;
    if (!isHidden) drawnX = scale.x(toMs);
    return !isHidden;
  });
}

/** Returns a function that places labels from left to right, and omits any that would overlap. */
function createLabelRow(y: number, style: string, { x, toMs }: TimelineScale) {
  let freeX = 0;
  return (middle: number, text: string) => {
    const halfWidth = (text.length * characterWidth) / 2;
    const centreX = Math.max(halfWidth, Math.min(middle, x(toMs) + 10 - halfWidth));
    if (centreX - halfWidth < freeX) return null;
    freeX = centreX + halfWidth + characterWidth;
    return <Label x={centreX} y={y} at="middle" class={style} text={text} />;
  };
}

/** Highlights periods with two leaders, and leaderless periods that no outage bar covers. */
function Incidents({
  player,
  outages,
  lanes,
  scale,
}: RunLanesProps & { outages: readonly Outage[] }) {
  const { x, bottom, presentMs } = scale;
  const top = lanes[0]?.kind === "invoices" ? laneTop(lanes, 1) - 5 : 32;
  const label = createLabelRow(25, "bad strong small", scale);
  const incidents = visiblePeriods(player.cast?.incidents ?? player.lanes.incidents, scale);
  const overlapCaption = player.safeguards?.fence ? "overlap (fenced):" : "split brain:";
  const gapCaption = player.isStandalone ? "not serving:" : "no leader:";
  return incidents.map((incident) => {
    const { window, fromMs, toMs = presentMs } = incident;
    const covers = (outage: Outage) => outage.fromMs < toMs && (outage.toMs ?? presentMs) >= toMs;
    if (window === "noLeader" && outages.some(covers)) return null;
    const width = Math.max(minWidth, x(toMs) - x(fromMs));
    const caption = window === "overlap" ? overlapCaption : gapCaption;
    const hasLabel = width > 40 || (window === "overlap" && toMs > fromMs);
    return (
      <Fragment key={`${window} ${fromMs}`}>
        <rect x={x(fromMs)} y={top} width={width} height={bottom - top} class="incident-ground" />
        <rect x={x(fromMs)} y={29} width={width} height={4} class="incident-bar" />
        {hasLabel &&
          label(x(fromMs) + width / 2, `${caption} ${formatPeriod(incident, presentMs)}`)}
      </Fragment>
    );
  });
}

/** A marker and a label for each action, above the ruler. */
export function ActionMarks(props: {
  actions: readonly StoryLine[];
  scale: TimelineScale;
  onJump: Jump;
}) {
  const { actions, scale, onJump } = props;
  const label = createLabelRow(8, "strong small", scale);
  let lastMarkX = Number.NEGATIVE_INFINITY;
  return visibleItems(actions, ({ event }) => event.atMs, scale).map(({ event, caption }) => {
    const centreX = scale.x(event.atMs);
    if (centreX - lastMarkX < markWidth) return null;
    lastMarkX = centreX;
    return (
      // biome-ignore lint/a11y/noStaticElementInteractions: The arrow keys reach the same time.
      <g key={event.seq} class="deed-mark" onClick={() => onJump(event.atMs)}>
        <title>{caption}</title>
        <path d={`M${centreX - markWidth / 2} 28h${markWidth}l-5 7z`} />
        {label(centreX, caption)}
      </g>
    );
  });
}
