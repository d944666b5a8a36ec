import { type Backend, parseAddress } from "@leaderlab/leader-proxy";
import { UsageError } from "@leaderlab/options";
import { defaultNodePorts, parseNodeAddress } from "./node-address.ts";

const maxBackends = 100;

/** Parses the values of `--node` for a command that connects to running nodes. */
export function parseBackends(texts: readonly string[]): readonly Backend[] {
  if (texts.length > maxBackends) {
    throw new UsageError(`--node can be given ${maxBackends} times at most`);
  }
  const backends = texts.map(parseBackend);
  for (const [index, { name, grpcAddress }] of backends.entries()) {
    const earlierBackends = backends.slice(0, index);
    if (earlierBackends.some((other) => other.name === name)) {
      throw new UsageError(`two nodes are called "${name}"; names must be unique`);
    }
    if (earlierBackends.some((other) => other.grpcAddress === grpcAddress)) {
      throw new UsageError(`two nodes are at ${grpcAddress}; name each node once`);
    }
  }
  return backends;
}

function parseBackend(text: string): Backend {
  const equalsIndex = text.indexOf("=");
  const [grpcAddress = "", restAddress, ...extra] = text.slice(equalsIndex + 1).split(",");
  const name = equalsIndex < 0 ? grpcAddress : text.slice(0, equalsIndex);
  const addresses = restAddress === undefined ? [grpcAddress] : [grpcAddress, restAddress];
  const hasPorts = addresses.every((address) => parseAddress(address)?.port);
  if (hasPorts && extra.length === 0 && name !== "") return { name, grpcAddress, restAddress };
  const node = { ...defaultNodePorts, ...parseNodeAddress(text, "node") };
  const host = /^[^[].*:|^:/.test(node.host) ? `[${node.host}]` : node.host;
  const address = `${host}:${node.grpcPort}`;
  return {
    name: node.name ?? address,
    grpcAddress: address,
    restAddress: `${host}:${node.restPort}`,
  };
}
