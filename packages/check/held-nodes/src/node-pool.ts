import type { HeldState } from "@leaderlab/check-model";
import { createSeededRandom } from "@leaderlab/clock";
import type { LndConfig } from "@leaderlab/lnd-node";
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

/** Creates a pool of in-memory nodes that start on first use, and share one wallet. */
export function createNodePool(options: NodePoolOptions = {}): NodePool {
  return new InMemoryNodePool(options);
}

const maxPools = 8;
const poolsByFlags = new Map<string, NodePool>();

/** Returns the process-wide pool for a set of lnd flags, so that all probes share the same nodes. */
export function getSharedNodePool(flags: readonly string[] = []): NodePool {
  const key = JSON.stringify(flags);
  const nodes = poolsByFlags.get(key) ?? createNodePool({ flags });
  const [oldestKey] = poolsByFlags.keys();
  if (poolsByFlags.size >= maxPools && !poolsByFlags.has(key))
    poolsByFlags.delete(oldestKey ?? key);
  poolsByFlags.set(key, nodes);
  return nodes;
}

class InMemoryNodePool implements NodePool {
  readonly #seed: number;
  readonly #flags: readonly string[];
  #config: LndConfig | undefined;
  /** Keyed by how lnd is started, since several states share one serving node. */
  readonly #hosts = new Map<StartRecipe, Promise<SimulatedHost>>();

  constructor({ seed = 1, flags = [] }: NodePoolOptions) {
    this.#seed = seed;
    this.#flags = flags;
  }

  async node(state: HeldState): Promise<SimulatedNode> {
    const host = await this.#getHost(startRecipes[state]);
    const files = state === "tls-changed" ? withOtherCertificate(host) : host.files;
    return new InMemoryNode(state, { host, files, flags: this.#flags });
  }

  async stop(): Promise<void> {
    const hosts = [...this.#hosts.values()];
    this.#hosts.clear();
    await Promise.all(hosts.map(async (host) => (await host).stop()));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  /** Returns the host for a recipe. It is replaced if a client has unlocked or stopped its lnd. */
  async #getHost(recipe: StartRecipe): Promise<SimulatedHost> {
    const cachedHost = this.#hosts.get(recipe);
    if (cachedHost !== undefined && (await cachedHost).isHeld) return cachedHost;
    const pendingHost = this.#start(recipe);
    this.#hosts.set(recipe, pendingHost);
    return pendingHost;
  }

  async #start(recipe: StartRecipe): Promise<SimulatedHost> {
    this.#config ??= readConfig(this.#flags);
    const content = await this.#getInitialContent(recipe);
    const options = { config: this.#config, seed: this.#seed, content };
    const host = await startSimulatedHost(recipe, options);
    addOtherNetworks(host, this.#flags);
    return host;
  }

  async #getInitialContent(recipe: StartRecipe): Promise<HostContent> {
    if (recipe === walletCreator) return { files: new Map(), database: new Map() };
    const { files, database, config } = await this.#getHost(walletCreator);
    if (recipe.hasWallet !== false) return { files, database };
    const { certPath, keyPath } = config.tls;
    const isTlsFile = ([path]: readonly [string, unknown]) => path === certPath || path === keyPath;
    return { files: new Map([...files].filter(isTlsFile)), database: new Map() };
  }
}

function withOtherCertificate({ files, config }: SimulatedHost): Map<string, Uint8Array> {
  const renewedCertificate = pemFile("CERTIFICATE", createSeededRandom(0));
  return new Map(files).set(config.tls.certPath, renewedCertificate);
}

const walletCreator = startRecipes.UNLOCKED;
