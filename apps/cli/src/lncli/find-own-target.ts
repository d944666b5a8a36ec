import { existsSync } from "node:fs";
import { splitGlobalFlags } from "@leaderlab/lncli";
import { thisMachine } from "@leaderlab/lncli/this-machine";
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

/**
 * Returns how the real lncli would find a node to call: a flag or a variable names one, or the user has
 * an lnd directory. Such a command must never go to a lab instead.
 */
export function findOwnTarget(
  argv: readonly string[],
  env: Terminal["env"],
): "named" | { readonly lndDir: string } | undefined {
  const given = new Map(splitGlobalFlags(argv).flags.map(({ name, value = "" }) => [name, value]));
  const read = (name: string) => given.get(name) ?? env[`LNCLI_${name.toUpperCase()}`];
  if (targetFlags.some((name) => read(name) !== undefined)) return "named";
  const lndDir = thisMachine.environment(env).appDir("lnd");
  if (existsSync(lndDir)) return { lndDir };
  return (read("network") ?? "regtest").toLowerCase() === "regtest" ? undefined : "named";
}
