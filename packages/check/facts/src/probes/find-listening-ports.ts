import { scriptStartsLnd } from "@leaderlab/check-launch";
import {
  type DeclaredNode,
  type DeployedProgram,
  type Deployment,
  isIpAddress,
  type ListeningPorts,
  type ParsedProbe,
} from "@leaderlab/check-model";
import {
  type Address,
  type Api,
  isListenerKnown,
  listPeerAddresses,
  listSockets,
} from "../common/sockets.ts";

/** Matches the images that run nothing but their command. */
const toolImages =
  /(?:^|\/)(?:lnd|lndinit|busybox|alpine|debian|ubuntu|bash|curl|kubectl)(?:[:@]|$)/;
/** Matches a server program such as `socat`, but not a file such as `nginx.conf`. Also matches `nc -l`. */
const serverCommand =
  /\b(?:socat|httpd|nginx|haproxy|envoy|caddy|stunnel|ssh|iptables|nft|python3?|node|litd|supervisord|leaderlab|port-forward)\b(?<![.=-]\w+)(?![.=-])|\b(?:nc|ncat|netcat)\b[^\n|;&]* --?\w*l/;
/** The default ports of lnd's Prometheus exporter and watchtower, and of a Tor in its container. */
const otherDefaultPorts = [8989, 9911, 9050, 9051];

/** Records which ports a probe can connect to. Waiters and hooks may use any port. */
export function withListeningPorts(
  parsed: ParsedProbe,
  listening: ListeningPorts | undefined,
): ParsedProbe {
  return parsed.probe.role === "waiter" || parsed.isHook ? parsed : { ...parsed, listening };
}

/**
 * Returns the ports that a container's probes find open on localhost. Returns undefined if the container
 * is not next to the node, or if another program there may listen on any port.
 */
export function findListeningPorts(
  container: string,
  node: DeclaredNode | undefined,
  { infrastructure, hosts = [] }: Pick<Deployment, "infrastructure" | "hosts">,
): ListeningPorts | undefined {
  const programs = infrastructure?.programs ?? [];
  const lndProgram = programs.find(({ subject }) => subject === node?.subject);
  if (lndProgram === undefined || node?.launch?.isPartial !== false || lndProgram.sharedNetwork)
    return undefined;
  const neighbors = programs.filter(
    ({ owner, sharedNetwork, runs }) =>
      runs !== "init" && [owner, sharedNetwork].includes(lndProgram.owner),
  );
  const mayListen = ({ subject, image, text, isPartial, runs }: DeployedProgram) => {
    if (serverCommand.test(text)) return true;
    if (subject === lndProgram.subject || runs === "hook") return false;
    // With no command, or only flags, the image's entrypoint decides what runs.
    const usesEntrypoint = /^(?:-|$)/.test(text);
    const isUnknownProgram = isPartial || !toolImages.test(image) || usesEntrypoint;
    return isUnknownProgram || scriptStartsLnd(text.replace(/^\S*sh -\w*c /, ""));
  };
  if (!neighbors.some(({ subject }) => subject === container) || neighbors.some(mayListen))
    return undefined;
  const ifKnown = (option: string, addresses: readonly Address[]) =>
    isListenerKnown(node, option, addresses) ? addresses : undefined;
  const sockets = listSockets(node);
  const listApi = (name: Api) => sockets.filter(({ api }) => api === name);
  const grpc = ifKnown("rpclisten", listApi("gRPC"));
  const rest = ifKnown("restlisten", listApi("REST"));
  const peers = ifKnown("listen", listPeerAddresses(node));
  const otherListenOptions = node.entries.filter(({ name }) => /\.listen$|profile$/.test(name));
  return {
    gRPC: grpc && listPorts(grpc),
    REST: rest && listPorts(rest),
    peers: peers && listPorts(peers),
    closedOnLoopback: listClosedOnLoopback([grpc, rest, peers].flatMap((known) => known ?? [])),
    others: [
      ...otherDefaultPorts,
      ...listSidecarPorts(lndProgram.owner, hosts),
      ...otherListenOptions.flatMap(({ value }) => value.match(/\d+$/g) ?? []).map(Number),
    ],
  };
}

/** Lists the ports that the containers of a workload declare, except for those of lnd's container. */
export function listSidecarPorts(
  owner: string | undefined,
  hosts: Deployment["hosts"] = [],
): readonly number[] {
  return hosts
    .flatMap(({ name, pod }) => (name === owner ? (pod?.ports ?? []) : []))
    .flatMap(({ port, isLnd }) => (isLnd ? [] : port));
}

const listPorts = (addresses: readonly Address[]) => addresses.flatMap(({ port }) => port ?? []);

/** Lists the ports that are bound only to IP addresses other than loopback. A name may resolve to either. */
function listClosedOnLoopback(addresses: readonly Address[]): readonly number[] {
  const mayBeLoopback = ({ scope, host = "" }: Address) =>
    scope !== "address" || !isIpAddress(host);
  const open = listPorts(addresses.filter(mayBeLoopback));
  return listPorts(addresses).filter((port) => !open.includes(port));
}
