import type { Lane, LaneSegment } from "../model/check-report.ts";

/** How a lane looks from a moment on. */
export interface LaneChange extends Pick<LaneSegment, "label" | "tone"> {
  readonly atMs: number;
}

/** Records how several things look over time. */
export class LaneRecorder {
  readonly #changes = new Map<string, LaneChange[]>();

  /** Adds a change; those of one lane come in order. */
  note(name: string, change: LaneChange): void {
    const changes = this.#changes.get(name) ?? [];
    this.#changes.set(name, changes);
    changes.push(change);
  }

  /** The lanes of a period, with times that count from its start. */
  lanes(fromMs: number, toMs: number): readonly Lane[] {
    return [...this.#changes].map(([name, changes]) => {
      return { name, segments: segmentsOf(changes, fromMs, toMs) };
    });
  }
}

/** Equal neighbours become one segment. */
function segmentsOf(
  changes: readonly LaneChange[],
  fromMs: number,
  toMs: number,
): readonly LaneSegment[] {
  const segments: LaneSegment[] = [];
  for (const [index, { atMs, label, tone }] of changes.entries()) {
    const begin = Math.round(Math.max(atMs, fromMs) - fromMs);
    const end = Math.round(Math.min(changes[index + 1]?.atMs ?? toMs, toMs) - fromMs);
    const last = segments.at(-1);
    if (end <= begin) continue;
    if (last?.label === label && last.tone === tone) {
      segments[segments.length - 1] = { ...last, toMs: end };
    } else segments.push({ fromMs: begin, toMs: end, label, tone });
  }
  return segments;
}
