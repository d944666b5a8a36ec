import type { LaneSpan, TimelineLane } from "../view/lanes.ts";
import type { FailoverStory } from "./failover-story.ts";

/** Returns the short timeline's range: the recent past, or a failover, which stays in view. */
export function chooseStripTime(story: FailoverStory | undefined, atMs: number, ttlMs: number) {
  if (story === undefined) {
    const fromMs = Math.max(0, atMs - 10_000);
    return { fromMs, toMs: fromMs + 14_000 };
  }
  const [{ atMs: causeMs }, , takeover] = story.steps;
  const endMs = Math.max(takeover?.atMs ?? atMs, story.failure?.toMs ?? 0);
  const expectedMs = story.fault === "stop" ? 2000 : ttlMs + 1500;
  const lengthMs = Math.max(expectedMs, endMs - causeMs);
  return { fromMs: causeMs - 0.22 * lengthMs, toMs: causeMs + 1.4 * lengthMs };
}

/** Merges the nodes' lanes into one that says who led between two times. */
export function viewLeaderSpans(
  lanes: readonly TimelineLane[],
  startMs: number,
  endMs: number,
): readonly LaneSpan[] {
  const terms = lanes
    .filter(({ kind }) => kind === "node")
    .flatMap(({ name, spans }) =>
      spans
        .filter(
          ({ appearance, toMs = endMs }) =>
            toMs > startMs && ["leads", "keyless", "starting"].includes(appearance),
        )
        .map((span) => ({ ...span, name })),
    );
  const changes = terms
    .flatMap(({ fromMs, toMs = endMs }) => [fromMs, toMs])
    .filter((ms) => ms > startMs && ms < endMs);
  const merged: LaneSpan[] = [];
  for (const atMs of new Set([startMs, ...changes.sort((a, b) => a - b)])) {
    const current = terms.filter(({ fromMs, toMs = endMs }) => fromMs <= atMs && atMs < toMs);
    const look = describeLeaders(current);
    const last = merged.at(-1);
    if (last?.caption === look.caption && last.appearance === look.appearance) continue;
    if (last !== undefined) last.toMs = atMs;
    merged.push({ fromMs: atMs, toMs: undefined, ...look });
  }
  return merged;
}

function describeLeaders(
  terms: readonly (LaneSpan & { name: string })[],
): Pick<LaneSpan, "appearance" | "caption"> {
  const names = terms.filter(({ appearance }) => appearance !== "starting").map(({ name }) => name);
  const isUnsafe = names.length > 1 || terms.some(({ appearance }) => appearance === "keyless");
  if (names.length > 0)
    return { appearance: isUnsafe ? "keyless" : "leads", caption: names.join(" and ") };
  return terms[0]
    ? { appearance: "starting", caption: terms[0].caption }
    : { appearance: "minority", caption: "none" };
}

const badgeWidth = 28;

/**
 * Moves up to three badges apart so that no captions touch, and the last one ends by `maxX`. The second
 * caption goes before its badge if there is room, because the third step follows closely.
 */
export function placeBadges(wanted: readonly number[], captionWidth: number, maxX: number) {
  const [first = 0, second = first, third = second] = wanted;
  const pitch = captionWidth + badgeWidth;
  const lastX = maxX - captionWidth;
  const isCaptionBefore = Math.min(second, lastX - badgeWidth) - first >= 2 * captionWidth;
  const gap = isCaptionBefore ? badgeWidth : pitch;
  const secondX = Math.max(first + pitch, Math.min(second, lastX - gap));
  return [
    { x: first, isCaptionBefore: false },
    { x: secondX, isCaptionBefore },
    { x: Math.max(secondX + gap, Math.min(third, lastX)), isCaptionBefore: false },
  ].slice(0, wanted.length);
}
