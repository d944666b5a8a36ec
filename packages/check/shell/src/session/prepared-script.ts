import type { ListeningPorts, SimpleCommand } from "@leaderlab/check-model";
import type { ScriptNode, StatementNode } from "../machine/just-bash.ts";
import type { CommandUse, ScriptTarget } from "../machine/machine.ts";
import type { StartupOptions } from "./startup-run.ts";

export interface ScriptRunOptions {
  readonly node: ScriptTarget;
  /** Number of spaces after a colon in lncli's output. Default: 2. */
  readonly spaces?: 1 | 2;
  /** Whether unknown programs succeed. Default: true. */
  readonly unknownProgramsSucceed?: boolean;
  readonly listening?: ListeningPorts | undefined;
  /** Whether jq is 1.6, which exits with 0 on empty input even with `-e`. Default: false. */
  readonly hasOldJq?: boolean | undefined;
  readonly startup?: StartupOptions;
}

/** A command of a script, and what the script does with its result. */
export interface StartedCommand {
  readonly command: SimpleCommand;
  readonly use: CommandUse;
}

/** What a shell needs to run a script. */
export interface PreparedScript {
  readonly text: string;
  readonly env: ReadonlyMap<string, string>;
  readonly comparesExternalVariable: boolean;
  /** Its top-level functions, which background jobs can call too. */
  readonly functions: readonly StatementNode[];
  readonly jobs: readonly StatementNode[];
  readonly script: ScriptNode;
}
