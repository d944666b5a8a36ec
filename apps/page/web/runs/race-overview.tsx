import type { TargetedPointerEvent } from "preact";
import type { RaceReport } from "../../src/scene/race-report.ts";
import { type LaneSpan, visibleSpans } from "../../src/view/lanes.ts";
import type { Playback } from "../timeline/use-playback.ts";
import { panTime } from "../timeline/visible-time.ts";

const width = 1000;

/**
 * The whole race as one strip: blue where a copy works, orange at a finding, and a frame around the
 * visible range, which can be dragged.
 */
export function RaceOverview({ playback, report }: { playback: Playback; report: RaceReport }) {
  const { player, time } = playback;
  const { visibleLanes, knownMs } = player;
  const msPerPixel = Math.max(1, knownMs) / width;
  const toPath = (periods: readonly Pick<LaneSpan, "fromMs" | "toMs">[], y = 5) =>
    periods
      .map(({ fromMs, toMs = knownMs }) => {
        const x = Math.max(0, fromMs) / msPerPixel;
        return `M${x} ${y}H${Math.max(x + 2, Math.min(knownMs, toMs) / msPerPixel)}V${22 - y}H${x}z`;
      })
      .join("");
  const work = visibleLanes
    .flatMap(({ spans }) => visibleSpans(spans, { fromMs: 0, toMs: knownMs, msPerPixel }))
    .filter(({ appearance }) => appearance === "leads");
  const drag = ({ clientX, buttons, currentTarget }: TargetedPointerEvent<SVGSVGElement>) => {
    if (buttons === 0) return;
    const box = currentTarget.getBoundingClientRect();
    const atMs = ((clientX - box.left) / box.width) * knownMs;
    playback.setUserTime(panTime(time, atMs - (time.fromMs + time.toMs) / 2));
    player.jump(atMs);
  };
  return (
    <div class="overview" aria-hidden="true">
      Whole run
      <svg
        aria-hidden="true"
        viewBox={`0 0 ${width} 22`}
        preserveAspectRatio="none"
        onPointerDown={drag}
        onPointerMove={drag}
      >
        <path d={toPath([{ fromMs: 0, toMs: knownMs }])} class="bar" />
        <path d={toPath(work)} class="bar first" />
        <path d={toPath(report.findings)} class="bar left bad" />
        <path d={toPath([time], 1)} class="frame" />
      </svg>
    </div>
  );
}
