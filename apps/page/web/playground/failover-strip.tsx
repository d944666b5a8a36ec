import type { Outage } from "@leaderlab/cluster-core/state";
import { type FailoverStory, listFailureCaptions } from "../../src/playground/failover-story.ts";
import {
  chooseStripTime,
  placeBadges,
  viewLeaderSpans,
} from "../../src/playground/strip-layout.ts";
import { HatchPattern } from "../drawing/diagram-frame.tsx";
import { findFitting } from "../drawing/fit-text.ts";
import { StepBadge } from "../drawing/icons.tsx";
import type { Player } from "../player/player.ts";
import { LaneMarks, Spans } from "../timeline/lane.tsx";
import { Future, visiblePeriods } from "../timeline/run-lanes.tsx";
import { createScale, type LanePosition } from "../timeline/timeline-scale.ts";
import { classes } from "../ui/classes.ts";
import { Label } from "../ui/label.tsx";
import { useElementSize } from "../ui/use-size.ts";

/** Below this width the steps' captions are listed under the lanes. */
const minWideWidth = 950;
/** The room of the note in the top left corner, in a wide font, and of the links in the top right one. */
const noteWidth = 500;
const linksWidth = 200;
const laneGap = 28;

interface FailoverStripProps {
  readonly player: Player;
  readonly story: FailoverStory | undefined;
  readonly ttlMs: number;
}

/** The short timeline: who led, which invoices succeeded, and the steps of the latest failover. */
export function FailoverStrip({ player, story, ttlMs }: FailoverStripProps) {
  const { cursorMs, lanes } = player;
  const [svg, size] = useElementSize<SVGSVGElement>();
  const width = size?.width ?? minWideWidth;
  const isWide = width >= minWideWidth;
  const top = isWide ? 56 : 36;
  const bottom = top + laneGap + 20;
  const scale = createScale(width, chooseStripTime(story, cursorMs, ttlMs), {
    presentMs: cursorMs,
    bottom,
  });
  const invoices = lanes.all.find(({ kind }) => kind === "invoices");
  const marks =
    invoices?.marks.filter(({ atMs }) => atMs >= scale.fromMs && atMs <= cursorMs) ?? [];
  const nowX = scale.x(cursorMs);
  const isUnderNote = isWide && nowX < noteWidth;
  const nowLabel = !story && !isUnderNote && (player.isPast ? "then" : "now");
  return (
    <section
      class={classes("timeline strip", isWide && "is-wide")}
      aria-label="Timeline"
      tabIndex={-1}
    >
      <svg
        ref={svg}
        data-part="timeline"
        viewBox={`0 0 ${width} ${bottom + 2}`}
        height={bottom + 2}
        aria-hidden="true"
      >
        <HatchPattern />
        <Future y={top} scale={scale} />
        <Label x={2} y={top + 15} class="strong" text="leader" />
        <Spans spans={viewLeaderSpans(lanes.all, scale.fromMs, cursorMs)} y={top} scale={scale} />
        <Label x={2} y={top + laneGap + 15} class="strong" text="invoices" />
        {invoices && <Spans spans={invoices.spans} y={top + laneGap} scale={scale} />}
        {invoices && <LaneMarks lane={{ ...invoices, marks }} y={top + laneGap} scale={scale} />}
        <Failures outages={player.outages} story={story} y={top + laneGap} scale={scale} />
        {cursorMs < scale.toMs && <path d={`M${nowX} ${top - 6}V${bottom}`} class="cause" />}
        {story && <Steps story={story} isWide={isWide} y={top} scale={scale} />}
        {nowLabel && <Label x={nowX} y={top - 12} at="middle" class="quiet" text={nowLabel} />}
      </svg>
      {story ? <StepList story={story} isHidden={isWide} /> : <Note player={player} />}
    </section>
  );
}

/** The steps as text, for a phone and for screen readers. */
function StepList({ story, isHidden }: { story: FailoverStory; isHidden: boolean }) {
  return (
    <ol class={isHidden ? "unseen" : "strip-steps"} aria-label="What happened">
      {story.steps.map(({ number, title, detail }) => (
        <li key={number} data-step={number}>
          <b>{title}</b> {detail}
        </li>
      ))}
    </ol>
  );
}

/** Names the last action while there is no failover to tell. */
function Note({ player: { story, actions, outages, cursorMs } }: { player: Player }) {
  const last =
    actions.length > 0 &&
    story.findLast(({ isAction, event }) => isAction && event.atMs <= cursorMs);
  const calm = outages.length > 0 ? "Some invoices have failed" : "Nothing has failed yet";
  return (
    <p class="strip-note">
      <b>{last ? last.caption : calm}.</b> Each tick is a successful dry run of an invoice.
    </p>
  );
}

/** The bars of downtime. That of the story has the headline's figure. */
function Failures({
  outages,
  story,
  y,
  scale,
}: LanePosition & { outages: readonly Outage[]; story: FailoverStory | undefined }) {
  const { x, presentMs } = scale;
  return visiblePeriods(outages, scale).map(({ fromMs, failedMs, toMs = presentMs }) => {
    const told = story?.failure?.failedMs === failedMs ? story : undefined;
    const startX = x(fromMs);
    const width = x(Math.min(toMs, presentMs)) - startX - 3;
    const text = findFitting(told ? listFailureCaptions(told) : ["downtime"], (width - 12) / 6.8);
    return (
      width > 0 && (
        <g key={failedMs} class="failure">
          <rect x={startX} y={y} width={width} height={20} rx={3} />
          {text && <Label x={startX + 8} y={y + 15} class="on strong small" text={text} />}
        </g>
      )
    );
  });
}

function Steps({
  story,
  isWide,
  y,
  scale,
}: LanePosition & { story: FailoverStory; isWide: boolean }) {
  const times = story.steps.map(({ atMs }) => scale.x(atMs));
  const badges = placeBadges(
    times,
    isWide ? 166 : 0,
    scale.x(scale.toMs) - (isWide ? linksWidth : 0),
  );
  return story.steps.map(({ number, atMs, title, detail }, index) => {
    const { x = 0, isCaptionBefore } = badges[index] ?? {};
    const caption = isCaptionBefore ? ({ x: x - 20, at: "end" } as const) : { x: x + 20 };
    return (
      <g key={number}>
        <path d={`M${x} 14V${y - 13 + 3 * number}H${scale.x(atMs)}V${y + 20}`} class="step-line" />
        <StepBadge x={x} y={14} number={number} />
        {isWide && <Label {...caption} y={19} class="strong step-title" text={title} />}
        {isWide && <Label {...caption} y={38} class="quiet" text={detail} />}
      </g>
    );
  });
}
