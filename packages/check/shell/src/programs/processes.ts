import { ProgramFlags } from "./parse-flags.ts";
import {
  markPartialOutput,
  notModelled,
  type ProgramCall,
  programResult,
  type ShellProgram,
} from "./program.ts";

const lndPid = "7";

/** Returns whether lnd's process is running. Its ports are open for as long as it is. */
export async function isLndRunning({ machine }: ProgramCall): Promise<boolean> {
  machine.queriedLnd = true;
  return machine.node.connects(machine.node.ports.rpc);
}

/** Matches the patterns that select lnd whatever its path and arguments are, such as `[l]nd`. */
const lndPattern = /^(?:\^|\\b)?(?:l|\[l\])nd(?:\$|\\b)?$/;

function unknownQuery(call: ProgramCall, flag: string | undefined) {
  if (call.args.some((arg) => /\blnd\b/.test(arg.replace("[l]", "l"))))
    call.machine.queriedLnd = true;
  return notModelled(call, flag ?? "");
}

export const pidof: ShellProgram = async (call) => {
  const flags = new ProgramFlags(call.args, "o", "s x q");
  if (flags.unknown !== undefined || !/^(?:\S*\/)?lnd$/.test(flags.rest.join(" ")))
    return unknownQuery(call, flags.unknown);
  if (!(await isLndRunning(call))) return programResult(1);
  return programResult(0, flags.has("q") ? "" : `${lndPid}\n`);
};

/** Simulates pgrep. The user filters `-u` and `-U` always match lnd. */
export const pgrep: ShellProgram = async (call) => {
  const flags = new ProgramFlags(call.args, "u U", "x f l c n o exact full count newest oldest");
  const pattern = flags.rest.join(" ");
  // With -f, the whole command line is matched and listed, and that is not known.
  const needsCommandLine =
    flags.has("f", "full") && (flags.has("x", "exact", "l") || /[$^]/.test(pattern));
  if (flags.unknown !== undefined || needsCommandLine || !lndPattern.test(pattern))
    return unknownQuery(call, flags.unknown);
  const isRunning = await isLndRunning(call);
  if (flags.has("c", "count")) return programResult(Number(!isRunning), `${Number(isRunning)}\n`);
  return isRunning
    ? programResult(0, `${lndPid}${flags.has("l") ? " lnd" : ""}\n`)
    : programResult(1);
};

/** Simulates kill, pkill and killall. Signal 0 tests whether a process exists; others do nothing. */
export const kill: ShellProgram = async (call) => {
  const { name, args } = call;
  const isSignalZero = /(?:^| )(?:-|-s |--signal[ =])0(?: |$)/.test(args.join(" "));
  if (!isSignalZero) return programResult(0);
  if (args.at(-1) !== (name === "kill" ? lndPid : "lnd")) return unknownQuery(call, "-0");
  return programResult((await isLndRunning(call)) ? 0 : 1);
};

/** The header and lnd's row in each modelled format of procps, by its arguments. */
const psFormats: readonly (readonly [args: RegExp, header: string, row: string])[] = [
  [/^(?:-[eA])?$/, "  PID TTY          TIME CMD", `    ${lndPid} ?        00:00:01 lnd`],
  [/^-?axw*$/, "  PID TTY      STAT   TIME COMMAND", `    ${lndPid} ?        Sl     0:01 lnd`],
  [
    /^-?(?:aux|axu)w*$/,
    "USER       PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND",
    `root         ${lndPid}  0.0  0.0      0     0 ?        Sl   00:00   0:01 lnd`,
  ],
  [
    /^-(?:ef|fe|Af|e -f)w*$/,
    "UID        PID  PPID  C STIME TTY          TIME CMD",
    `root         ${lndPid}     1  0 00:00 ?        00:00:01 lnd`,
  ],
];

/** Simulates ps, which lists lnd if it is running. Other processes, and lnd's arguments, are not known. */
export const ps: ShellProgram = async (call) => {
  const [, header, row] = psFormats.find(([args]) => args.test(call.args.join(" "))) ?? [];
  if (header === undefined) {
    call.machine.queriedLnd ||= call.machine.isAboutLnd;
    return notModelled(call, call.args.filter((arg) => arg.startsWith("-")).join(" "));
  }
  markPartialOutput(call);
  return programResult(0, (await isLndRunning(call)) ? `${header}\n${row}\n` : `${header}\n`);
};
