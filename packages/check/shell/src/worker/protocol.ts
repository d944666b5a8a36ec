import type { HttpRequest, LncliCallOptions } from "@leaderlab/check-held-nodes";
import type { Block, SimpleCommand } from "@leaderlab/check-model";
import type { ProgramRun, ScriptTarget } from "../machine/machine.ts";
import type { ScriptRunOptions } from "../session/prepared-script.ts";
import type { ScriptRun } from "../session/script-run.ts";

/** Everything that the worker needs to parse a script. It is sent with every request. */
export interface ScriptSource {
  readonly text: string;
  readonly env: ReadonlyMap<string, string>;
  /** Shell options, by their names for `set -o`. */
  readonly options: readonly string[];
}

/** A request to parse a script, or to run it against a node. */
export type ShellRequest =
  | { readonly kind: "parse"; readonly source: ScriptSource }
  | {
      readonly kind: "run";
      readonly source: ScriptSource;
      readonly node: Pick<ScriptTarget, "state" | "ports" | "files">;
      readonly options: Omit<ScriptRunOptions, "node">;
    };

/** The result of a `parse` request: the syntax tree with its simple commands, or a syntax error. */
export type ParseResult =
  | { readonly block: Block; readonly commands: readonly SimpleCommand[] }
  | { readonly message: string; readonly offset: number };

/** An index into the `commands` of a `ParseResult`. Object identity does not survive a message. */
export type CommandIndex = number | undefined;

/** The result of a `run` request: a `ScriptRun` that refers to commands by index. */
export interface RunResult
  extends Omit<ScriptRun, "programs" | "commands" | "unknown" | "unknownOutputs"> {
  readonly programs: readonly (Omit<ProgramRun, "command"> & { readonly command: CommandIndex })[];
  readonly commands: readonly CommandIndex[];
  readonly unknown: readonly (readonly [name: string, command: CommandIndex])[];
  readonly unknownOutputs: readonly (readonly [name: string, command: CommandIndex])[];
}

/** A call from a running script to its node, which lives in the main thread. */
export type NodeCall =
  | { readonly method: "connects"; readonly port: number }
  | { readonly method: "rest"; readonly request: HttpRequest }
  | {
      readonly method: "lncli";
      readonly argv: readonly string[];
      readonly options: LncliCallOptions;
    };

/** Performs a `NodeCall` and resolves with the method's return value. */
export type CallNode = (call: NodeCall) => Promise<unknown>;

export type ToWorker =
  | { readonly type: "request"; readonly request: ShellRequest }
  | { readonly type: "reply"; readonly id: number; readonly value: unknown };

export type FromWorker =
  | { readonly type: "call"; readonly id: number; readonly call: NodeCall }
  | { readonly type: "result"; readonly result: ParseResult | RunResult }
  | { readonly type: "error"; readonly message: string };
