import type { GeneratorName } from "@leaderlab/check-formats";
import {
  allProxyFormats,
  choosePeerListenPort,
  type GenerateOptions,
  getPeerPort,
} from "@leaderlab/check-proxies";
import { UsageError } from "@leaderlab/options";

/** Returns a warning if a proxy unexpectedly routes no peers. Throws a UsageError if a peer port is taken. */
export function checkPeerPorts(target: GeneratorName, options: GenerateOptions): readonly string[] {
  const format = allProxyFormats.find(({ name }) => name === target);
  if (format === undefined) return [];
  const addresses = [{ name: "the proxy", ...options.listen }, ...options.nodes];
  if (!format.findsLeader) {
    const warning = `the peer port in --listen is ignored for ${target}, because \`leaderlab proxy\` forwards only gRPC and REST. Announce the nodes as the file describes, or generate haproxy.`;
    return options.listen.peerPort === undefined ? [] : [warning];
  }
  if (choosePeerListenPort(options) === undefined) {
    return [
      "the peer port is not routed, because the proxy may share a machine with a node that needs port 9735. To route it, pass --listen [HOST:]GRPC:REST:PEER.",
    ];
  }
  for (const address of addresses) {
    const port = getPeerPort(address);
    const owner = addresses.find(
      (other) =>
        normalizeHost(other.host) === normalizeHost(address.host) &&
        ([other.grpcPort, other.restPort].includes(port) ||
          (other !== address && getPeerPort(other) === port)),
    );
    if (owner === undefined) continue;
    throw new UsageError(
      `the peer port of ${address.name}, ${port}, is also used by ${owner.name}. Choose another with GRPC:REST:PEER in --node or --listen.`,
    );
  }
  return [];
}

/** A port that is bound on all interfaces is taken on loopback too. */
const normalizeHost = (host: string) =>
  ["", "0.0.0.0", "localhost"].includes(host) ? "127.0.0.1" : host;
