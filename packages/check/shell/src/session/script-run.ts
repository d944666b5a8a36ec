import type { ProgramResult } from "@leaderlab/check-held-nodes";
import type { PortMismatch, SimpleCommand } from "@leaderlab/check-model";
import type { ProgramRun } from "../machine/machine.ts";
import type { FileLookups } from "./file-lookups.ts";
import type { StartupResult } from "./startup-run.ts";

export interface ScriptRun extends ProgramResult {
  /** `waiting` means that it would keep running for as long as the node stays in its state. */
  readonly outcome: "ended" | "waiting";
  /** The virtual time that it ran. Infinity if it is waiting. */
  readonly durationMs: number;
  readonly programs: readonly ProgramRun[];
  /** The commands that ran, ordered by their most recent start. */
  readonly commands: ReadonlySet<SimpleCommand>;
  readonly queriedLnd: boolean;
  /** Unknown programs and servers whose exit code it tested, each with the command that called it. */
  readonly unknown: ReadonlyMap<string, SimpleCommand | undefined>;
  readonly unknownOutputs: ReadonlyMap<string, SimpleCommand | undefined>;
  readonly usedLncliOutput: boolean;
  readonly usesUnknownOutput: boolean;
  readonly missedPort?: PortMismatch | undefined;
  /** The files that it looked for and the virtual machine lacks. The real one may have them. */
  readonly missedFiles?: FileLookups;
  /** Only present for a run as an entrypoint. */
  readonly startup?: StartupResult;
}
