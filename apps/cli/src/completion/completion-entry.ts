import type { Flags } from "../command-line/flag.ts";

/** The information that shell completion needs about a command. */
export interface CompletionEntry {
  readonly name: string;
  /** A one-sentence description. Undefined for the commands that control a running lab. */
  readonly summary: string | undefined;
  /** Undefined for commands that imitate another program's flags. */
  readonly flags: Flags | undefined;
}
