import type { ProgramResult } from "@leaderlab/check-held-nodes";
import { literalText } from "@leaderlab/check-model";
import type { Machine } from "../machine/machine.ts";

export interface ProgramCall {
  readonly name: string;
  readonly args: readonly string[];
  readonly stdin: string;
  readonly env: ReadonlyMap<string, string>;
  readonly machine: Machine;
  /** Reads a file as one character per byte. Resolves with undefined if it does not exist. */
  readFile(path: string): Promise<string | undefined>;
  writeFile(path: string, text: string): Promise<void>;
  /** Runs another program, as `sudo` does. Exits with 124 if it reaches `limitMs`. */
  run(argv: readonly string[], limitMs?: number): Promise<ProgramResult>;
  /** Runs the shell's built-in program of the same name. Undefined if there is none. */
  original?(args: readonly string[]): Promise<ProgramResult>;
}

export type ShellProgram = (call: ProgramCall) => ProgramResult | Promise<ProgramResult>;

export function programResult(exitCode: number, stdout = "", stderr = ""): ProgramResult {
  return { exitCode, stdout, stderr };
}

/**
 * Treats a call as that of an unknown program, because the simulation does not model `part` of it,
 * such as a flag. Reports then name both, as in `ps -o`.
 */
export function notModelled({ name, machine }: ProgramCall, part: string): ProgramResult {
  return machine.stubUnknown({ name: `${name} ${part}`.trim(), stdin: "" });
}

/**
 * Records that a simulated program's output is incomplete. A verdict that depends on it is then
 * unknown, unless it varies with lnd's state.
 */
export function markPartialOutput({ name, machine }: ProgramCall): void {
  if (machine.use.isRead) machine.unknownOutputs.set(name, machine.command);
}

/** Succeeds if the script ignores the output, which is not modelled. */
export function succeedUnlessRead(call: ProgramCall, part = ""): ProgramResult {
  return call.machine.use.isRead ? notModelled(call, part) : programResult(0);
}

/** The fallback for other programs. Runs a script file that exists, and otherwise stubs the result. */
export const unknownProgram: ShellProgram = async (call) => {
  const { name, args, machine } = call;
  const path = literalText(machine.command?.words[0]) ?? "";
  const isScriptFile = path.endsWith(`/${name}`) && (await call.readFile(path)) !== undefined;
  if (isScriptFile) return call.run(["sh", path, ...args]);
  // Projects wrap `docker compose` under many names, as in `dc exec lnd lncli state`.
  const lncliIndex = args[0] === "exec" ? args.indexOf("lncli") : -1;
  return lncliIndex > 1 ? call.run(args.slice(lncliIndex)) : machine.stubUnknown(call);
};
