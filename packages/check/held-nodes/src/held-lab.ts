import { rmSync } from "node:fs";
import { join } from "node:path";
import { type HeldState, heldStates } from "@leaderlab/check-model";
import { type Clock, createRealClock, createSystemRandom, type Random } from "@leaderlab/clock";
import { createRunFolder } from "@leaderlab/lnd-node/run-folder";
import { checkOptions, is, type OptionTable, type WithDurations } from "@leaderlab/options";
import type { HeldNode, HeldNodeSlot, HeldPorts } from "./held-node.ts";
import { createSlot } from "./held-node-ports.ts";
import { holdState } from "./hold-state.ts";
import { makeWalletFolder } from "./wallet-folder.ts";

export interface HeldLabOptions {
  readonly clock: Clock;
  readonly random: Random;
}

export interface HeldNodeOptions {
  /** The response delay in the `slow` state, in milliseconds. Default: 1000, the kubelet's timeout. */
  readonly slowMs?: number;
}

export interface HoldOptions extends HeldNodeOptions {
  /** The ports to listen on. A port of 0 picks a free one, which is the default. */
  readonly ports?: HeldPorts;
  /** Whether the node can be paused and resumed, as with SIGSTOP and SIGCONT. Default: false. */
  readonly isStoppable?: boolean;
}

/** Runs simulated nodes on real ports. Each node is held (kept) in a chosen state. */
export interface HeldLab extends AsyncDisposable {
  /** Returns a shared node in this state. It starts on first use, and runs until the lab stops. */
  node(state: HeldState, options?: WithDurations<HeldNodeOptions>): Promise<HeldNode>;
  /** Starts a separate node that runs until it is released. Rejects if a port is in use. */
  hold(state: HeldState, options?: WithDurations<HoldOptions>): Promise<HeldNodeSlot>;
  /** Stops every node, closes all connections and removes all files. */
  stop(): Promise<void>;
}

const defaultSlowMs = 1000;

/**
 * Creates a lab. Nodes start on demand, in a folder that only the current user can read.
 *
 * @example
 * await using lab = await startHeldLab();
 * const node = await lab.hold("LOCKED");
 * await node.moveTo("SERVER_ACTIVE");
 */
export async function startHeldLab(options: Partial<HeldLabOptions> = {}): Promise<HeldLab> {
  const checked: Partial<HeldLabOptions> = checkOptions("startHeldLab", options, heldLabTable);
  const { clock = createRealClock(), random = createSystemRandom() } = checked;
  return new Lab({ clock, random });
}

class Lab implements HeldLab {
  readonly #options: HeldLabOptions;
  readonly #folder = createRunFolder("held");
  readonly #nodes = new Map<string, Promise<HeldNodeSlot>>();
  readonly #slots = new Set<Promise<HeldNodeSlot>>();
  #walletFolder: Promise<string> | undefined;
  #folderCount = 0;
  #isStopped = false;

  constructor(options: HeldLabOptions) {
    this.#options = options;
  }

  node(state: HeldState, options?: WithDurations<HeldNodeOptions>): Promise<HeldNode> {
    const { slowMs = defaultSlowMs } = checkOptions<HeldNodeOptions>("node", options, {
      slowMs: is.milliseconds,
    });
    const key = state === "slow" ? `${state} ${slowMs}` : state;
    const existingNode = this.#nodes.get(key);
    if (existingNode !== undefined) return existingNode;
    const node = this.hold(state, { slowMs });
    this.#nodes.set(key, node);
    return node;
  }

  hold(state: HeldState, options?: WithDurations<HoldOptions>): Promise<HeldNodeSlot> {
    is.oneOf(heldStates)(state, "hold: the state");
    const checked = checkOptions("hold", options, holdTable);
    if (this.#isStopped) throw new Error("the lab has stopped");
    const slot = this.#hold(state, checked);
    this.#slots.add(slot);
    slot.catch(() => this.#slots.delete(slot));
    return slot;
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    const slots = await Promise.allSettled(this.#slots);
    await Promise.all(
      slots.map((slot) => (slot.status === "fulfilled" ? slot.value.release() : undefined)),
    );
    await this.#walletFolder?.catch(() => {});
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  async #hold(state: HeldState, options: HoldOptions): Promise<HeldNodeSlot> {
    const { slowMs = defaultSlowMs, ports = { rest: 0, rpc: 0 }, isStoppable = false } = options;
    const walletFolder = await this.#ensureWallet();
    return createSlot(state, ports, (targetState, slotPorts) => {
      this.#folderCount += 1;
      const lndDir = join(this.#folder, `${this.#folderCount}-${targetState}`, ".lnd");
      const context = { ...this.#options, lndDir, walletFolder, slowMs, isStoppable };
      return { lndDir, heldProcess: holdState(targetState, { ...context, ports: slotPorts }) };
    });
  }

  #ensureWallet(): Promise<string> {
    const path = join(this.#folder, "wallet", ".lnd");
    this.#walletFolder ??= makeWalletFolder(path, this.#options).then(() => path);
    return this.#walletFolder;
  }
}

const heldLabTable: OptionTable<HeldLabOptions> = { clock: is.clock, random: is.random };

const holdTable: OptionTable<HoldOptions> = {
  slowMs: is.milliseconds,
  ports: { rest: is.port, rpc: is.port },
  isStoppable: is.boolean,
};
