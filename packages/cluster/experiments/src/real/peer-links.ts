import { once } from "node:events";
import { rmSync } from "node:fs";
import { connect, createServer, type Server } from "node:net";
import { join } from "node:path";
import { type AppliedToxic, isLinkMeant, type Undo } from "@leaderlab/cluster-faults";
import { type Address, Link } from "@leaderlab/cluster-faults/links";
import { withSocketAddress } from "@leaderlab/files/system";
import { loopback, type RealDeps } from "./real-deps.ts";

/** A member's end of the peer links. */
export interface Peer {
  readonly name: string;
  /** The member's working directory. */
  readonly folder: string;
  /** The port on which the member listens for its peers. */
  readonly peerPort: number;
}

const reversed = { toServer: "toClient", toClient: "toServer", both: "both" } as const;

/** Returns the URL that a member advertises. etcd takes its host and port as a relative path. */
export const toPeerUrl = (name: string) => `unix://${toSocketName(name)}`;

const toSocketName = (name: string) => `${name}:2380`;

/**
 * A link from each etcd member to each other one. A member advertises the same URL to all its peers,
 * so a TCP relay could not tell who is calling. The URL therefore names a Unix socket, of which
 * every member has its own in its working directory.
 */
export class PeerLinks {
  readonly #deps: Pick<RealDeps, "clock" | "random">;
  readonly #links: Link[] = [];
  readonly #sockets: { readonly to: string; readonly path: string; readonly server: Server }[] = [];

  constructor(deps: Pick<RealDeps, "clock" | "random">) {
    this.#deps = deps;
  }

  async open(peers: readonly Peer[]): Promise<void> {
    for (const from of peers) for (const to of peers) if (from !== to) await this.#open(from, to);
  }

  /** Accepts connections to a member that is about to start. */
  async listen(member: string): Promise<void> {
    for (const { to, path, server } of this.#sockets) {
      if (to !== member || server.listening) continue;
      rmSync(path, { force: true });
      await withSocketAddress(path, (address) => once(server.listen(address), "listening"));
    }
  }

  /** Refuses connections to a member that is down, so that none reaches its next process. */
  shut(member: string): void {
    for (const { to, server } of this.#sockets) if (to === member) server.close();
  }

  /** Adds a toxic to the connections between two members, whichever of them has dialed. */
  addToxic({ link: selector, direction, toxic }: AppliedToxic): Undo {
    const undos = this.#links.flatMap((link) => {
      const { from, to } = link.name;
      if (isLinkMeant(link.name, selector)) return link.addToxic({ toxic, direction });
      if (!isLinkMeant({ from: to, to: from }, selector)) return [];
      return link.addToxic({ toxic, direction: reversed[direction] });
    });
    return async () => {
      for (const undo of undos) await undo();
    };
  }

  async close(): Promise<void> {
    for (const { server } of this.#sockets) server.close();
    await Promise.all(this.#links.map((link) => link.stop()));
  }

  async #open(from: Peer, to: Peer): Promise<void> {
    const path = join(from.folder, toSocketName(to.name));
    const { clock, random } = this.#deps;
    const name = { from: from.name, to: to.name };
    const link = new Link({ name, clock, random, readsGrpc: false });
    this.#links.push(link);
    const relay = await link.startRelay({ to: () => ({ host: loopback, port: to.peerPort }) });
    this.#sockets.push({ to: to.name, path, server: createForwarder(relay.address) });
  }
}

/** Creates a server that forwards each connection to `address`. */
function createForwarder(address: Address): Server {
  return createServer((client) => {
    const upstream = connect({ ...address, noDelay: true });
    client.on("error", () => upstream.destroy()).pipe(upstream);
    upstream.on("error", () => client.destroy()).pipe(client);
  });
}
