import type { Lane, LaneSegment } from "@leaderlab/check-model";

/** The label and colour of a lane from a point in time on. */
export interface LaneChange extends Pick<LaneSegment, "label" | "tone"> {
  readonly atMs: number;
}

/** Records the lanes of a swimlane chart. */
export class LaneRecorder {
  readonly #changes = new Map<string, LaneChange[]>();

  note(name: string, change: LaneChange): void {
    const changes = this.#changes.get(name) ?? [];
    this.#changes.set(name, changes);
    changes.push(change);
  }

  lanes(fromMs: number, toMs: number): readonly Lane[] {
    return [...this.#changes].map(([name, changes]) => ({
      name,
      segments: toSegments(changes, fromMs, toMs),
    }));
  }
}

function toSegments(
  changes: readonly LaneChange[],
  fromMs: number,
  toMs: number,
): readonly LaneSegment[] {
  const segments: LaneSegment[] = [];
  for (const [index, { atMs, label, tone }] of changes.entries()) {
    const start = Math.round(Math.max(atMs, fromMs) - fromMs);
    const end = Math.round(Math.min(changes[index + 1]?.atMs ?? toMs, toMs) - fromMs);
    const last = segments.at(-1);
    if (end <= start) continue;
    if (last?.label === label && last.tone === tone) {
      segments[segments.length - 1] = { ...last, toMs: end };
    } else segments.push({ fromMs: start, toMs: end, label, tone });
  }
  return segments;
}
