import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { type EventEmitter, on } from "node:events";
import { createRequire } from "node:module";
import { setImmediate as nextTurn } from "node:timers/promises";
import { type Lnd, type NetworkOptions, startNetwork } from "@leaderlab/cluster-core/standalone";
import { requireClient } from "../../harness/required-part.ts";

/** What ln-service takes and returns. */
// biome-ignore lint/suspicious/noExplicitAny: ln-service has no types of its own.
export type Foreign = any;

const called = new Set<string>();
const maxWaitMs = 60_000;

let loaded: Foreign;

/**
 * ln-service parses its .proto files for each client, which takes seconds. This caches the result.
 */
function loadPackage(): Foreign {
  if (loaded !== undefined) return loaded;
  const loader = createRequire(requireClient.resolve("lightning"))("@grpc/proto-loader");
  const { loadSync } = loader;
  const definitions = new Map<string, unknown>();
  loader.loadSync = (path: string, options: unknown) => {
    if (!definitions.has(path)) definitions.set(path, loadSync(path, options));
    return definitions.get(path);
  };
  loaded = requireClient("ln-service");
  return loaded;
}

/** The lazily loaded npm package, behind a proxy that records which functions are used. */
export const lnService: Foreign = new Proxy(
  {},
  {
    get(_, name: string) {
      called.add(name);
      return loadPackage()[name];
    },
  },
);

/** The functions of ln-service that have not been used so far. */
export function uncalledFunctions(): string[] {
  return Object.keys(loadPackage()).filter((name) => !called.has(name));
}

/**
 * Binds ln-service's functions to one node, so that `client.getPeers()` calls `getPeers({ lnd })`.
 */
export function clientOf(lnd: unknown): Foreign {
  const bind = (name: string) => (options: object) => lnService[name]({ lnd, ...options });
  return new Proxy({}, { get: (_, name: string) => bind(name) });
}

/** Connects with the node's admin macaroon, or with the given base64 macaroon. */
export function connect(node: Pick<Lnd, "cert" | "macaroon" | "grpcHost">, macaroon?: string) {
  const { lnd } = lnService.authenticatedLndGrpc({
    cert: Buffer.from(node.cert).toString("base64"),
    macaroon: macaroon ?? Buffer.from(node.macaroon, "hex").toString("base64"),
    socket: node.grpcHost,
  });
  return clientOf(lnd);
}

/** A node of a network, with its client and identity key. */
export interface Party {
  readonly node: Lnd;
  readonly ln: Foreign;
  readonly key: string;
}

/** Starts alice, bob and carol. By default, channels connect alice to bob and bob to carol. */
export async function startParties(options: NetworkOptions = {}) {
  const network = await startNetwork({ nodes: ["alice", "bob", "carol"], ...options });
  const partyOf = async (name: string): Promise<Party> => {
    const node = network.node(name);
    const ln = connect(node);
    return { node, ln, key: (await ln.getIdentity()).public_key };
  };
  return {
    network,
    alice: await partyOf("alice"),
    bob: await partyOf("bob"),
    carol: await partyOf("carol"),
    [Symbol.asyncDispose]: () => network.stop(),
  };
}

/** Resolves once the node has received a call of this method, so that a subscription misses nothing. */
export async function received({ node }: Party, method: string): Promise<void> {
  const timeout = AbortSignal.timeout(maxWaitMs);
  while (node.history.calls(method).length === 0) {
    assert.ok(!timeout.aborted, `${method} was not called`);
    await nextTurn();
  }
  await nextTurn();
}

/** Buffers the events of a subscription. The returned function resolves with the next one that matches. */
export function follow(subscription: EventEmitter, event: string) {
  const events = on(subscription, event, { signal: AbortSignal.timeout(maxWaitMs) });
  // The stream fails when its node stops at the end of a test.
  subscription.on("error", () => {});
  return async (matches: (one: Foreign) => boolean = () => true): Promise<Foreign> => {
    for (;;) {
      const event = (await events.next()).value?.[0];
      if (matches(event)) return event;
    }
  };
}

/** ln-service rejects with `[status, name, { err }]`; the pattern may match its name or lnd's message. */
export async function assertFails(call: Promise<unknown>, pattern: RegExp): Promise<void> {
  await assert.rejects(call, ([, name, more]: Foreign) => {
    assert.match(`${name}: ${more?.err?.details ?? more?.err ?? ""}`, pattern);
    return true;
  });
}

/** Extracts one field from each element. */
export function column(rows: readonly Foreign[], field: string): Foreign[] {
  return rows.map((row) => row[field]);
}

/** Computes a SHA-256 hash. The input and output are hexadecimal. */
export function sha256(hex: string): string {
  return createHash("sha256").update(hex, "hex").digest("hex");
}
