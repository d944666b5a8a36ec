import type { ScriptText } from "../scripts/script-text.ts";
import type { SourceError } from "./source-error.ts";
import type { SourceText } from "./source-text.ts";

/** A proxy's configuration in which includes are replaced with their files. Those that cannot be read stay. */
export interface ExpandedConfig {
  readonly main: ScriptText;
  readonly included: readonly ScriptText[];
  readonly joined: Pick<ScriptText, "text" | "position" | "edit">;
  /** Why `joined` is incomplete: a syntax error, a cycle or a limit. */
  readonly error?: SourceError;
}

/** A file, with what its project says about the files that it may include. */
export interface ProjectSource extends SourceText {
  /** How many levels its folder is below the checked one. Default: 0. */
  readonly depth?: number;
  /** Its includes, as the container that mounts it sees them. Default: they are looked up next to it. */
  readonly expanded?: ExpandedConfig | undefined;
}

/** Returns the position of a whole file, which may be embedded in another one. */
export const getFilePosition = (file: ScriptText) => file.position([0, file.text.length]);
