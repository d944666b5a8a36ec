import { networks } from "@leaderlab/lncli";
import { createMemoryFiles, type Files } from "@leaderlab/lnd-sim";
import type { PlayedMachine } from "./played-machine.ts";

const namesFolder = /^--?(lnddir|datadir|tlscertpath|adminmacaroonpath)\b/;
const namesNetwork = /^--?bitcoin\.(mainnet|testnet|regtest|simnet|signet)/;

/** Where the flags name no network, the probe does: lnd's macaroons are then in every network's folder. */
export function addOtherNetworks(
  { files, config }: Pick<PlayedMachine, "files" | "config">,
  flags: readonly string[],
): void {
  if (flags.some((flag) => namesNetwork.test(flag))) return;
  const own = `/bitcoin/${config.network}/`;
  for (const [path, content] of [...files]) {
    if (!path.includes(own)) continue;
    for (const network of networks) files.set(path.replace(own, `/bitcoin/${network}/`), content);
  }
}

const networkOf = (path: string) => /\/chain\/bitcoin\/(\w+)\//.exec(path)?.[1];

/**
 * The files that lncli reads on a node's machine. Where the deployment does not say where lnd keeps them, the paths of
 * the probe do: they mean the certificate, the macaroon of the same name, or else the admin's.
 */
export function clientFiles(
  { files, config }: Pick<PlayedMachine, "files" | "config">,
  flags: readonly string[],
  readOther: (path: string) => Uint8Array | undefined = () => undefined,
): Files {
  const knows = (pattern: RegExp) => flags.some((flag) => pattern.test(flag));
  const meant = (path: string): string => {
    const isMacaroon = path.endsWith(".macaroon");
    if (files.has(path)) return path;
    if (knows(namesFolder) && (knows(namesNetwork) || !isMacaroon)) return path;
    const network = networkOf(path);
    if (knows(namesNetwork) && network !== undefined && network !== config.network) return path;
    if (!isMacaroon) return config.tls.certPath;
    const named = `${config.networkDir}${path.slice(path.lastIndexOf("/"))}`;
    return files.has(named) ? named : config.macaroons.paths.admin;
  };
  const own = createMemoryFiles(new Map(files));
  return {
    ...own,
    read(path) {
      const other = readOther(path);
      return other === undefined ? own.read(meant(path)) : Buffer.from(other);
    },
  };
}
