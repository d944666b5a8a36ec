import type { Clock, Random } from "@leaderlab/clock";
import { Link, type LinkRegistry, type Relay } from "@leaderlab/cluster-faults/links";

/** The links `NODE:postgres` to a server on 127.0.0.1. Their relays listen only while it does. */
export class PostgresLinks {
  readonly #deps: { readonly clock: Clock; readonly random: Random };
  readonly #routes = new Map<string, { readonly link: Link; relay?: Relay }>();
  #isShut = false;

  constructor(deps: { readonly clock: Clock; readonly random: Random }) {
    this.#deps = deps;
  }

  /** Adds a node's link, unless it exists. */
  add(node: string, registry: LinkRegistry): void {
    if (this.#routes.has(node)) return;
    const { clock, random } = this.#deps;
    const name = { from: node, to: "postgres" };
    const link = new Link({ name, clock, random, readsGrpc: false });
    registry.add(link);
    this.#routes.set(node, { link });
  }

  /** Returns the port that leads over a node's link to the server's `port`. */
  async relay(node: string, port: number): Promise<number> {
    const route = this.#routes.get(node);
    if (route === undefined) return port;
    route.relay ??= await route.link.startRelay({ to: () => ({ host: "127.0.0.1", port }) });
    if (this.#isShut) route.relay.shut();
    return route.relay.address.port;
  }

  async open(): Promise<void> {
    this.#isShut = false;
    for (const { relay } of this.#routes.values()) await relay?.open();
  }

  shut(): void {
    this.#isShut = true;
    for (const { relay } of this.#routes.values()) relay?.shut();
  }
}
