import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { getDefaultNode, type LabInfo, type NodeInfo } from "@leaderlab/lab-core/folder";
import { splitGlobalFlags } from "@leaderlab/lncli";
import { CommandError } from "@leaderlab/options";
import { program } from "@leaderlab/text";

/** The global flags of lncli that say where a node and its files are. */
const locationFlags = ["rpcserver", "lnddir", "tlscertpath", "macaroonpath", "network"];
const defaultRpcPort = "10009";

/** Where a lab's nodes are, and which of them leads, if that is known. */
interface LabAddresses extends Pick<LabInfo, "network" | "nodes" | "proxy"> {
  readonly leader?: string | null | undefined;
}

/** Returns the leader, through the proxy if there is one, or else the first node. */
function getOwnNode(lab: LabAddresses): NodeInfo {
  if (lab.nodes.length === 0)
    throw new CommandError(`this lab has no nodes; add one with \`${program} add-peer alice\``);
  return lab.nodes.find(({ name }) => name === lab.leader) ?? getDefaultNode(lab);
}

/**
 * Returns the arguments with which lncli calls a node of a lab. A script that was written for
 * containers passes its own `--lnddir`, `--rpcserver` and so on, which the lab's values replace.
 * Throws a CommandError.
 */
export function toNodeArguments(
  lab: LabAddresses,
  name: string | undefined,
  argv: readonly string[],
): readonly string[] {
  const { flags, rest } = splitGlobalFlags(argv);
  const replaced = flags.filter(
    (flag) => locationFlags.includes(flag.name) && flag.value !== undefined,
  );
  const given = new Map(replaced.map((flag) => [flag.name, flag.value]));
  const network = given.get("network") ?? lab.network;
  if (network.toLowerCase() !== lab.network) {
    throw new CommandError(`a lab runs on ${lab.network}, not ${network}; leave out --network`);
  }
  const server = name === undefined ? given.get("rpcserver") : undefined;
  const node = server === undefined ? findByName(lab, name) : findByAddress(lab, server);
  // An address that names no node may be a tunnel to the default one.
  const target = node ?? getOwnNode(lab);
  const { lndDir, macaroonPath } = target;
  const macaroon = findMacaroon(given.get("macaroonpath"), dirname(macaroonPath));
  const sendsNoMacaroon = !existsSync(macaroon ?? "") && writesNoMacaroons(lab, target);
  return [
    `--network=${lab.network}`,
    `--lnddir=${lndDir}`,
    `--rpcserver=${node?.grpcHost ?? server}`,
    ...(macaroon ? [`--macaroonpath=${macaroon}`] : []),
    ...(sendsNoMacaroon ? ["--no-macaroons"] : []),
    ...flags.flatMap((flag) => (replaced.includes(flag) ? [] : flag.words)),
    ...rest,
  ];
}

/** Whether a node has served without writing a macaroon, as with `--no-macaroons` or a stateless wallet. */
function writesNoMacaroons({ nodes }: LabAddresses, { pubkey }: NodeInfo): boolean {
  if (!pubkey) return false;
  return !nodes.some((node) => node.pubkey === pubkey && existsSync(node.macaroonPath));
}

function findByName(lab: LabAddresses, name: string | undefined): NodeInfo {
  const isDefault = name === undefined || (name === "lnd" && lab.nodes[0]?.role === "node");
  const node = isDefault ? getOwnNode(lab) : lab.nodes.find((other) => other.name === name);
  if (node !== undefined) return node;
  const names = lab.nodes.map((other) => other.name).join(", ");
  throw new CommandError(`there is no node ${name}; the nodes are ${names}`);
}

/** Finds the node that `--rpcserver` means: by its name as the host, or by its port on loopback. */
function findByAddress(lab: LabAddresses, server: string): NodeInfo | undefined {
  const [, host = "", port = defaultRpcPort] = /^(.*?)(?:(?:^|:)(\d+))?$/s.exec(server) ?? [];
  if (!/^(localhost|127\.0\.0\.1|\[::1\]|0\.0\.0\.0|)$/.test(host)) {
    const isContainer = /^[\w-]+$/.test(host);
    return isContainer ? findByName(lab, host) : undefined;
  }
  const candidates = [getOwnNode(lab), ...lab.nodes];
  const node = candidates.find(({ grpcHost }) => grpcHost.endsWith(`:${port}`));
  return node ?? (port === defaultRpcPort ? candidates[0] : undefined);
}

/** Maps a container's path to the node's macaroon of that name. A file that exists here is kept. */
function findMacaroon(path: string | undefined, folder: string): string | undefined {
  if (!path) return undefined;
  const own = join(folder, basename(path));
  return !existsSync(path) && existsSync(own) ? own : path;
}
