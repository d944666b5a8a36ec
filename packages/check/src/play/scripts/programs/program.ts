import { literalOf } from "../../../model/scripts/syntax.ts";
import type { ProgramEnd } from "../../lab/played-node.ts";
import type { Machine } from "../machine.ts";

/** A call of a program in a script that is played. */
export interface ProgramCall {
  /** Without its folder. */
  readonly name: string;
  readonly args: readonly string[];
  readonly stdin: string;
  readonly env: ReadonlyMap<string, string>;
  readonly machine: Machine;
  /** A file's content, with a character for each byte; undefined if the file does not exist. */
  readFile(path: string): Promise<string | undefined>;
  writeFile(path: string, text: string): Promise<void>;
  /** Runs another program: of `sudo`, `docker exec`. With a limit, it ends after that time, with 124. */
  run(argv: readonly string[], limitMs?: number): Promise<ProgramEnd>;
  /** What the shell's own program of this name does; undefined when it has none. */
  original?(args: readonly string[]): Promise<ProgramEnd>;
}

/** A program that scripts call. */
export type ShellProgram = (call: ProgramCall) => ProgramEnd | Promise<ProgramEnd>;

/** The end of a program that printed this. */
export function endedWith(exitCode: number, stdout = "", stderr = ""): ProgramEnd {
  return { exitCode, stdout, stderr };
}

/** A script that the checked one has written itself, or a program that is not known: that is tried both ways. */
export const unknownProgram: ShellProgram = async (call) => {
  const { name, args, machine } = call;
  const path = literalOf(machine.command?.words[0]) ?? "";
  const isWritten = path.endsWith(`/${name}`) && (await call.readFile(path)) !== undefined;
  return isWritten ? call.run(["sh", path, ...args]) : machine.guess(call);
};
