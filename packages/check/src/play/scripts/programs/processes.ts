import { ProgramFlags } from "./parse-flags.ts";
import { endedWith, type ProgramCall, type ShellProgram } from "./program.ts";

/** The id of lnd's process. */
const lndProcess = "7";

/** Whether lnd runs: its ports are open from its start to its end. */
export async function isLndRunning({ machine }: ProgramCall): Promise<boolean> {
  machine.asksLnd = true;
  return machine.node.connects(machine.node.ports.rpc);
}

/** The flags with a value, which differ: `-s` and `-o` take one in only some of these programs. */
const valued: { readonly [program: string]: string } = {
  pidof: "o S d",
  pgrep: "u U P t s g G d F",
  killall: "u s y o",
};

/** pidof, pgrep, and killall, which only asks with `-0`. */
export const findProcess: ShellProgram = async (call) => {
  const name = new ProgramFlags(call.args, valued[call.name] ?? "").rest.at(-1) ?? "";
  if (!/\blnd\b/.test(name)) return call.machine.guess(call);
  return (await isLndRunning(call)) ? endedWith(0, `${lndProcess}\n`) : endedWith(1);
};

/** ps: a list with or without lnd. */
export const ps: ShellProgram = async (call) => {
  const head = "  PID TTY          TIME CMD\n    1 ?        00:00:00 sh\n";
  return endedWith(
    0,
    (await isLndRunning(call)) ? `${head}    ${lndProcess} ?        00:00:01 lnd\n` : head,
  );
};
