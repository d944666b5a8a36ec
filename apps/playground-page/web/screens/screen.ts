import type { ComparisonReport } from "@leaderlab/cluster/comparison";
import type { QuestionWithRun } from "../../src/lessons/prompt.ts";
import type { RaceReport } from "../../src/scene/race-report.ts";

/** A top-level view such as a run, a lesson or the lesson list. The page shows one at a time. */
export interface Screen {
  /** The name in the top bar: `Simulation`, `Live`, `Lessons` or a file name. */
  readonly name: string;
  /** The body's `data-screen` attribute, which the style sheets use. */
  readonly layout: string;
  /** Whether nothing on it moves, so that the page can stop requesting frames. Default: false. */
  readonly isStill?: boolean;
  /** The URL fragment for "Copy link". Undefined hides that button. */
  readonly link?: string | undefined;
  /** The screen's question, for saving it as a page. */
  readonly question?: QuestionWithRun | undefined;
  /** The report of a replayed race, which is saved along with its events. */
  readonly race?: RaceReport | undefined;
  /** A comparison of a real run with its prediction, which is saved instead of the events. */
  readonly comparison?: ComparisonReport | undefined;
  /**
   * Loads the screen's content, while key presses are buffered. `abortSignal` aborts when another
   * screen opens. The screen must not touch the player after that, and its pending worker requests
   * never settle.
   */
  open(abortSignal: AbortSignal): Promise<void>;
  /** Called after every change to the player, even while the screen is loading. */
  draw(): void;
  /** Called on every frame. */
  tick?(): void;
  /** Handles a letter or digit that has no global shortcut. */
  press?(key: string): void;
  /** Overrides the Play button and the Space key. */
  toggle?(): void;
  /** Handles the previous and next buttons and their keys. Returns false to step between events. */
  stepBy?(direction: 1 | -1): boolean;
}
