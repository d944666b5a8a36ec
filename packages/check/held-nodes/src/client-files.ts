import { networks } from "@leaderlab/lncli";
import { createMemoryFiles, type Files } from "@leaderlab/lnd-node";
import type { SimulatedHost } from "./simulated-host.ts";

const directoryFlag = /^--?(lnddir|datadir|tlscertpath|adminmacaroonpath)\b/;
const networkFlag = /^--?bitcoin\.(mainnet|testnet|regtest|simnet|signet)/;

/** Copies the macaroons to every network's directory, unless the flags select a network. */
export function addOtherNetworks(
  { files, config }: Pick<SimulatedHost, "files" | "config">,
  flags: readonly string[],
): void {
  if (flags.some((flag) => networkFlag.test(flag))) return;
  const networkSegment = `/bitcoin/${config.network}/`;
  for (const [path, content] of [...files]) {
    if (!path.includes(networkSegment)) continue;
    for (const network of networks)
      files.set(path.replace(networkSegment, `/bitcoin/${network}/`), content);
  }
}

const parseNetwork = (path: string) => /\/chain\/bitcoin\/(\w+)\//.exec(path)?.[1];

/**
 * Returns the file system that lncli sees. If the deployment does not say where lnd keeps its
 * files, any path in a probe resolves to the certificate, to the macaroon of that name, or else to
 * the admin macaroon.
 */
export function clientFiles(
  { files, config }: Pick<SimulatedHost, "files" | "config">,
  flags: readonly string[],
  readScriptFile: (path: string) => Uint8Array | undefined = () => undefined,
): Files {
  const setsDirectory = flags.some((flag) => directoryFlag.test(flag));
  const setsNetwork = flags.some((flag) => networkFlag.test(flag));
  const resolvePath = (path: string): string => {
    const isMacaroon = path.endsWith(".macaroon");
    if (files.has(path)) return path;
    if (setsDirectory && (setsNetwork || !isMacaroon)) return path;
    const network = parseNetwork(path);
    if (setsNetwork && network !== undefined && network !== config.network) return path;
    if (!isMacaroon) return config.tls.certPath;
    const sameNamePath = `${config.networkDir}${path.slice(path.lastIndexOf("/"))}`;
    return files.has(sameNamePath) ? sameNamePath : config.macaroons.paths.admin;
  };
  const memoryFiles = createMemoryFiles(new Map(files));
  return {
    ...memoryFiles,
    read(path) {
      const scriptFile = readScriptFile(path);
      return scriptFile === undefined
        ? memoryFiles.read(resolvePath(path))
        : Buffer.from(scriptFile);
    },
  };
}
