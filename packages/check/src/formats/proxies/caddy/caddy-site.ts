import type { Word } from "../text/config-text.ts";
import type { Directive } from "../text/read-blocks.ts";

/** A line of words, and the block that it may open. */
export type CaddySegment = Directive;

/** A site: its addresses and directives. */
export interface CaddySite {
  readonly addresses: readonly Word[];
  readonly segments: readonly CaddySegment[];
  readonly from: number;
  /** Where another directive can be inserted. */
  readonly bodyFrom: number;
}
