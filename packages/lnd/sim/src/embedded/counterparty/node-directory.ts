import type { Clock } from "@leaderlab/clock";
import { type LightningNetwork, setupCallKey } from "@leaderlab/lnd-lightning";
import type { Network } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import type { CallSettings, RpcClient } from "@leaderlab/rpc/client";
import { formatInput } from "@leaderlab/text";
import type { CallableNode, ChannelNetwork } from "../channel-network.ts";
import type { LabCall } from "../logged-call.ts";
import { requireString } from "./arguments.ts";
import { CounterpartyError, unavailable } from "./errors.ts";
import type { RealNodes } from "./real-nodes.ts";

/** A Lightning node that the counterparty can act on. A cluster counts as one node. */
export interface CounterpartyNode extends CallableNode {
  /** Other names for the same wallet, such as those of a cluster's nodes. */
  readonly aliases?: readonly string[];
  /** Tells the node from a removed one that had the same name. Default: the name. */
  readonly key?: object;
  /** Whether the node belongs to the counterparty. By default, peers pay and create invoices. */
  readonly isPeer: boolean;
  readonly isServing: boolean;
  /** Resolves when the node is serving, or when none of its processes is running. */
  waitUntilStarted?(signal: AbortSignal): Promise<void>;
  /** @internal Resolves when the node can reach its database. Rejects if it cannot. */
  waitForDatabase?(signal: AbortSignal): Promise<void>;
  /** @internal Throws if the node has lost its chain backend, without which its payment would hang. */
  requireBackend?(): void;
  /** @internal Returns why the node does not serve or reach its database, and what to do. */
  findProblem?(): string | undefined;
  /** @internal The public key in hex, if the lab knows it. */
  readonly pubkey?: string | undefined;
  /** Stops and starts the node. Both do nothing if it is in that state already. */
  readonly control?: { stop(): Promise<unknown>; start(): Promise<unknown> };
}

/** What the counterparty needs from a lab. */
export interface CounterpartyDeps {
  readonly lightning: LightningNetwork;
  /** The chain to mine on and fund from. Default: that of `lightning`. */
  readonly chain?: ChannelNetwork | undefined;
  /** @internal Set if the nodes are real programs. */
  readonly real?: RealNodes | undefined;
  /** The clock by which invoices expire. */
  readonly clock: Pick<Clock, "unixNow">;
  /** The clock for timeouts. Pausing or speeding up the lab must not affect it. */
  readonly timeoutClock: Clock;
  /** Aborts when the lab stops. */
  readonly signal: AbortSignal;
  /** Says how to start a lab that has a chain. */
  readonly chainHint: string;
  network(): Network;
  nodes(): readonly CounterpartyNode[];
  /** Starts a new peer, and resolves when it is serving. */
  addPeer(name: string): Promise<unknown>;
  /** Returns the recorded calls of all nodes. */
  calls(): readonly LabCall[];
  /** @internal Waits for nodes to start, which may need a paused clock to advance. Default: it polls. */
  waitForNodes?(isReady: () => Promise<boolean>, signal: AbortSignal): Promise<void>;
  /** @internal Returns what may keep an operation from ending, for use in a timeout's message. */
  findObstacle?(): string | undefined;
  /** Awaits an operation. A simulated lab advances its clock until the operation settles. */
  finish?<T>(work: Promise<T>, operation?: string): Promise<T>;
}

/** How often a wait checks its condition, in milliseconds. */
export const pollIntervalMs = 20;

/** How long an operation may take, in milliseconds. */
export const timeoutMs = 30_000;

/** Finds a lab's nodes by name or by public key, and calls them. */
export class NodeDirectory {
  readonly deps: CounterpartyDeps;
  readonly #identities = new Map<object | string, string>();
  #nextHtlcIndex = 0;

  constructor(deps: CounterpartyDeps) {
    this.deps = deps;
  }

  /** Returns a new index for an HTLC that comes from outside the lab. */
  nextHtlcIndex(): number {
    return this.#nextHtlcIndex++;
  }

  find(name: string): CounterpartyNode | undefined {
    return this.deps.nodes().find((node) => node.name === name || node.aliases?.includes(name));
  }

  /** Like `find`, but throws if there is no such node. `role` names the argument. */
  node(role: string, name: unknown): CounterpartyNode {
    const found = this.find(requireString(role, name));
    if (found !== undefined) return found;
    const names = this.deps.nodes().map((node) => node.name);
    const message = `there is no node ${formatInput(name)}, only ${names.join(", ")}`;
    throw new CounterpartyError("notFound", message);
  }

  /** Waits for a node that is starting or failing over, and throws if it is offline. */
  async requireOnline(node: CounterpartyNode, signal: AbortSignal): Promise<CounterpartyNode> {
    await node.waitUntilStarted?.(signal);
    const current = this.node("node", node.name);
    if (current.isServing) return current;
    throw unavailable(describeOffline(current));
  }

  /** Like `requireOnline`, but also throws if the node cannot reach its database. */
  async requireServing(node: CounterpartyNode, signal: AbortSignal): Promise<CounterpartyNode> {
    await (await this.requireOnline(node, signal)).waitForDatabase?.(signal);
    return this.requireOnline(node, signal);
  }

  /** Returns a node's public key, or undefined if it has not been seen serving. */
  async identify(node: CounterpartyNode, signal: AbortSignal): Promise<string | undefined> {
    const { key = node.name, pubkey } = node;
    if (pubkey !== undefined) return pubkey;
    if (!this.#identities.has(key) && node.isServing) {
      const info = await this.call(node, signal, (client, settings) =>
        client.unary(lnd.lightning.methods.GetInfo, {}, settings),
      ).catch(() => undefined);
      if (info !== undefined) this.#identities.set(key, info.identity_pubkey);
    }
    return this.#identities.get(key);
  }

  async findByIdentity(key: string, signal: AbortSignal): Promise<CounterpartyNode | undefined> {
    // Peers come first, because a cluster that has lost its database would not answer.
    const nodes = this.deps.nodes().toSorted((a, b) => Number(b.isPeer) - Number(a.isPeer));
    for (const node of nodes) {
      if ((await this.identify(node, signal)) === key) return node;
    }
    return undefined;
  }

  /** Calls a node as its admin. The call is marked as the lab's own, so no history records it. */
  async call<T>(
    node: CounterpartyNode,
    signal: AbortSignal,
    request: (client: RpcClient, settings: CallSettings) => Promise<T>,
  ): Promise<T> {
    if (node.waitForDatabase) await node.waitForDatabase(signal);
    // Another node of a cluster may lead after the wait.
    const client = ((node.waitForDatabase && this.find(node.name)) || node).connect();
    try {
      const metadata = { macaroon: readMacaroon(node), [setupCallKey]: "true" };
      return await request(client, { metadata, signal });
    } finally {
      client.close();
    }
  }
}

/** Returns a node's admin macaroon, or an empty string if it runs with `--no-macaroons`. */
export function readMacaroon(node: CallableNode): string {
  try {
    return node.macaroon;
  } catch {
    return "";
  }
}

/** Explains why a node that is needed cannot take part, and what to do. */
export function describeOffline(node: CounterpartyNode): string {
  const { name, isPeer, isServing, findProblem } = node;
  const problem = findProblem?.();
  if (problem !== undefined) return problem;
  if (isServing) return `${name} has not reconnected to its peers yet (pay with the option wait)`;
  return isPeer
    ? `${name} is offline; start it and try again`
    : `${name} is offline; start it, or wait until it is SERVER_ACTIVE`;
}
