import type { PortMismatch } from "@leaderlab/check-model";
import { lndPorts } from "../machine/lnd-addresses.ts";
import type { ScriptTarget } from "../machine/machine.ts";
import { ProgramFlags } from "./parse-flags.ts";
import { notModelled, programResult, type ShellProgram, succeedUnlessRead } from "./program.ts";

const flagsWithValue = new Set(
  "rpcserver lnddir tlscertpath network n macaroonpath macaroonip macaroontimeout profile socksproxy chain c macfromjar".split(
    " ",
  ),
);

/** Splits lncli's arguments into global flags and the subcommand. Go's flags accept one dash or two. */
export function parseLncli(args: readonly (string | undefined)[]): {
  readonly globals: readonly (string | undefined)[];
  readonly verb: string | undefined;
} {
  const globals: (string | undefined)[] = [];
  const remaining = [...args];
  while (remaining.length > 0) {
    const arg = remaining.shift();
    if (arg === undefined || !arg.startsWith("-")) return { globals, verb: arg };
    globals.push(arg);
    const name = arg.replace(/^--?/, "");
    if (flagsWithValue.has(name) && remaining.length > 0) globals.push(remaining.shift());
  }
  return { globals, verb: undefined };
}

/** Commands whose output does not depend on the node's channels, invoices or coins. */
const dataIndependentCommands =
  /^(?:state|getinfo|version|help|unlock|create|changepassword|stop)$/;

/**
 * Rewrites `--rpcserver` to the node's port, unless the deployment configures a port. Without that
 * configuration, the script's port is assumed to be correct.
 */
const withNodePort =
  ({ ports }: ScriptTarget) =>
  (arg: string) =>
    ports.rpc === lndPorts.rpc
      ? arg.replace(/^((?:--?rpcserver=)?[\w.-]+):\d+$/, `$1:${ports.rpc}`)
      : arg;

/** Returns the address that lncli dials. Returns undefined if it dials none, or takes it from a profile or a proxy. */
function findServer(
  args: readonly string[],
  env: ReadonlyMap<string, string>,
): PortMismatch | undefined {
  const { globals, verb = "help" } = parseLncli(args);
  const flags = globals.join(" ");
  if (/^(?:h|help|profile)$/.test(verb) || /-(?:profile|p|socksproxy)\b/.test(flags))
    return undefined;
  const address = /.*-rpcserver[= ](\S+)/.exec(flags)?.[1] ?? env.get("LNCLI_RPCSERVER");
  const [, host = address, port = lndPorts.rpc] = /^(\[.*\]|[^:]*):(.*)$/.exec(address ?? "") ?? [];
  return { host, port: Number(port), listener: "gRPC" };
}

/** Simulates lndinit. `wait-ready` waits until lnd serves, and its other commands just succeed. */
export const lndinit: ShellProgram = async (call) => {
  const { args, env, stdin, machine } = call;
  if (!args.includes("wait-ready")) return succeedUnlessRead(call, args[0]);
  machine.queriedLnd = true;
  const flags = new ProgramFlags(args, "timeout rpcserver tls-cert-path", "v verbose");
  if (flags.unknown !== undefined) return notModelled(call, flags.unknown);
  const { stdout } = await machine.node.lncli(["state"], { env, stdin, spaces: 2 });
  if (stdout.includes("SERVER_ACTIVE")) return programResult(0);
  machine.time.pass(flags.ms("timeout") ?? Number.POSITIVE_INFINITY);
  return programResult(1);
};

/** Simulates lncli by calling the node. */
export const lncli: ShellProgram = async (call) => {
  const { args, env, stdin, machine } = call;
  const { node, spaces, time, use } = machine;
  machine.queriedLnd = true;
  if (/-rpcserver[= ]unix:/.test(args.join(" "))) return notModelled(call, "--rpcserver=unix:");
  const server = findServer(args, env);
  if (server !== undefined && machine.misses(server)) {
    const cause = `transport: Error while dialing: dial tcp 127.0.0.1:${server.port}: connect: connection refused`;
    const message = `rpc error: code = Unavailable desc = connection error: desc = "${cause}"`;
    return programResult(1, "", `[lncli] ${message}\n`);
  }
  const result = await node.lncli(args.map(withNodePort(node)), { env, stdin, spaces });
  time.pass(result.tookMs ?? 0);
  const { verb = "help" } = parseLncli(args);
  if (use.isRead) machine.usedLncliOutput = true;
  if (use.isRead && result.exitCode === 0 && !dataIndependentCommands.test(verb))
    machine.unknownOutputs.set(`lncli ${verb}`, machine.command);
  return result;
};
