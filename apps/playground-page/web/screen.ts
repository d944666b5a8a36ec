import type { PosedQuestion } from "../src/lessons/prompt.ts";

/** What an address opens: a run, a lesson, the list of lessons. The page shows one screen at a time. */
export interface Screen {
  /** Shown in the top bar: `Simulation`, `Live`, `Lessons`, a file's name. */
  readonly name: string;
  /** Becomes `data-screen` of the body, for the style sheets. */
  readonly layout: string;
  /** The part after `#` that "Copy link" copies; undefined hides that button. */
  readonly link?: string | undefined;
  /** What the screen asks, for saving it as a page. */
  readonly question?: PosedQuestion | undefined;
  /**
   * Loads what the screen shows; keys wait until then. `left` is aborted when another screen opens, and the screen must
   * not touch the player afterwards. Answers of the simulation that are still due by then never arrive.
   */
  open(left: AbortSignal): Promise<void>;
  /** Called after each change of the player, also while the screen loads. */
  draw(): void;
  /** Called with each frame. */
  tick?(): void;
  /** A letter or digit that the page itself does not use. */
  press?(key: string): void;
  /** Replaces what Play and Space do. */
  toggle?(): void;
}
