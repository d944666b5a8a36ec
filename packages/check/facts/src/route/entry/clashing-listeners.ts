import { type ConfEntry, type DeclaredNode, hasPlaceholder } from "@leaderlab/check-model";
import { type Address, listPeerAddresses, listSockets } from "../../common/sockets.ts";

type Listener = Address & { readonly entry: ConfEntry };

/** Comparing takes quadratic time, and no node has this many. */
const maxListeners = 100;

/** Finds two of a node's listen options that lnd cannot both open. */
export function findClash(
  node: DeclaredNode,
): readonly [first: ConfEntry, second: ConfEntry] | undefined {
  const listeners = [...listSockets(node), ...listPeerAddresses(node)]
    .flatMap(({ entry, ...address }) =>
      entry && !hasPlaceholder(entry.value) ? { ...address, entry } : [],
    )
    .filter(({ port }) => Number(port) > 0)
    .slice(0, maxListeners);
  for (const [index, second] of listeners.entries()) {
    const first = listeners.slice(0, index).find((other) => clash(other, second));
    if (first !== undefined) return [first.entry, second.entry];
  }
  return undefined;
}

/** Returns whether lnd 0.21.2 on Linux fails to bind both. It ignores an address that one option repeats. */
function clash(a: Listener, b: Listener): boolean {
  if (a.port !== b.port) return false;
  if (getHost(a) === getHost(b)) return a.entry.name !== b.entry.name;
  return covers(a, b) || covers(b, a);
}

const getHost = ({ host = "" }: Address) => (host === "localhost" ? "127.0.0.1" : host);

/** A wildcard for peers takes IPv4 and IPv6. One for gRPC or REST takes only its own family. */
function covers(wildcard: Listener, other: Listener): boolean {
  if (wildcard.scope !== "all") return false;
  if (wildcard.entry.name === "listen") return true;
  const family = getHost(wildcard) === "0.0.0.0" ? /^[\d.]+$/ : /:/;
  return getHost(wildcard) !== "" && family.test(getHost(other));
}
