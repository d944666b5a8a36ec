import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { HeldNode, HeldPorts } from "@leaderlab/check-held-nodes";

const switches = new Set(["no-macaroons", "insecure", "help", "h", "version", "v"]);
/** Global flags that point to the user's node. They are replaced with the held node's. */
const targetFlags = new Set(["rpcserver", "lnddir", "tlscertpath", "macaroonpath"]);

export interface LncliTarget {
  readonly node: Pick<HeldNode, "lndDir" | "macaroonPath">;
  readonly ports: HeldPorts;
}

/** Rewrites lncli's arguments to use the held node's address and files instead of the user's. */
export function lncliArgv(
  argv: readonly string[],
  { node, ports }: LncliTarget,
): readonly string[] {
  const overrides = [`--rpcserver=127.0.0.1:${ports.rpc}`, `--lnddir=${node.lndDir}`];
  const keptFlags: string[] = [];
  let index = 0;
  for (; index < argv.length; index++) {
    const [, name, equals, value] = /^--?([\w-]+)(=?)(.*)$/s.exec(argv[index] ?? "") ?? [];
    if (name === undefined) break;
    const hasSeparateValue = equals === "" && !switches.has(name);
    const flagValue = hasSeparateValue ? (argv[index + 1] ?? "") : (value ?? "");
    if (!targetFlags.has(name))
      keptFlags.push(...argv.slice(index, index + (hasSeparateValue ? 2 : 1)));
    else if (name === "macaroonpath")
      keptFlags.push(`--macaroonpath=${resolveMacaroon(flagValue, node)}`);
    if (hasSeparateValue) index += 1;
  }
  return [...overrides, ...keptFlags, ...argv.slice(index)];
}

function resolveMacaroon(path: string, { macaroonPath }: LncliTarget["node"]): string {
  const sameNamePath = join(dirname(macaroonPath), basename(path));
  return existsSync(sameNamePath) ? sameNamePath : macaroonPath;
}
