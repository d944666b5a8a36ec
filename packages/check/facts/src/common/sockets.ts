import {
  type ConfEntry,
  type DeclaredNode,
  findLastEntry,
  hasPlaceholder,
  isEnabled,
  isLoopback,
  peerPort,
} from "@leaderlab/check-model";

/** lnd's two APIs, with the options and default ports of their listeners. */
export const apis = {
  gRPC: { option: "rpclisten", port: 10_009 },
  REST: { option: "restlisten", port: 8080 },
} as const;

export type Api = keyof typeof apis;

/** A TCP address on which a node listens. */
export interface Address {
  /** Undefined if it comes from a variable whose value is not in the files. */
  readonly port: number | undefined;
  /** `address` means one specific interface other than loopback. */
  readonly scope: "loopback" | "address" | "all";
  /** The host as it is written, without brackets. Undefined for lnd's default. */
  readonly host?: string;
  /** Undefined for lnd's default. */
  readonly entry?: ConfEntry;
}

export interface Socket extends Address {
  readonly api: Api;
}

/** Returns the option that turns REST off, if it is set. */
export const findNoRest = (node: DeclaredNode) =>
  isEnabled(node, "norest") ? findLastEntry(node.entries, "norest") : undefined;

/** Returns the addresses on which a node listens for gRPC and REST. */
export function listSockets(node: DeclaredNode): readonly Socket[] {
  const served: readonly Api[] = findNoRest(node) === undefined ? ["gRPC", "REST"] : ["gRPC"];
  return served.flatMap((api) =>
    listAddresses(node, apis[api].option, { port: apis[api].port, scope: "loopback" }).map(
      (address) => ({ ...address, api }),
    ),
  );
}

/** Returns the addresses on which a node accepts peers once it leads and is unlocked. */
export function listPeerAddresses(node: DeclaredNode): readonly Address[] {
  if (isEnabled(node, "nolisten")) return [];
  return listAddresses(node, "listen", { port: peerPort, scope: "all" });
}

/** Returns whether the checked files fully determine the `addresses` of a listen option. */
export function isListenerKnown(
  { effective, entries }: DeclaredNode,
  option: string,
  addresses: readonly Address[],
): boolean {
  const { unreadOptions = "possible" } = effective?.replicas[0] ?? {};
  if (unreadOptions === "possible" || addresses.some(({ port }) => port === undefined))
    return false;
  const listPorts = (items: readonly ConfEntry[]) =>
    items.flatMap((item) => (item.name === option ? [parseAddress(item, 0).port] : [])).join();
  // Replicas may derive their ports from their ordinals.
  if (effective?.replicas.some((replica) => listPorts(replica.entries) !== listPorts(entries)))
    return false;
  return unreadOptions === "none" || addresses.every(({ entry }) => entry !== undefined);
}

function listAddresses(node: DeclaredNode, option: string, fallback: Address): readonly Address[] {
  const all = node.entries.filter(({ name }) => name === option);
  // Flags replace the addresses of lnd.conf instead of adding to them.
  const entries = all.some(({ isFlag }) => isFlag) ? all.filter(({ isFlag }) => isFlag) : all;
  if (entries.length === 0) return [fallback];
  return entries
    .filter(({ value }) => !/^unix/.test(value))
    .map((entry) => parseAddress(entry, fallback.port));
}

/** Parses a listen address as lnd does: the host defaults to localhost, and the port to `fallbackPort`. */
function parseAddress(entry: ConfEntry, fallbackPort: number | undefined): Address {
  // Drop a `tcp://` prefix, and turn a bare port into `localhost:PORT`.
  const address = entry.value.replace(/^tcp[46]?:(?:\/\/)?/, "").replace(/^(?=\d+$)/, "localhost:");
  const [, host = address, port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(address) ?? [];
  const isAll = /^(?:|0\.0\.0\.0|\[?::\]?)$/.test(host) || hasPlaceholder(host);
  const defaultPort = hasPlaceholder(address) ? undefined : fallbackPort;
  const remoteScope = isAll ? "all" : "address";
  return {
    port: port === undefined ? defaultPort : Number(port),
    scope: isLoopback(host) ? "loopback" : remoteScope,
    host: host.replace(/^\[|\]$/g, ""),
    entry,
  };
}

/** Guesses the API from the name of a port or pool. If the name gives no hint, port 10009 means gRPC. */
export function guessApi(name: string | undefined, port?: number): Api | undefined {
  if (/web|gateway|metric|stats|admin/i.test(name ?? "")) return undefined;
  if (/(?<![a-z])(?:lnd)?rest/i.test(name ?? "")) return "REST";
  return /rpc/i.test(name ?? "") || port === apis.gRPC.port ? "gRPC" : undefined;
}
