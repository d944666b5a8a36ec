import type { Clock, Random } from "@leaderlab/clock";
import { FaultError, formatLinkName, parseLinkName } from "@leaderlab/cluster-faults";
import { Link, type LinkRegistry, type Relay } from "@leaderlab/cluster-faults/links";
import type { ClientUrlMapper } from "@leaderlab/etcd-server";
import { quoteInput } from "@leaderlab/text";
import type { EtcdEndpoint } from "../node-flags.ts";
import type { ProgramLink } from "../program-link.ts";

export interface ProgramLinksDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly registry: LinkRegistry;
  /** The second half of each link's name. Only traffic to `etcd`, the default, is parsed. */
  readonly server?: string;
}

/** The maximum number of programs with a link. */
const maxPrograms = 100;

/** Manages the links between external programs and etcd. */
export class ProgramLinks {
  readonly #deps: ProgramLinksDeps;
  /** Each program's relays, keyed by the etcd address that they forward to. */
  readonly #relays = new Map<string, ReadonlyMap<string, Relay>>();
  /** The addresses of the members that are down. `undefined` stands for all of them. */
  readonly #down = new Set<string | undefined>();

  constructor(deps: ProgramLinksDeps) {
    this.#deps = deps;
  }

  /** Opens a program's link. Rejects with a FaultError if the name is invalid or already in use. */
  async open(
    name: string,
    etcd: readonly Pick<EtcdEndpoint, "address" | "isTls">[],
  ): Promise<ProgramLink> {
    const { clock, random, registry, server = "etcd" } = this.#deps;
    const link = parseLinkName(`${name}:${server}`);
    if (link === undefined || name === "*") {
      throw new FaultError(
        `${quoteInput(name)} is not a valid program name: use letters, digits, . _ and -`,
      );
    }
    if (registry.names.includes(formatLinkName(link))) {
      throw new FaultError(`there is a link ${formatLinkName(link)} already`);
    }
    if (this.#relays.size >= maxPrograms) {
      throw new FaultError(`${maxPrograms} programs already have a link; remove one first`);
    }
    const programLink = new Link({
      name: link,
      clock,
      random,
      readsGrpc: server === "etcd" && etcd.every(({ isTls }) => !isTls),
    });
    registry.add(programLink);
    const relays = new Map<string, Relay>();
    this.#relays.set(name, relays);
    for (const { address } of etcd) {
      const { hostname: host, port } = new URL(`http://${address}`);
      const to = { host: host.replace(/^\[|\]$/g, ""), port: Number(port || 80) };
      const relay = await programLink.startRelay({ to: () => to });
      relays.set(address, relay);
      if (this.#down.has(address) || this.#down.has(undefined)) relay.shut();
    }
    return {
      name,
      endpoints: [...relays.values()].map(({ address }) => `${address.host}:${address.port}`),
      stats: () => ({
        bytes: programLink.traffic,
        acceptedConnections: sum(relays, (relay) => relay.acceptedConnections),
        openConnections: sum(relays, (relay) => relay.connections),
      }),
      addToxic: (toxic, direction) => programLink.addToxic({ toxic, direction }),
      hasPeer: (peer) => [...relays.values()].some((relay) => relay.isUpstreamPeer(peer)),
      addRpcFault: () => Promise.reject(new FaultError("only the built-in etcd can fail requests")),
      close: async () => {
        if (this.#relays.get(name) !== relays) return;
        this.#relays.delete(name);
        registry.remove(programLink);
        await programLink.stop();
      },
    };
  }

  /**
   * Rewrites the member list for callers that connected through a program's link, so that it
   * contains the link's addresses. Otherwise, clients that auto-sync their endpoints would
   * reconnect to etcd directly and bypass all faults.
   */
  readonly mapClientUrls: ClientUrlMapper = ({ name, clientUrls }, peer) => {
    const relays = [...this.#relays.values()].find((link) =>
      [...link.values()].some((relay) => relay.isUpstreamPeer(peer)),
    );
    const [url] = clientUrls;
    if (relays === undefined || url === undefined) return clientUrls;
    const [scheme, address = ""] = url.split("://");
    // The advertised URL may differ from the listen address. In that case, pick the relay by member
    // number: etcd-1 is first, and so on.
    const index = relays.size === 1 ? 0 : Number(name.split("-").at(-1)) - 1;
    const relay = relays.get(address) ?? [...relays.values()][index];
    return relay ? [`${scheme}://${relay.address.host}:${relay.address.port}`] : [];
  };

  /** Refuses connections to the etcd at `address`, or to all members if it is omitted, also on links that are opened later. */
  shut(address?: string): void {
    this.#down.add(address);
    for (const relay of this.#relaysTo(address)) relay.shut();
  }

  /** Reverts `shut`. */
  async reopen(address?: string): Promise<void> {
    this.#down.delete(address);
    for (const relay of this.#relaysTo(address)) await relay.open();
  }

  #relaysTo(address: string | undefined): readonly Relay[] {
    return [...this.#relays.values()].flatMap((relays) =>
      [...relays].flatMap(([to, relay]) => (address === undefined || to === address ? relay : [])),
    );
  }
}

function sum(relays: ReadonlyMap<string, Relay>, count: (relay: Relay) => number): number {
  return [...relays.values()].reduce((total, relay) => total + count(relay), 0);
}
