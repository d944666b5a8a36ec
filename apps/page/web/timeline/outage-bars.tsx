import type { Outage } from "@leaderlab/cluster-core/state";
import { formatDuration, formatPeriod, formatTime } from "../../src/view/format-time.ts";
import type { LaneSpan } from "../../src/view/lanes.ts";
import { findFitting } from "../drawing/fit-text.ts";
import { Button } from "../ui/button.tsx";
import { Label } from "../ui/label.tsx";
import type { Jump, LanePosition } from "./timeline-scale.ts";

/** The approximate width of a character on a bar, in a wide font. */
const characterWidth = 8.3;
/** How many of the latest outages get a tab stop. The arrow keys reach the others. */
const maxListedOutages = 3;

interface OutageBarsProps extends LanePosition {
  readonly outages: readonly Outage[];
  /** The periods that were not measured, whose own captions a label must not cover. */
  readonly gaps: readonly LaneSpan[];
  readonly onJump: Jump | undefined;
}

/** The outage bars on the invoices lane. Clicking one jumps to its first failed invoice. */
export function OutageBars({ outages, gaps, y, scale, onJump }: OutageBarsProps) {
  const { x, presentMs, toMs: edgeMs } = scale;
  return outages.map((outage, index) => {
    const { fromMs, failedMs, toMs = presentMs } = outage;
    const duration = formatPeriod(outage, presentMs);
    const labels = [`downtime: ${duration}`, duration];
    const fitBetween = (startMs: number, endMs: number) =>
      findFitting(labels, (x(endMs) - x(startMs) - 12) / characterWidth);
    const inner = fitBetween(failedMs, toMs);
    // Do not put a label beside the last of several adjacent bars, because its duration would seem
    // to cover all of them.
    const isStandalone = outages[index - 1]?.toMs !== fromMs;
    const nextGapMs = gaps.find((gap) => gap.fromMs >= toMs)?.fromMs ?? edgeMs;
    const freeUntilMs = Math.min(nextGapMs, outages[index + 1]?.fromMs ?? edgeMs);
    const outer = !inner && isStandalone && fitBetween(toMs, freeUntilMs);
    return (
      // biome-ignore lint/a11y/noStaticElementInteractions: The arrow keys reach the same time.
      <g key={failedMs} class="outage" onClick={() => onJump?.(failedMs)}>
        <title>{labels[0]}</title>
        <rect x={x(fromMs)} y={y} width={Math.max(3, x(toMs) - x(fromMs))} height={30} rx={4} />
        {inner && <Label x={x(failedMs) + 8} y={y + 20} class="on" text={inner} />}
        {outer && <Label x={x(toMs) + 8} y={y + 20} class="bad" text={outer} />}
      </g>
    );
  });
}

/** The outages as hidden buttons for keyboard and screen reader users. */
export function OutageButtons({ outages, onJump }: { outages: readonly Outage[]; onJump: Jump }) {
  return outages.slice(-maxListedOutages).map(({ fromMs, failedMs, toMs }) => {
    const duration = toMs === undefined ? "since" : `for ${formatDuration(toMs - fromMs)}, from`;
    return (
      <Button key={failedMs} class="unseen" onClick={() => onJump(failedMs)}>
        Downtime {duration} {formatTime(fromMs, undefined)}. Go to the first failed invoice
      </Button>
    );
  });
}
