import type { ScriptText } from "./script-text.ts";
import type { SourceError } from "./source-error.ts";
import type { SourceText } from "./source-text.ts";

/** A proxy's configuration with its includes inlined. Those that cannot be read are left in place. */
export interface ExpandedConfig {
  readonly main: ScriptText;
  readonly included: readonly ScriptText[];
  readonly joined: Pick<ScriptText, "text" | "position" | "edit">;
  /** Why `joined` is incomplete: a syntax error, a cycle or a limit. */
  readonly error?: SourceError;
}

/** A file, with the information that is needed to resolve its includes. */
export interface ProjectSource extends SourceText {
  /** How many levels its folder is below the checked one. Default: 0. */
  readonly depth?: number;
  /** Its includes, resolved in the container that mounts it. Default: they are looked up next to it. */
  readonly expanded?: ExpandedConfig | undefined;
}

/** Returns the position of a whole file, which may be embedded in another one. */
export const getFilePosition = (file: ScriptText) => file.position([0, file.text.length]);
