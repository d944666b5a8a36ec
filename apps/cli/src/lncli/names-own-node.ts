import { splitGlobalFlags } from "@leaderlab/lncli";
import type { Terminal } from "../terminal/terminal.ts";

/** The global flags with which lncli is pointed at a node. */
const targetFlags = [
  "rpcserver",
  "lnddir",
  "tlscertpath",
  "macaroonpath",
  "insecure",
  "profile",
  "socksproxy",
];

/** Returns whether a flag or a variable points lncli at a node. Such a command must never go to a lab instead. */
export function namesOwnNode(argv: readonly string[], env: Terminal["env"]): boolean {
  const given = new Map(splitGlobalFlags(argv).flags.map(({ name, value = "" }) => [name, value]));
  const read = (name: string) => given.get(name) ?? env[`LNCLI_${name.toUpperCase()}`];
  const isRegtest = (read("network") ?? "regtest").toLowerCase() === "regtest";
  return !isRegtest || targetFlags.some((name) => read(name) !== undefined);
}
