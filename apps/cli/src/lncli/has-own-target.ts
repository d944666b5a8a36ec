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
 * Whether the real lncli would have a node to call: a flag or a variable describes one, or the user
 * has an lnd directory. Such a command must never go to a lab instead.
 */
export function hasOwnTarget(argv: readonly string[], env: Terminal["env"]): boolean {
  const given = new Map(splitGlobalFlags(argv).flags.map(({ name, value = "" }) => [name, value]));
  const read = (name: string) => given.get(name) ?? env[`LNCLI_${name.toUpperCase()}`];
  return (
    targetFlags.some((name) => read(name) !== undefined) ||
    (read("network") ?? "regtest").toLowerCase() !== "regtest" ||
    existsSync(thisMachine.environment(env).appDir("lnd"))
  );
}
