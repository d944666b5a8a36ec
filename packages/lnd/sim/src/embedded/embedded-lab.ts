import type { ScaledClock } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import type { LightningNetwork } from "@leaderlab/lnd-lightning";
import { createRpcClient } from "@leaderlab/rpc/client";
import type { CallRecorder } from "./call-recorder.ts";
import type { Counterparty } from "./counterparty/counterparty.ts";
import { createCounterparty } from "./counterparty/create-counterparty.ts";
import { type CounterpartyNode, NodeDirectory } from "./counterparty/node-directory.ts";
import { payAndSettle } from "./counterparty/pay-invoice.ts";
import { whileRunning } from "./lab-clock.ts";
import type { RestartableNode } from "./restartable-node.ts";

/** A node of an `EmbeddedLab`. */
export interface EmbeddedNode {
  readonly node: RestartableNode;
  readonly recorder: CallRecorder;
  readonly cert: string;
  readMacaroon(): string;
  /** Stops the node for good, and deletes its files. */
  dispose(): Promise<void>;
}

/** Options of an `EmbeddedLab`. */
export interface EmbeddedLabOptions {
  readonly clock: ScaledClock;
  readonly lightning: LightningNetwork;
  /** The names of the nodes. The first is the app's node, and the others are its peers. */
  readonly names: readonly string[];
  /** Starts a further node, which adds itself to the lab. */
  startPeer(name: string): Promise<unknown>;
}

/** The nodes of one `startLnd` or `startNetwork` call, and their counterparty. */
export class EmbeddedLab {
  readonly clock: ScaledClock;
  readonly lightning: LightningNetwork;
  readonly counterparty: Counterparty;
  readonly #names: string[];
  readonly #nodes = new Map<string, EmbeddedNode>();
  readonly #directory: NodeDirectory;
  readonly #stopping = new AbortController();
  #addingPeer: Promise<unknown> | undefined;

  constructor({ clock, lightning, names, startPeer }: EmbeddedLabOptions) {
    this.clock = clock;
    this.lightning = lightning;
    this.#names = [...names];
    const timeoutClock = createRealClock();
    lightning.deliveries?.start(timeoutClock);
    this.#directory = new NodeDirectory({
      lightning,
      clock,
      timeoutClock,
      signal: this.#stopping.signal,
      chainHint: "pass { chain: true } to startLnd, or use startNetwork",
      network: () => this.#nodes.get(names[0] ?? "")?.node.config.network ?? "regtest",
      nodes: () => this.nodes,
      addPeer: (name) => {
        this.#addingPeer = whileRunning(clock, () => startPeer(name));
        return this.#addingPeer;
      },
      calls: () => [...this.#nodes.values()].flatMap(({ recorder }) => recorder.calls),
    });
    this.counterparty = createCounterparty(this.#directory);
  }

  /** The nodes that have started, in the order of their names. */
  get nodes(): readonly CounterpartyNode[] {
    return this.#names.flatMap((name, index) => {
      const found = this.#nodes.get(name);
      return found === undefined ? [] : [toCounterpartyNode(name, index > 0, found)];
    });
  }

  add(name: string, node: EmbeddedNode): void {
    if (!this.#names.includes(name)) this.#names.push(name);
    this.#nodes.set(name, node);
  }

  /** Implements `Lnd.payInvoice` for the node `name`. */
  payInvoice(name: string, request: string, amountMsat: bigint | undefined, signal: AbortSignal) {
    return payAndSettle(name, request, amountMsat, this.#directory, signal);
  }

  /** Stops all nodes, and deletes their files. */
  async stop(): Promise<void> {
    this.#stopping.abort(new Error("the lab was stopped"));
    const disposeAll = () => Promise.all([...this.#nodes.values()].map((node) => node.dispose()));
    // A peer that is still starting adds itself later, so it needs a second pass.
    await Promise.all([disposeAll(), this.#addingPeer?.then(disposeAll, () => {})]);
  }
}

function toCounterpartyNode(
  name: string,
  isPeer: boolean,
  { node, cert, readMacaroon }: EmbeddedNode,
): CounterpartyNode {
  return {
    name,
    isPeer,
    isServing: node.isRunning && node.process.state === "SERVER_ACTIVE",
    get macaroon() {
      return node.config.macaroons.isEnabled ? readMacaroon() : "";
    },
    connect: () => createRpcClient(node.ports.rpc, { ca: Buffer.from(cert) }),
    control: {
      stop: () => node.stop(),
      start: async () => (node.isRunning ? undefined : node.restart()),
    },
  };
}
