import { lndPorts } from "../lnd-addresses.ts";
import type { ScriptTarget } from "../machine.ts";
import { ProgramFlags } from "./parse-flags.ts";
import { endedWith, type ShellProgram } from "./program.ts";

/** lncli's global flags with a value. */
const valued = new Set(
  "rpcserver lnddir tlscertpath network n macaroonpath macaroonip macaroontimeout profile socksproxy chain c macfromjar".split(
    " ",
  ),
);

/** lncli's global flags and its subcommand. Go's flags accept one dash or two. */
export function parseLncli(args: readonly (string | undefined)[]): {
  readonly globals: readonly (string | undefined)[];
  readonly verb: string | undefined;
} {
  const globals: (string | undefined)[] = [];
  const waiting = [...args];
  while (waiting.length > 0) {
    const arg = waiting.shift();
    if (arg === undefined || !arg.startsWith("-")) return { globals, verb: arg };
    globals.push(arg);
    const name = arg.replace(/^--?/, "");
    if (valued.has(name) && waiting.length > 0) globals.push(waiting.shift());
  }
  return { globals, verb: undefined };
}

/** Commands whose output does not depend on what the node owns: its channels, invoices and coins. */
const sameForAll = /^(?:state|getinfo|version|help|unlock|create|changepassword|stop)$/;

/** Where nothing says on which port lnd listens, the one that a script names is right. */
const withPortOf =
  ({ ports }: ScriptTarget) =>
  (arg: string) =>
    ports.rpc === lndPorts.rpc
      ? arg.replace(/^((?:--?rpcserver=)?[\w.-]+):\d+$/, `$1:${ports.rpc}`)
      : arg;

/** lndinit: it can wait until lnd serves; its other commands prepare a wallet. */
export const lndinit: ShellProgram = async ({ args, env, stdin, machine }) => {
  if (!args.includes("wait-ready")) return endedWith(0);
  machine.asksLnd = true;
  const { stdout } = await machine.node.lncli(["state"], { env, stdin, spaces: 2 });
  if (stdout.includes("SERVER_ACTIVE")) return endedWith(0);
  machine.time.pass(new ProgramFlags(args, "timeout").ms("timeout") ?? Number.POSITIVE_INFINITY);
  return endedWith(1);
};

/** lncli, as the node answers it. */
export const lncli: ShellProgram = async ({ args, env, stdin, machine }) => {
  const { node, spaces, time, use } = machine;
  machine.asksLnd = true;
  const ended = await node.lncli(args.map(withPortOf(node)), { env, stdin, spaces });
  time.pass(ended.tookMs ?? 0);
  const { verb = "help" } = parseLncli(args);
  if (use.isRead) machine.readsLncli = true;
  if (use.isRead && ended.exitCode === 0 && !sameForAll.test(verb))
    machine.unknownOutputs.set(`lncli ${verb}`, machine.command);
  return ended;
};
