import type { ListenAddress, ServedTraffic } from "../../api/listeners/listeners.ts";
import type { EtcdOptions } from "../etcd-options.ts";

const maxPort = 65_535;

/** Groups `listen` by the traffic that each address serves, with client traffic before metrics. */
function groupByTraffic(listen: readonly ListenAddress[]): ListenAddress[][] {
  const kinds: readonly ServedTraffic[] = ["grpc+http", "grpc", "http", "metrics"];
  return kinds
    .map((kind) => listen.filter(({ serves = "grpc+http" }) => serves === kind))
    .filter((group) => group.length > 0);
}

function resolveListen({ listen, host = "127.0.0.1", port = 0, ports }: EtcdOptions) {
  return listen ?? (ports ?? [port]).map((memberPort) => ({ host, port: memberPort }));
}

/**
 * Returns the listen addresses of the member at `index`. For each kind of traffic, the options list
 * either one address per member or only the first member's address. A single address is expanded to
 * consecutive ports. With a per-member list, members that are added later get free ports.
 */
export function memberAddresses(options: EtcdOptions, index: number): readonly ListenAddress[] {
  return groupByTraffic(resolveListen(options)).map((group) => {
    const [first] = group;
    const isConsecutive = group.length === 1 && options.ports === undefined;
    const port = isConsecutive && first?.port ? first.port + index : 0;
    return group[index] ?? { ...first, port };
  });
}

/** Throws a RangeError unless the options give each of `members` its own TCP ports. */
export function checkMemberAddresses(options: EtcdOptions, members: number): void {
  const listen: readonly ListenAddress[] = resolveListen(options);
  const option = options.listen === undefined ? "port" : "listen";
  if (listen.some(({ socketPath }) => socketPath !== undefined)) {
    throw new RangeError("listen: members cannot use Unix sockets. Pass TCP ports instead");
  }
  if (listen.every(({ serves }) => serves === "metrics")) {
    throw new RangeError("listen: members need an address for client traffic");
  }
  for (const group of groupByTraffic(listen)) {
    const { port = 0 } = group[0] ?? {};
    if (group.length !== 1 && group.length !== members) {
      throw new RangeError(
        `listen: pass one address, or one for each of the ${members} members, not ${group.length}`,
      );
    }
    if (group.length === 1 && port + members - 1 > maxPort) {
      throw new RangeError(`${option}: the ports after ${port} are too few for ${members} members`);
    }
  }
}
