import type { Word } from "../text/config-text.ts";
import type { Directive } from "../text/read-blocks.ts";

/** A Caddyfile directive with its optional block. Caddy's parser calls this a segment. */
export type CaddySegment = Directive;

/** A site: its addresses and directives. */
export interface CaddySite {
  readonly addresses: readonly Word[];
  readonly segments: readonly CaddySegment[];
  /** The imports of other files, also those in the snippets that it imports. Default: none. */
  readonly foreignImports?: readonly CaddySegment[];
  readonly from: number;
  /** The offset at which a new directive can be inserted. */
  readonly bodyFrom: number;
}
