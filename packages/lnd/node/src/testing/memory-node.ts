import assert from "node:assert/strict";
import { PassThrough } from "node:stream";
import { inspect } from "node:util";
import { createSeededRandom, settle, type VirtualClock } from "@leaderlab/clock";
import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import type { Call, Endpoint, Router } from "@leaderlab/rpc";
import { Deferred } from "../async/deferred.ts";
import { createFakeEnvironment } from "../config/fake-environment.ts";
import { loadLndConfig } from "../config/load-lnd-config.ts";
import { quickKey } from "../crypto/quick-key.ts";
import { createMemoryStore } from "../db/memory-store.ts";
import type { HostEnvironment } from "../host/host-environment.ts";
import { createMemoryFiles } from "../host/memory-files.ts";
import type { NodeEvent } from "../lifecycle/node-events.ts";
import type { CreateServer } from "../lifecycle/server.ts";
import { type LndNode, startNode } from "../lifecycle/start-node.ts";

type Method<T extends MethodTypes, Kind> = MethodDefinition<T & { kind: Kind }>;

/** Collects the responses of a stream in the background. */
export class Responses<T> {
  /** Undefined while the stream is open, then "OK" or the error message. */
  end: string | undefined;
  readonly #received: T[] = [];
  readonly cancel: () => void;
  #error: Error | undefined;
  #changed = new Deferred<void>();

  constructor(items: AsyncIterable<unknown>, decode: (item: unknown) => T, cancel: () => void) {
    this.cancel = cancel;
    void (async () => {
      try {
        for await (const item of items) {
          this.#received.push(decode(item));
          this.#changed.resolve();
        }
      } catch (error) {
        this.#error = error as Error;
      }
      this.end = this.#error?.message ?? "OK";
      this.#changed.resolve();
    })();
  }

  /** Waits for the next response. Rejects when the stream ends first. */
  readonly next = async (): Promise<T> => {
    while (this.#received.length === 0) {
      if (this.end !== undefined) throw this.#error ?? new Error("the stream has ended");
      this.#changed = new Deferred();
      await this.#changed.promise;
    }
    return this.#received.shift() as T;
  };

  /** Waits for pending work to settle, then returns and clears the responses so far. */
  async take(): Promise<readonly T[]> {
    await settle();
    return this.#received.splice(0);
  }

  /** Like `take`, but asserts that there is exactly one response. */
  async one(): Promise<T> {
    const all = await this.take();
    assert.equal(all.length, 1, `expected one response; stream status: ${this.end}`);
    return all[0] as T;
  }

  /** Waits for pending work to settle, then returns "OK", the error message or "still open". */
  async finalStatus(): Promise<string> {
    await settle();
    return this.end ?? "still open";
  }
}

/** Options of a `MemoryNode`. */
export interface MemoryNodeOptions {
  readonly clock: VirtualClock;
  readonly seed: number;
  readonly createServer?: CreateServer;
  readonly machine?: Partial<HostEnvironment>;
}

/**
 * A node without sockets or disk. Calls go through its router, with messages encoded as on the
 * wire.
 */
export class MemoryNode {
  key = "";
  /** The macaroon to send, in hex. Default: the contents of admin.macaroon. */
  macaroon: string | undefined;
  readonly files = new Map<string, Uint8Array>();
  readonly store = createMemoryStore();
  /** Log lines, such as `INF LTND text`. */
  readonly log: string[] = [];
  readonly events: NodeEvent[] = [];
  process!: LndNode;
  #router!: Router;
  readonly #calls: AbortController[] = [];
  readonly #options: MemoryNodeOptions;

  constructor(options: MemoryNodeOptions) {
    this.#options = options;
  }

  /** The router of the current process, for tests that serve it over another transport. */
  get router(): Router {
    return this.#router;
  }

  get keyBytes(): Buffer {
    return Buffer.from(this.key, "hex");
  }

  /** Starts a process on the node's files and database, without advancing the clock. */
  async launch(flags: readonly string[]): Promise<void> {
    const environment = createFakeEnvironment({ files: { "/password": "" } });
    const outcome = loadLndConfig(["--lnddir=/lnd", "--bitcoin.regtest", ...flags], environment);
    assert.ok(outcome.outcome === "config", inspect(outcome));
    this.process = await startNode(
      outcome.config,
      {
        ...this.#options,
        random: createSeededRandom(this.#options.seed + 1000 * this.events.length),
        log: (...line) => this.log.push(line.join(" ")),
        onEvent: (event) => this.events.push(event),
        machine: {
          files: createMemoryFiles(this.files),
          deriveKey: quickKey,
          connectEtcd: () => assert.fail("this node has no etcd"),
          openLocalStore: async () => this.store,
          openPorts: async (router) => {
            this.#router = router;
            return { rpcAddresses: [], restAddresses: [], stop: async () => {} };
          },
          ...this.#options.machine,
        },
      },
      this.#options.createServer,
    );
    await settle();
  }

  /** Cancels all calls, as a lost connection does. */
  cancelCalls(): void {
    for (const call of this.#calls.splice(0)) call.abort();
  }

  async call<T extends MethodTypes>(
    method: Method<T, "unary">,
    request: T["requestInput"] = {},
  ): Promise<T["response"]> {
    const { endpoint, call, encode, decode } = this.#begin(method);
    return decode(await this.#router.answerUnary(endpoint, encode(request), call));
  }

  stream<T extends MethodTypes>(
    method: Method<T, "serverStream">,
    request: T["requestInput"] = {},
  ): Responses<T["response"]> {
    const { endpoint, call, encode, decode, cancel } = this.#begin(method);
    const items = this.#router.answerServerStream(endpoint, encode(request), call);
    return new Responses(items, decode, cancel);
  }

  bidi<T extends MethodTypes>(method: Method<T, "bidi">) {
    const { endpoint, call, encode, decode, cancel } = this.#begin(method);
    const requests = new PassThrough({ objectMode: true });
    const items = this.#router.answerBidi(endpoint, requests, call);
    return Object.assign(new Responses<T["response"]>(items, decode, cancel), {
      send: (request: T["requestInput"]) => void requests.write(encode(request)),
      close: () => void requests.end(),
    });
  }

  /**
   * Asserts that each request, merged into `base`, fails with an error that contains the given
   * text.
   */
  async assertRejects<T extends MethodTypes>(
    method: MethodDefinition<T>,
    base: NoInfer<T["requestInput"]>,
    cases: readonly (readonly [request: NoInfer<T["requestInput"]>, text: string])[],
  ): Promise<void> {
    for (const [changes, text] of cases) {
      const request = { ...(base as object), ...(changes as object) };
      const end = await (method.kind === "unary"
        ? this.call(method as Method<T, "unary">, request).then(
            () => "OK",
            (error: Error) => error.message,
          )
        : this.stream(method as Method<T, "serverStream">, request).finalStatus());
      assert.ok(end.includes(text), `${method.name} ${inspect(changes)}: "${end}", not "${text}"`);
    }
  }

  #begin<T extends MethodTypes>(method: MethodDefinition<T>) {
    const endpoint: Endpoint =
      this.#router.endpoints.find((endpoint) => endpoint.method.path === method.path) ??
      assert.fail(`this version has no ${method.name}`);
    const file = this.files.get("/lnd/data/chain/bitcoin/regtest/admin.macaroon");
    const macaroon = this.macaroon ?? (file && Buffer.from(file).toString("hex"));
    const controller = new AbortController();
    this.#calls.push(controller);
    const call: Call = {
      method: endpoint.method,
      transport: "grpc",
      peer: "[::1]:50000",
      signal: controller.signal,
      metadata: (key) => (key === "macaroon" && macaroon !== undefined ? [macaroon] : []),
    };
    return {
      endpoint,
      call,
      cancel: () => controller.abort(),
      encode: (request: T["requestInput"]) => method.decodeRequest(method.encodeRequest(request)),
      decode: (response: unknown): T["response"] =>
        method.decodeResponse(method.encodeResponse(response as T["responseInput"])),
    };
  }
}
