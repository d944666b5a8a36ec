import { createVirtualClock, settle } from "@leaderlab/clock";
import { Ledger } from "@leaderlab/ledger";
import { Deferred } from "@leaderlab/lnd-node";
import { createLightningNetwork, type LightningNetwork } from "../htlc/lightning-network.ts";
import { ln } from "./memory-lab.ts";
import { MemoryNode } from "./memory-node.ts";

/** In-memory nodes whose ledger can be saved and restored, as that of a stored lab is. */
export class RestartableLab {
  readonly clock = createVirtualClock();
  readonly nodes: readonly MemoryNode[];
  ledger = new Ledger(() => this.clock.unixNow());
  lightning = this.#createNetwork(Promise.resolve());
  readonly #stopped: Set<MemoryNode>;
  readonly #records = new Map<string, string>();

  /** Creates the nodes, which are stopped until `startAll`. */
  constructor(size: number) {
    const lab = this;
    this.nodes = Array.from(
      { length: size },
      (_, seed) =>
        new MemoryNode({
          clock: this.clock,
          seed,
          get lightning() {
            return lab.lightning;
          },
        }),
    );
    this.#stopped = new Set(this.nodes);
  }

  isRunning(node: MemoryNode): boolean {
    return !this.#stopped.has(node);
  }

  async stop(node: MemoryNode): Promise<void> {
    if (this.isRunning(node)) await node.process.kill();
    this.#stopped.add(node);
  }

  /** Starts the stopped nodes, and advances the clock by a second. */
  async startAll(): Promise<void> {
    for (const node of this.#stopped) await node.launch(["--noseedbackup", "--accept-keysend"]);
    this.#stopped.clear();
    await this.clock.advance(1000);
    for (const node of this.nodes) node.key = (await node.call(ln.GetInfo)).identity_pubkey;
  }

  /** Restarts everything from saved records. A crash saves nothing of what stopping changes. */
  async restart(isCrash: boolean): Promise<void> {
    this.save();
    for (const node of this.nodes) await this.stop(node);
    await settle();
    if (!isCrash) this.save();
    const restored = new Deferred<void>();
    this.ledger = new Ledger(() => this.clock.unixNow(), [...this.#records]);
    this.lightning = this.#createNetwork(restored.promise);
    await this.startAll();
    restored.resolve();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const node of this.nodes) await this.stop(node);
  }

  #createNetwork(restored: Promise<void>): LightningNetwork {
    return { ...createLightningNetwork({ ledger: this.ledger }), restored };
  }

  /** Saves the changes since the last call. */
  save(): void {
    for (const [key, text] of this.ledger.takeChanges()) {
      if (text === undefined) this.#records.delete(key);
      else this.#records.set(key, text);
    }
  }
}
