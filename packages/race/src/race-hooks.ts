import type { Clock } from "@leaderlab/clock";
import type { Moment } from "./evidence/moments.ts";
import type { PlayedFault } from "./faults/race-fault.ts";
import type { Stage } from "./open-stage.ts";

/** Who hears of a race while it runs. */
export interface RaceHooks {
  readonly clock?: Clock;
  /** Ends the race early; its result is what it showed until then. */
  readonly signal?: AbortSignal;
  /** Once somebody works. */
  onWork?(ttlMs: number | undefined): void;
  onFault?(fault: PlayedFault): void;
  /** When a moment is noticed, which may still last; returning false ends the race. */
  onMoment?(moment: Moment): boolean | undefined;
  onLine?(copy: string, line: string): void;
  /** Called when etcd runs, before the first copy starts. */
  onStage?(stage: Stage): void;
}
