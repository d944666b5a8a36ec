import type { ComponentChildren } from "preact";
import { compareFigures, formatFigure, type Harm, type HarmFigure } from "../../src/view/harm.ts";

type Pair<Item> = readonly [Item, Item];

interface HarmBarsProps {
  readonly title?: string | undefined;
  /** A short name for each of the two runs or settings. */
  readonly labels: Pair<string>;
  readonly harms: Pair<Harm>;
  /** The headings of the downtime and of the split brain. */
  readonly headings?: Pair<string>;
  /** Remarks on the figures. */
  readonly children?: ComponentChildren;
}

/** The shortest time that fills a bar, so that a harmless blip never looks like an outage. */
const minScaleMs = 10_000;

/** Compares the downtime and the split brain of two runs or settings, with all bars on one scale. */
export function HarmBars({ title, labels, harms, headings, children }: HarmBarsProps) {
  const [before, after] = harms;
  const lengths = harms.flatMap(({ downtime, splitBrain }) => [downtime.ms, splitBrain.ms]);
  const shared = { labels, scaleMs: Math.max(minScaleMs, ...lengths.filter(Number.isFinite)) };
  return (
    <figure class="harm">
      {title && <figcaption>{title}</figcaption>}
      <div class="harm-pairs">
        <BarPair
          {...shared}
          heading={headings?.[0] ?? (after.lacksClient ? "Time without a leader" : "Downtime")}
          figures={[before.downtime, after.downtime]}
          change={compareFigures(before.downtime, after.downtime)}
        />
        <BarPair
          {...shared}
          heading={headings?.[1] ?? "Split brain"}
          figures={[before.splitBrain, after.splitBrain]}
          change={compareSplitBrains(before, after)}
          suffixes={harms.map((harm) =>
            harm.isFenced && harm.splitBrain.ms > 0 ? " (fenced)" : "",
          )}
        />
      </div>
      {harms.some(({ downtime, lacksClient }) => downtime.isSum && !lacksClient) && (
        <small>“In all” also counts times in which only some requests failed.</small>
      )}
      {children}
    </figure>
  );
}

/** Ranks a fenced split brain above an unfenced one of any length, because the fence rejects its writes. */
function compareSplitBrains(before: Harm, after: Harm) {
  const isFenceChanged = !before.isFenced !== !after.isFenced;
  if (isFenceChanged && before.splitBrain.ms > 0 && after.splitBrain.ms > 0)
    return after.isFenced ? "better" : "worse";
  return compareFigures(before.splitBrain, after.splitBrain);
}

interface BarPairProps {
  readonly heading: string;
  readonly labels: Pair<string>;
  readonly figures: Pair<HarmFigure>;
  readonly change: ReturnType<typeof compareFigures>;
  readonly suffixes?: readonly string[];
  readonly scaleMs: number;
}

function BarPair({ heading, labels, figures, change, suffixes = [], scaleMs }: BarPairProps) {
  const texts = figures.map((figure, index) => formatFigure(figure) + (suffixes[index] ?? ""));
  return (
    <div class="harm-pair" data-change={change}>
      <div class="harm-figures">
        <b>{heading}:</b>{" "}
        <span>
          <span>{texts[0]} →</span> <strong>{texts[1]}</strong>
        </span>
      </div>
      {figures.some(({ ms }) => ms > 0) &&
        figures.map(({ ms, bound }, index) => (
          <div
            key={index}
            class="harm-row"
            role="img"
            aria-label={`${labels[index]}: ${texts[index]}`}
          >
            {labels[index]}
            <span class="harm-track">
              {ms > 0 && (
                <span
                  data-unfinished={bound === "lower" || ms > scaleMs}
                  style={{ width: `${100 * Math.min(1, ms / scaleMs)}%` }}
                />
              )}
            </span>
          </div>
        ))}
      {figures.some(({ bound }) => bound === "lower") && (
        <small>“At least”: it had not ended when the run did.</small>
      )}
    </div>
  );
}
