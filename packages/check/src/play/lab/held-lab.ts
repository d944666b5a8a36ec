import { rmSync } from "node:fs";
import { join } from "node:path";
import type { Clock, Random } from "@leaderlab/clock";
import { createRunFolder } from "@leaderlab/cluster/run-folder";
import { checkOptions, type OptionTable } from "@leaderlab/options";
import type { HeldState } from "../../model/check-report.ts";
import type { HeldNode, HeldNodeSlot, HeldPorts } from "./held-node.ts";
import { takePorts } from "./held-node-ports.ts";
import { holdState } from "./hold-state.ts";
import { makeWalletFolder } from "./wallet-folder.ts";

export interface HeldLabOptions {
  readonly clock: Clock;
  readonly random: Random;
}

/** How to reach a node. */
export interface HeldNodeOptions {
  /** How late `slow` answers; default 1000, Kubernetes' timeout. Irrelevant for other states. */
  readonly slowMs?: number;
}

/** Options of a node at its own ports. */
export interface HoldOptions extends HeldNodeOptions {
  /** Default, and where 0: free ports. */
  readonly ports?: HeldPorts;
  /** Whether it can be paused and resumed, as by signals, without a restart; default false. */
  readonly isStoppable?: boolean;
}

/** Nodes held in every state. */
export interface HeldLab extends AsyncDisposable {
  /** The lab's own node in a state. It is started at the first request, and runs as long as the lab. */
  node(state: HeldState, options?: HeldNodeOptions): Promise<HeldNode>;
  /**
   * Holds another node, until it is released. Rejects with lnd-sim's ListenError, or Node's error, when a port is in
   * use.
   */
  hold(state: HeldState, options?: HoldOptions): Promise<HeldNodeSlot>;
  /** Ends every node, cuts every connection and removes all files. */
  stop(): Promise<void>;
}

const defaultSlowMs = 1000;

/** Creates a lab. Nothing is started yet; only this user can read its folder. */
export async function startHeldLab(options: HeldLabOptions): Promise<HeldLab> {
  checkOptions("startHeldLab", options, heldLabTable);
  return new Lab(options);
}

class Lab implements HeldLab {
  readonly #parts: HeldLabOptions;
  readonly #folder = createRunFolder("held");
  readonly #nodes = new Map<string, Promise<HeldNodeSlot>>();
  readonly #held = new Set<Promise<HeldNodeSlot>>();
  #walletFolder: Promise<string> | undefined;
  #folders = 0;
  #isStopped = false;

  constructor(parts: HeldLabOptions) {
    this.#parts = parts;
  }

  node(state: HeldState, { slowMs = defaultSlowMs }: HeldNodeOptions = {}): Promise<HeldNode> {
    const key = state === "slow" ? `${state} ${slowMs}` : state;
    const known = this.#nodes.get(key);
    if (known !== undefined) return known;
    const node = this.hold(state, { slowMs });
    this.#nodes.set(key, node);
    return node;
  }

  hold(state: HeldState, options: HoldOptions = {}): Promise<HeldNodeSlot> {
    checkOptions("hold", options, holdTable);
    if (this.#isStopped) throw new Error("the lab has stopped");
    const place = this.#hold(state, options);
    this.#held.add(place);
    place.catch(() => this.#held.delete(place));
    return place;
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    const places = await Promise.allSettled(this.#held);
    await Promise.all(
      places.map((place) => (place.status === "fulfilled" ? place.value.release() : undefined)),
    );
    await this.#walletFolder?.catch(() => {});
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  async #hold(state: HeldState, options: HoldOptions): Promise<HeldNodeSlot> {
    const { slowMs = defaultSlowMs, ports = { rest: 0, rpc: 0 }, isStoppable = false } = options;
    const walletFolder = await this.#wallet();
    return takePorts(state, (wanted, at) => {
      this.#folders += 1;
      const lndDir = join(this.#folder, `${this.#folders}-${wanted}`, ".lnd");
      const parts = { ...this.#parts, lndDir, walletFolder, slowMs, isStoppable };
      return { lndDir, hold: holdState(wanted, { ...parts, ports: at ?? ports }) };
    });
  }

  /** One wallet for all: nodes of a cluster have the same identity. */
  #wallet(): Promise<string> {
    const path = join(this.#folder, "wallet", ".lnd");
    this.#walletFolder ??= makeWalletFolder(path, this.#parts).then(() => path);
    return this.#walletFolder;
  }
}

/** The options of `startHeldLab`. */
const heldLabTable: OptionTable<HeldLabOptions> = { clock: true, random: true };

/** The options of a held node. */
const holdTable: OptionTable<HoldOptions> = {
  slowMs: true,
  ports: { rest: true, rpc: true },
  isStoppable: true,
};
