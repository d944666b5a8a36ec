import {
  type ConfEntry,
  type DeclaredNode,
  findLastEntry,
  hasPlaceholder,
  isEnabled,
  type StartedReplica,
} from "@leaderlab/check-model";
import { apis, listSockets } from "../common/sockets.ts";

/** The lncli commands that advice and fixes use. Only `getinfo` needs a macaroon. */
export type LncliVerb = "state" | "getinfo";

const networks = ["testnet", "testnet4", "regtest", "simnet", "signet"];

/**
 * Lists the flags with which lncli reaches a node from its own container. A value that is secret,
 * unknown, different on each node or in need of quotes is left for the user to fill in, as `<lnddir>`.
 */
export function listLncliFlags(node: DeclaredNode | undefined, verb: LncliVerb): readonly string[] {
  if (node === undefined) return [];
  const server = findServer(node);
  return [
    ...["lnddir", "tlscertpath"].flatMap((name) => {
      const path = getPath(node, name);
      return path === undefined ? [] : [`--${name}=${path}`];
    }),
    ...(server === undefined ? [] : [`--rpcserver=${server}`]),
    ...(verb === "getinfo" ? listMacaroonFlags(node) : []),
  ];
}

/** Returns whether a command has a value that the user has to fill in. */
export const needsUserValue = (command: string) => /=<\w+>/.test(command);

function getPath(node: DeclaredNode, name: string): string | undefined {
  const entry = findLastEntry(node.entries, name);
  return entry === undefined || entry.value === "" ? undefined : toArgument(entry, node);
}

function toArgument(entry: ConfEntry, node: DeclaredNode): string {
  const { name, value, isSecret } = entry;
  return isSameOnAllReplicas(entry, node) && !isSecret && /^[\w./~:@+-]+$/.test(value)
    ? value
    : `<${name}>`;
}

function isSameOnAllReplicas(
  { name, value, isPerNode }: ConfEntry,
  { effective }: DeclaredNode,
): boolean {
  const hasSameValue = ({ entries }: StartedReplica) =>
    entries.some((other) => other.name === name && other.value === value);
  return !isPerNode && !hasPlaceholder(value) && (effective?.replicas ?? []).every(hasSameValue);
}

function findServer(node: DeclaredNode): string | undefined {
  const sockets = listSockets(node).filter(({ api }) => api === "gRPC");
  const onLocalhost = sockets.filter(({ scope }) => scope !== "address");
  const ports = onLocalhost
    .filter(({ entry }) => !entry || isSameOnAllReplicas(entry, node))
    .map(({ port }) => port);
  if (ports.includes(apis.gRPC.port)) return undefined;
  if (ports[0] !== undefined) return `localhost:${ports[0]}`;
  const entry = sockets[0]?.entry ?? findLastEntry(node.entries, "rpclisten");
  return entry && toArgument(entry, node);
}

function listMacaroonFlags(node: DeclaredNode): readonly string[] {
  if (isEnabled(node, "no-macaroons")) return ["--no-macaroons"];
  const network = networks.find((name) => isEnabled(node, `bitcoin.${name}`));
  // lnd ignores datadir unless lnddir is the default.
  const isDefaultFolder = /^(?:~|\/root)\/\.lnd\/?$/.test(getPath(node, "lnddir") ?? "~/.lnd");
  const dataDir = isDefaultFolder ? getPath(node, "datadir") : undefined;
  const path =
    getPath(node, "adminmacaroonpath") ??
    (dataDir && `${dataDir}/chain/bitcoin/${network ?? "mainnet"}/admin.macaroon`);
  return [
    ...(network === undefined ? [] : [`--network=${network}`]),
    ...(path === undefined ? [] : [`--macaroonpath=${path}`]),
  ];
}
