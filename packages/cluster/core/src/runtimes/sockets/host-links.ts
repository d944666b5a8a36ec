import type { Clock, Random } from "@leaderlab/clock";
import { faultKinds, type Undo } from "@leaderlab/cluster-faults";
import { type Address, Link, type LinkRegistry, type Relay } from "@leaderlab/cluster-faults/links";
import type { Backend } from "@leaderlab/leader-proxy";
import { ListenError, type LndConfig, type OpenPorts } from "@leaderlab/lnd-node";
import { joinHostPort } from "../listen-address.ts";

export interface HostLinksOptions {
  /** The node's name. */
  readonly name: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly registry: LinkRegistry;
  readonly hasIdleEtcdLink?: boolean | undefined;
}

interface ProxyPort {
  readonly link: Link;
  readonly to: { grpc: Address; rest: Address };
  readonly relays: readonly Relay[];
  /** Tracks a reply for the rest of its way, from the proxy to the client. */
  readonly trackReply: HostLinks["trackReply"];
}

/** An address on which nothing listens. */
const closedAddress: Address = { host: "127.0.0.1", port: 1 };

type Flag = ListenError["place"]["flag"];

/**
 * The links of one node, with a relay in front of etcd and in front of each of the node's
 * ports. Without faults the relays are transparent: a relay listens only while the node does, and
 * closes connections the way the node closes them.
 */
export class HostLinks {
  readonly #options: HostLinksOptions;
  readonly #clientLink: Link;
  readonly #idleLink: Link | undefined;
  #etcdLink: Link | undefined;
  /** The relays to etcd, keyed by member address. They all belong to `#etcdLink`. */
  readonly #etcdRelays = new Map<string, Relay>();
  #isEtcdDown = false;
  /** The etcd address given in the node's flags. */
  #etcdHost = "";
  /** The relays in front of the node's ports. They keep their addresses across restarts. */
  readonly #ports = new Map<string, { relay: Relay; to: Address }>();
  /** The relays through which the proxy reaches the node. */
  #proxyPort: ProxyPort | undefined;
  #freezeUndos: readonly Undo[] = [];

  constructor(options: HostLinksOptions) {
    this.#options = options;
    const { clock, random, registry, name } = options;
    const link = { from: "client", to: name };
    this.#clientLink = new Link({ name: link, clock, random, readsGrpc: false });
    registry.add(this.#clientLink);
    // A peer does not use etcd, but stored scenarios may inject faults into this link.
    if (!options.hasIdleEtcdLink) return;
    this.#idleLink = new Link({ name: { from: name, to: "etcd" }, clock, random, readsGrpc: true });
    registry.add(this.#idleLink);
  }

  /** Stops this node's links, and removes them from the registry. */
  async removeLinks(): Promise<void> {
    for (const link of [this.#clientLink, this.#etcdLink, this.#idleLink, this.#proxyPort?.link]) {
      if (link === undefined) continue;
      this.#options.registry.remove(link);
      await link.stop();
    }
  }

  /** Creates the link to the etcd in the node's configuration. */
  configure({ db, cluster }: Pick<LndConfig, "db" | "cluster">): void {
    const { etcd } = db;
    const needsEtcd = db.backend === "etcd" || cluster.enableLeaderElection;
    if (this.#etcdLink !== undefined || !needsEtcd || !canRelay(etcd)) return;
    const { name: from, clock, random, registry } = this.#options;
    const name = { from, to: "etcd" };
    this.#etcdLink = new Link({ name, clock, random, readsGrpc: etcd.disableTls });
    this.#etcdHost = etcd.host;
    registry.add(this.#etcdLink);
  }

  /**
   * Simulates a paused process: connections are still accepted, but incoming data is left unread.
   */
  freeze(): void {
    if (this.#freezeUndos.length > 0) return;
    const toxic = faultKinds.blackhole.toxic({});
    const links = [this.#clientLink, this.#etcdLink, this.#proxyPort?.link].filter(
      (link) => link !== undefined,
    );
    this.#freezeUndos = links.map((link) => link.addToxic({ toxic, direction: "both" }));
  }

  /** Reverts `freeze`. */
  async unfreeze(): Promise<void> {
    const undos = this.#freezeUndos;
    this.#freezeUndos = [];
    for (const undo of undos) await undo();
  }

  /** Opens the relays of the link `proxy:NAME`. Must be called before the node first starts. */
  async openProxyRelays(trackReply: ProxyPort["trackReply"]): Promise<Backend> {
    const { name, clock, random, registry } = this.#options;
    const link = new Link({ name: { from: "proxy", to: name }, clock, random, readsGrpc: false });
    registry.add(link);
    const to = { grpc: closedAddress, rest: closedAddress };
    const grpc = await link.startRelay({ to: () => to.grpc });
    const rest = await link.startRelay({ to: () => to.rest });
    this.#proxyPort = { link, to, relays: [grpc, rest], trackReply };
    for (const relay of this.#proxyPort.relays) relay.shut();
    const formatAddress = ({ address: { host, port } }: Relay) => `${host}:${port}`;
    return { name, grpcAddress: formatAddress(grpc), restAddress: formatAddress(rest) };
  }

  /** Implements `HostEnvironment.trackReply` for clients that connect directly or through the proxy. */
  trackReply(peer: string, onSent: () => void): void {
    const proxy = this.#proxyPort;
    this.#clientLink.trackReply(peer, onSent);
    proxy?.link.trackReply(peer, (proxyAddress) => proxy.trackReply(proxyAddress, onSent));
  }

  /** Resets the connection of the direct client that the node sees as `peer`. */
  resetConnection(peer: string): void {
    this.#clientLink.resetConnection(peer);
  }

  /** Returns true if the node connects to the etcd at `address`. */
  usesEtcd(address: string): boolean {
    return this.#etcdHost === address;
  }

  /** Makes the etcd relay refuse connections while etcd is down. */
  closeEtcdRelay(): void {
    this.#isEtcdDown = true;
    this.#etcdRelays.get(this.#etcdHost)?.shut();
  }

  async openEtcdRelay(): Promise<void> {
    this.#isEtcdDown = false;
    await this.#etcdRelays.get(this.#etcdHost)?.open();
  }

  /** Returns the address through which the node reaches `endpoint`. */
  toRelayAddress(endpoint: string): string {
    const relay = this.#etcdRelays.get(endpoint);
    if (relay === undefined) return endpoint;
    // Keep the name `localhost`, which etcd's certificate may have instead of the address.
    const host = parseAddress(endpoint).host === "localhost" ? "localhost" : relay.address.host;
    return `${host}:${relay.address.port}`;
  }

  /**
   * Opens the configured addresses as relays to the ports on which the node really listens. Stopping
   * the result also stops `internalPorts`. Rejects with a ListenError if an address is in use.
   */
  async expose(
    { rpc, rest }: Pick<LndConfig, "rpc" | "rest">,
    internalPorts: OpenPorts,
  ): Promise<OpenPorts> {
    const openedRelays: Relay[] = [...(this.#proxyPort?.relays ?? [])];
    const open = async (
      flag: Flag,
      listeners: typeof rpc.listeners,
      addresses: readonly string[],
    ) => {
      const relays: Relay[] = [];
      for (const [index, address] of addresses.entries()) {
        relays.push(
          await this.#openPort(flag, `${flag} ${index}`, listeners[index], parseAddress(address)),
        );
        openedRelays.push(...relays.slice(-1));
      }
      return relays.map(({ address: { host, port } }) => joinHostPort(host, port));
    };
    const closeRelays = () => {
      for (const relay of openedRelays) relay.shut();
    };
    try {
      const rpcAddresses = await open("rpclisten", rpc.listeners, internalPorts.rpcAddresses);
      const restAddresses = await open("restlisten", rest.listeners, internalPorts.restAddresses);
      await this.#openProxyPort(internalPorts);
      const stop = async () => {
        closeRelays();
        await internalPorts.stop();
        // Unfreeze the links, so that clients see a paused process exit like any other.
        await this.unfreeze();
      };
      return { rpcAddresses, restAddresses, stop };
    } catch (error) {
      closeRelays();
      await internalPorts.stop();
      throw error;
    }
  }

  async #openProxyPort({ rpcAddresses: [grpc], restAddresses: [rest] }: OpenPorts): Promise<void> {
    const port = this.#proxyPort;
    if (port === undefined) return;
    port.to.grpc = grpc === undefined ? closedAddress : parseAddress(grpc);
    port.to.rest = rest === undefined ? closedAddress : parseAddress(rest);
    for (const relay of port.relays) await relay.open();
  }

  /**
   * Starts the relay to an etcd member, unless it exists. Must be called before the node starts.
   * The default is the node's own member.
   */
  async startEtcdRelay(endpoint = this.#etcdHost): Promise<void> {
    if (this.#etcdLink === undefined || this.#etcdRelays.has(endpoint)) return;
    const to = parseAddress(endpoint);
    const relay = await this.#etcdLink.startRelay({ to: () => to });
    this.#etcdRelays.set(endpoint, relay);
    if (this.#isEtcdDown && endpoint === this.#etcdHost) relay.shut();
  }

  async #openPort(
    flag: Flag,
    key: string,
    listener: LndConfig["rpc"]["listeners"][number] | undefined,
    to: Address,
  ): Promise<Relay> {
    const existing = this.#ports.get(key);
    const listen =
      listener === undefined || "socketPath" in listener
        ? { host: "127.0.0.1", port: 0 }
        : listener;
    try {
      if (existing !== undefined) {
        existing.to = to;
        await existing.relay.open();
        return existing.relay;
      }
      const port: { relay: Relay; to: Address } = {
        to,
        relay: await this.#clientLink.startRelay({
          listen: { host: listen.host, port: listen.port },
          to: () => port.to,
        }),
      };
      this.#ports.set(key, port);
      return port.relay;
    } catch (error) {
      const address = `${listen.host}:${listen.port}`;
      const reason = error instanceof Error ? error.message : String(error);
      throw new ListenError(reason, { address, flag });
    }
  }
}

/**
 * Returns true if etcd can be reached through a loopback relay. That would fail TLS verification
 * for a remote host name.
 */
function canRelay(etcd: LndConfig["db"]["etcd"]): boolean {
  if (!/^[^,]+:\d+$/.test(etcd.host)) return false;
  return etcd.disableTls || etcd.insecureSkipVerify || /^(localhost|127\.0\.0\.1):/.test(etcd.host);
}

function parseAddress(text: string): Address {
  const colon = text.lastIndexOf(":");
  return {
    host: text.slice(0, colon).replace(/^\[|\]$/g, ""),
    port: Number(text.slice(colon + 1)),
  };
}
