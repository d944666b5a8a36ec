import type { Clock, Random } from "@leaderlab/clock";
import { Link, type LinkRegistry, type Relay } from "@leaderlab/cluster-faults/links";
import { createEtcd3Client } from "@leaderlab/election-client/etcd3";
import { parseAddress, type SocketAddress, startLeaderProxy } from "@leaderlab/leader-proxy";
import { channelOptionsFor, createRpcClient } from "@leaderlab/rpc/client";
import { quoteInput } from "@leaderlab/text";
import { joinHostPort, toConnectAddress } from "../listen-address.ts";
import type { EtcdEndpoint } from "../node-flags.ts";
import type { RuntimeProxy, RuntimeProxyOptions } from "../runtime-proxy.ts";
import type { HostLinks } from "./host-links.ts";

export interface SocketsProxyDeps {
  /** The clock of the proxy's links. */
  readonly clock: Clock;
  /** The clock of the proxy itself. Default: `clock`. */
  readonly heartbeatClock?: Clock;
  readonly random: Random;
  readonly registry: LinkRegistry;
  readonly hosts: readonly { readonly machine: HostLinks }[];
  readonly options: RuntimeProxyOptions;
}

/** A proxy and its etcd relay, which refuses connections while etcd is down. */
export interface SocketsProxy extends RuntimeProxy {
  /** Undefined if the proxy does not watch etcd, or cannot reach it through a relay. */
  readonly etcdRelay: Relay | undefined;
}

const loopback = "127.0.0.1";

/**
 * Starts a proxy whose connections to nodes, to etcd and from clients all go through links. If a
 * port is in use, rejects with Node's error (such as EADDRINUSE) and leaves no port open.
 */
export async function startSocketsProxy(deps: SocketsProxyDeps): Promise<SocketsProxy> {
  const { clock, heartbeatClock = clock, random, registry, hosts, options } = deps;
  const { settings, etcd, prefix, onProxied } = options;
  const addLink = (from: string, to: string, readsGrpc = false) => {
    const link = new Link({ name: { from, to }, clock, random, readsGrpc });
    registry.add(link);
    return link;
  };
  const trackReply = (peer: string, onSent: () => void): void => {
    for (const gate of proxy.gates) {
      const client = gate.findClient(peer);
      if (client !== undefined) clientLink.trackReply(client, onSent);
    }
  };
  const backends = await Promise.all(hosts.map((host) => host.machine.openProxyRelays(trackReply)));
  const etcdRelay = etcd && (await relayEtcd(etcd, addLink));
  const client = etcd && connectEtcd(etcd, etcdRelay, heartbeatClock);
  const anyPort = { host: loopback, port: 0 };
  const relays: Relay[] = [];
  const proxy = await startLeaderProxy({
    backends,
    clock: heartbeatClock,
    grpc: anyPort,
    rest: anyPort,
    admin: { host: loopback, port: settings.adminPort ?? 0 },
    contract: settings.contract,
    ...(client && { election: { client, prefix } }),
    timings: settings.timings,
    onRoute: ({ name }) => onProxied(name),
    onFault: (error) => {
      throw error;
    },
  }).catch((error) => {
    client?.close();
    throw error;
  });
  const stop = async () => {
    await Promise.all(relays.map((relay) => relay.stop()));
    await proxy.stop();
    client?.close();
  };
  const clientLink = addLink("client", "proxy");
  const open = async (port: number | undefined, upstream: string | undefined) => {
    const to = requireAddress(upstream);
    const listen = { host: settings.host ?? loopback, port: port ?? 0 };
    const relay = await clientLink.startRelay({ listen, to: () => to });
    relays.push(relay);
    return toConnectAddress(joinHostPort(relay.address.host, relay.address.port));
  };
  try {
    const grpcAddress = await open(settings.grpcPort, proxy.grpcAddress);
    const restAddress = await open(settings.restPort, proxy.restAddress);
    return {
      tracker: proxy.tracker,
      grpcAddress,
      restAddress,
      adminAddress: proxy.adminAddress ?? null,
      etcdRelay,
      // Skip verification, because the certificate depends on which node leads.
      connect: () => createRpcClient(grpcAddress, { insecureSkipVerify: true }),
      stop,
    };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** Starts a relay in front of etcd, unless TLS verification would reject the relay's address. */
async function relayEtcd(
  { address, isTls, insecureSkipVerify }: EtcdEndpoint,
  addLink: (from: string, to: string, readsGrpc: boolean) => Link,
): Promise<Relay | undefined> {
  if (isTls && !insecureSkipVerify) return undefined;
  const to = requireAddress(address);
  return addLink("proxy", "etcd", !isTls).startRelay({ to: () => to });
}

function connectEtcd(
  { address, user, isTls, insecureSkipVerify }: EtcdEndpoint,
  relay: Relay | undefined,
  clock: Clock,
) {
  return createEtcd3Client({
    endpoints: [relay === undefined ? address : `${loopback}:${relay.address.port}`],
    clock,
    ...(user !== undefined && { user }),
    channelOptions: channelOptionsFor(isTls ? { insecureSkipVerify } : undefined),
  });
}

function requireAddress(text: string | undefined): SocketAddress {
  const address = parseAddress(text ?? "");
  if (address === undefined)
    throw new Error(`${quoteInput(text ?? "")} is not in the form HOST:PORT`);
  return address;
}
