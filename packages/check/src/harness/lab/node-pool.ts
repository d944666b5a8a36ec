import { createSeededRandom } from "@leaderlab/clock";
import type { LndConfig } from "@leaderlab/lnd-sim";
import type { HeldState } from "../../model/check-report.ts";
import { addOtherNetworks } from "./client-files.ts";
import { InMemoryNode } from "./in-memory-node.ts";
import {
  type HostContent,
  pemFile,
  readConfig,
  type SimulatedHost,
  startSimulatedHost,
} from "./simulated-host.ts";
import type { NodePool, NodePoolOptions, SimulatedNode } from "./simulated-node.ts";
import { type StartRecipe, startRecipes } from "./start-recipes.ts";

/**
 * Creates a pool of in-memory nodes, which start on first use. They share one wallet, as the nodes
 * of a cluster do.
 */
export function createNodePool(options: NodePoolOptions = {}): NodePool {
  return new InMemoryNodePool(options);
}

/** The maximum number of cached pools. */
const maxPools = 8;
const byFlags = new Map<string, NodePool>();

/**
 * Returns the process-wide pool for a set of lnd flags, so that all probes share the same nodes.
 */
export function getSharedNodePool(flags: readonly string[] = []): NodePool {
  const key = JSON.stringify(flags);
  const nodes = byFlags.get(key) ?? createNodePool({ flags });
  const [oldest] = byFlags.keys();
  if (byFlags.size >= maxPools && !byFlags.has(key)) byFlags.delete(oldest ?? key);
  byFlags.set(key, nodes);
  return nodes;
}

class InMemoryNodePool implements NodePool {
  readonly #seed: number;
  readonly #flags: readonly string[];
  #config: LndConfig | undefined;
  /** Keyed by how lnd is started, since several states share one serving node. */
  readonly #machines = new Map<StartRecipe, Promise<SimulatedHost>>();

  constructor({ seed = 1, flags = [] }: NodePoolOptions) {
    this.#seed = seed;
    this.#flags = flags;
  }

  async node(state: HeldState): Promise<SimulatedNode> {
    const machine = await this.#machine(startRecipes[state]);
    const files = state === "tls-changed" ? withOtherCertificate(machine) : machine.files;
    return new InMemoryNode(state, { machine, files, flags: this.#flags });
  }

  async stop(): Promise<void> {
    const machines = [...this.#machines.values()];
    this.#machines.clear();
    await Promise.all(machines.map(async (machine) => (await machine).stop()));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  /**
   * Returns the host for a state. If a client has unlocked or stopped its lnd, the host is replaced
   * first.
   */
  async #machine(start: StartRecipe): Promise<SimulatedHost> {
    const known = this.#machines.get(start);
    if (known !== undefined && (await known).isHeld) return known;
    const started = this.#start(start);
    this.#machines.set(start, started);
    return started;
  }

  async #start(start: StartRecipe): Promise<SimulatedHost> {
    this.#config ??= readConfig(this.#flags);
    const content = await this.#content(start);
    const options = { config: this.#config, seed: this.#seed, content };
    const machine = await startSimulatedHost(start, options);
    addOtherNetworks(machine, this.#flags);
    return machine;
  }

  /**
   * Returns a machine's initial content. The first node with a wallet creates it, and the others
   * get a copy.
   */
  async #content(start: StartRecipe): Promise<HostContent> {
    if (start === walletCreator) return { files: new Map(), database: new Map() };
    const { files, database, config } = await this.#machine(walletCreator);
    if (start.hasWallet !== false) return { files, database };
    const { certPath, keyPath } = config.tls;
    const isTlsFile = ([path]: readonly [string, unknown]) => path === certPath || path === keyPath;
    return { files: new Map([...files].filter(isTlsFile)), database: new Map() };
  }
}

/** Returns the files after a certificate renewal that lnd has not picked up. */
function withOtherCertificate({ files, config }: SimulatedHost): Map<string, Uint8Array> {
  const renewed = pemFile("CERTIFICATE", createSeededRandom(0));
  return new Map(files).set(config.tls.certPath, renewed);
}

const walletCreator = startRecipes.UNLOCKED;
