import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { HeldNode, HeldPorts } from "../../lab/held-node.ts";

/** lncli's global flags without a value. */
const switches = new Set(["no-macaroons", "insecure", "help", "h", "version", "v"]);
/** Global flags that point to the author's node; here they are replaced by those of the held node. */
const places = new Set(["rpcserver", "lnddir", "tlscertpath", "macaroonpath"]);

/** The node that lncli is to ask. */
export interface LncliTarget {
  readonly node: Pick<HeldNode, "lndDir" | "macaroonPath">;
  readonly ports: HeldPorts;
}

/**
 * The arguments of `lncli` in a probe, changed to query the held node: flags for the author's node and its files are
 * dropped; other flags, the network and the subcommand with its arguments stay.
 */
export function lncliArgv(
  argv: readonly string[],
  { node, ports }: LncliTarget,
): readonly string[] {
  const own = [`--rpcserver=127.0.0.1:${ports.rpc}`, `--lnddir=${node.lndDir}`];
  const kept: string[] = [];
  let at = 0;
  for (; at < argv.length; at++) {
    const [, name, equals, value] = /^--?([\w-]+)(=?)(.*)$/s.exec(argv[at] ?? "") ?? [];
    if (name === undefined) break;
    const isSplit = equals === "" && !switches.has(name);
    const given = isSplit ? (argv[at + 1] ?? "") : (value ?? "");
    if (!places.has(name)) kept.push(...argv.slice(at, at + (isSplit ? 2 : 1)));
    else if (name === "macaroonpath") kept.push(`--macaroonpath=${macaroonOf(given, node)}`);
    if (isSplit) at += 1;
  }
  return [...own, ...kept, ...argv.slice(at)];
}

/** The node's macaroon of the same name; the admin's, where it has none. */
function macaroonOf(path: string, { macaroonPath }: LncliTarget["node"]): string {
  const named = join(dirname(macaroonPath), basename(path));
  return existsSync(named) ? named : macaroonPath;
}
