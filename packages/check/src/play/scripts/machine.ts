import type { SimpleCommand } from "../../model/scripts/syntax.ts";
import type { PlayedNode, ProgramEnd } from "../lab/played-node.ts";
import { LabTime } from "./lab-time.ts";

/** The node that a script runs against. In the shell's worker thread, even `connects` has to wait for an answer. */
export interface ScriptTarget extends Omit<PlayedNode, "connects"> {
  connects(port: number): boolean | Promise<boolean>;
}

/** What a script does with a command's result. */
export interface CommandUse {
  /** Its exit code decides something, or is that of the script. */
  readonly isTested: boolean;
  /** Another command, a variable or an argument gets its output. */
  readonly isRead: boolean;
}

/** A program that a script called. */
export interface ProgramRun {
  readonly name: string;
  readonly args: readonly string[];
  /** Since the script's start, in the lab's time. */
  readonly atMs: number;
  readonly exitCode: number;
  /** Where the script calls it; undefined when that is in another text than the script's own. */
  readonly command: SimpleCommand | undefined;
}

/** What a script's machine is. */
export interface MachineOptions {
  readonly node: ScriptTarget;
  /** Spaces after a colon in lncli's output. */
  readonly spaces: 1 | 2;
  /** Whether programs that are not known succeed. */
  readonly unknownSucceeds: boolean;
  /** Whether the script's own text speaks of lnd, so that a bare port is lnd's. */
  readonly isAboutLnd: boolean;
}

/** The machine on which a script is played: its lnd, its time, and what is not known about it. */
export class Machine {
  readonly node: ScriptTarget;
  readonly spaces: 1 | 2;
  readonly isAboutLnd: boolean;
  /** Another one while a background job runs. */
  time = new LabTime();
  /** When the last background job ends, in the script's own time; infinite for one that waits. */
  jobsEndMs = 0;
  /** Whether anything has asked lnd. */
  asksLnd = false;
  /** Whether anything has used what lncli printed. */
  readsLncli = false;
  /** Programs and servers whose result is not known and matters, with where they are called. */
  readonly unknown = new Map<string, SimpleCommand | undefined>();
  /** The same for those whose output the script has used. */
  readonly unknownOutputs = new Map<string, SimpleCommand | undefined>();
  /** What stands for outputs that are not known. */
  readonly guessed = new Set<string>();
  /** The command of the script's text that runs. */
  command: SimpleCommand | undefined;
  /** What the script does with its result. */
  use: CommandUse = { isTested: true, isRead: false };
  /** By how much sleeps are longer, for a script that waits for a time. */
  pace = 1;
  /** Whether the program that ran last has read the time. */
  hasReadClock = false;
  readonly #unknownSucceeds: boolean;

  constructor(options: MachineOptions) {
    this.node = options.node;
    this.spaces = options.spaces;
    this.isAboutLnd = options.isAboutLnd;
    this.#unknownSucceeds = options.unknownSucceeds;
  }

  /** The end of a program that is not known. */
  guess({ name, stdin }: { readonly name: string; readonly stdin: string }): ProgramEnd {
    const { isTested, isRead } = this.use;
    if (isTested) this.unknown.set(name, this.command);
    if (isRead) this.unknownOutputs.set(name, this.command);
    const isFailure = isTested && !this.#unknownSucceeds;
    const stdout = isRead && !isFailure ? stdin || `${name}\n` : "";
    if (stdin === "") this.guessed.add(stdout);
    return { exitCode: Number(isFailure), stdout, stderr: "" };
  }
}
